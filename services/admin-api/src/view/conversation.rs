use std::collections::HashMap;

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::files::{ChatFile, FileUrlSigner};
use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::conversations::message_input::mailto_uri;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::conversations::search::SearchMatch;
use deskbell_domain::conversations::{Author, ConversationStatus, PRESENCE_TTL, Via};
use deskbell_domain::phone::{Country, tel_uri};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{
    ClientMessageId, ConversationId, EventId, GroupId, MessageId, RecipientId, Timestamp, UserId,
};
use deskbell_store::model::conversation::{Assignee, Conversation, Message, Preview};
use deskbell_store::{Store, StoreResult};
use serde::Serialize;
use utoipa::ToSchema;

use super::offline_reply::CustomerReachability;
use super::user::{Names, Person};

/// A chat with a customer.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Conversation)]
pub(crate) struct ConversationView {
    id: ConversationId,
    status: ConversationStatus,
    /// The customer's name. This is untrusted input, so render it as plain text.
    name: Option<String>,
    /// The customer's email address, as entered. Not verified.
    email: Option<String>,
    /// A `mailto:` URI for the address in `email`.
    #[schema(example = "mailto:ada@example.com")]
    email_uri: Option<String>,
    /// The customer's phone number, as entered. Not verified.
    phone: Option<String>,
    /// A `tel:` URI for the number in `phone`, without any extension. Uses E.164 format when the number is
    /// unambiguous.
    #[schema(example = "tel:+14155552671")]
    phone_uri: Option<String>,
    /// The URL of the page where the chat started. This is untrusted input, so render it as plain text.
    page_url: Option<String>,
    /// The customer's language, as a BCP 47 tag.
    locale: Option<String>,
    created_at: Timestamp,
    /// The `seq` of the latest message.
    last_seq: i64,
    last_message_at: Timestamp,
    /// When the customer started waiting for a reply. A reply that hasn't reached them doesn't end the wait.
    /// Null while the chat is closed.
    waiting_since: Option<Timestamp>,
    /// When the chat last triggered an urgent notification, if the customer is still waiting.
    urgent_since: Option<Timestamp>,
    /// Whether the chat is open and still treated as urgent, even after a reply. Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    still_urgent: bool,
    /// Whether the chat is an emergency that anyone can claim, whoever it's assigned to. Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    escalating: bool,
    /// Whether the emergency was passed to the team, and no one has had it since. Passing it again alerts no one.
    /// Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    passed: bool,
    /// Whether the chat is blocked. New customer messages don't reopen a blocked chat or trigger
    /// notifications.
    blocked: bool,
    /// Whether blocking the chat also limits the notifications about new chats from its IP address, until midnight.
    /// Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    block_covers_ip: bool,
    /// Whether the chat's notifications are limited, because it has the same IP address as a blocked chat. Omitted if
    /// false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    from_blocked_ip: bool,
    /// The user assigned to the chat.
    assignee: Option<Person>,
    /// The name of the recipient who claimed the chat through a link in a text, if no user is assigned.
    taker: Option<String>,
    /// That recipient's ID.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    assigned_recipient_id: Option<RecipientId>,
    /// Where, when, and how to get in. Customers never see it. Render it as plain text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    job_details: Option<String>,
    /// Who is texted when the job details change: whoever was dispatched with them, and the chat's assignee. A teammate
    /// who has no login has their recipient ID. Omitted if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    job_assignees: Vec<Person>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    outcome: Option<Outcome>,
    /// Present from when a teammate assigns the chat until the assignee claims it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    hand_over: Option<ChatAssignment>,
    /// Present while auto-assignment is offering the chat to an agent. The chat stays unassigned until they
    /// reply or claim it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    offer: Option<AssignmentOffer>,
    /// The ID of the chat's group. Present if there are multiple groups.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    group_id: Option<GroupId>,
    /// Present after the customer rates the chat.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    rating: Option<ChatRating>,
    /// Present only if the customer's identity was verified with a token from your website.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    known_customer: Option<VerifiedCustomerView>,
    /// Present after the customer is asked for a rating, which happens only once.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    was_asked: bool,
    first_reply_at: Option<Timestamp>,
    /// Present if the first response was a phone call.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    first_spoke_at: Option<Timestamp>,
    closed_at: Option<Timestamp>,
    /// The number of reminders sent to the team that the customer is waiting.
    reminders: i32,
    /// The `seq` of the last message the customer has seen, or 0 if none.
    seen_by_visitor: i64,
    /// The `seq` of the last message the team has seen, or 0 if none.
    seen_by_agent: i64,
    /// Whether the customer has your website open and can see replies in real time.
    visitor_online: bool,
    /// When the customer left your website, if known.
    visitor_left_at: Option<Timestamp>,
    /// A preview of the latest message.
    preview: Option<MessagePreview>,
    reach: CustomerReachability,
    /// The latest matching message or, if there's none, the matching job details or latest note. Included only in search
    /// results.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(crate) hit: Option<SearchMatch>,
    /// Up to 120 characters of the first message. Included only when listing a customer's other chats.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(crate) first_words: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
struct ChatAssignment {
    /// A unique ID for this assignment.
    id: EventId,
    by: Person,
}

/// A customer's rating of a chat.
#[derive(Debug, Serialize, ToSchema)]
struct ChatRating {
    rating: Rating,
    /// The customer's comment. This is untrusted input, so render it as plain text.
    words: Option<String>,
    at: Timestamp,
}

/// A verified customer who is logged in to your website.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = VerifiedCustomer)]
struct VerifiedCustomerView {
    /// The customer's ID on your website.
    id: String,
    /// The customer's name on your website.
    name: Option<String>,
}

/// A preview of a message.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct MessagePreview {
    author: Author,
    /// The author's name. Null for customer messages.
    by: Option<String>,
    /// Up to 120 characters of the message, prefixed with a label such as "(photo)" if it has files. Render
    /// it as plain text.
    body: String,
}

/// An auto-assignment offer to an agent.
#[derive(Debug, Serialize, ToSchema)]
struct AssignmentOffer {
    to: Person,
    /// When the offer expires and moves to the next agent.
    until: Timestamp,
}

impl ConversationView {
    /// Keeps the order of `conversations`.
    pub(crate) async fn load_all(
        store: &Store,
        conversations: Vec<Conversation>,
        names: &Names,
        now: Timestamp,
        default_country: Country,
    ) -> StoreResult<Vec<Self>> {
        let NotificationSettings { country, routing, .. } = store.settings().await?.settings;
        let country = country.unwrap_or(default_country);
        let offers = if routing.auto_assignment.on { store.open_offers().await? } else { HashMap::new() };

        let ids: Vec<ConversationId> = conversations.iter().map(|conversation| conversation.id).collect();
        let mut previews = store.previews(&ids).await?;
        let online_until = store.visitors_online_until(&ids).await?;
        let mut extras = store.extras_by_conversation(&ids).await?;
        let mut jobs = store.jobs(&ids).await?;
        let calls = store.chat_calls(&ids).await?;
        let blockable_networks = store.chats_with_blockable_network(&ids, now).await?;
        let from_blocked_networks = store.chats_from_blocked_networks(&conversations, now).await?;
        let reach = store.customer_reachability(&conversations, default_country, now).await?;

        let mut escalating = Vec::new();
        let mut passed = Vec::new();
        for chat in conversations.iter().filter(|chat| chat.is_urgent(now)) {
            if store.is_escalating(chat, now).await? {
                escalating.push(chat.id);
                if store.is_with_team(chat, now).await? {
                    passed.push(chat.id);
                }
            }
        }

        let views = conversations.into_iter().zip(reach).map(|(conversation, reach)| {
            let preview = previews.remove(&conversation.id);
            let presence = Presence::at(now, online_until.get(&conversation.id).copied());

            let is_offerable =
                conversation.assignee().is_none() && conversation.needs_reply_since().is_some();
            let offer = if is_offerable { offers.get(&conversation.id) } else { None };
            let group = if routing.groups.len() > 1 { routing.group(conversation.group_id) } else { None };

            let extras = extras.remove(&conversation.id).unwrap_or_default();
            let job = jobs.remove(&conversation.id).unwrap_or_default();
            let rated = extras.rating.zip(extras.rated_at);
            let first_spoke_at = calls
                .get(&conversation.id)
                .into_iter()
                .flatten()
                .find(|call| call.is_first_response)
                .map(|call| call.called_at);
            let still_urgent =
                conversation.is_urgent(now) && conversation.status != ConversationStatus::Closed;

            Self {
                rating: rated.map(|(rating, at)| ChatRating { rating, words: extras.rating_words, at }),
                known_customer: extras
                    .customer_id
                    .map(|id| VerifiedCustomerView { id, name: extras.customer_name }),
                job_assignees: names.job_assignees(&job, &conversation),
                job_details: job.details,
                outcome: job.outcome,
                first_spoke_at,
                still_urgent,
                block_covers_ip: blockable_networks.contains(&conversation.id),
                from_blocked_ip: from_blocked_networks.contains(&conversation.id),
                escalating: escalating.contains(&conversation.id),
                passed: passed.contains(&conversation.id),
                was_asked: extras.asked_at.is_some(),
                offer: offer.map(|(to, at)| AssignmentOffer {
                    to: names.person(*to),
                    until: routing.auto_assignment.offer_ends_at(*at),
                }),
                group_id: group.map(|group| group.id),
                ..Self::new(
                    conversation,
                    preview,
                    presence,
                    CustomerReachability::new(reach, now),
                    names,
                    country,
                )
            }
        });
        Ok(views.collect())
    }

    fn new(
        conversation: Conversation,
        preview: Option<Preview>,
        presence: Presence,
        reach: CustomerReachability,
        names: &Names,
        country: Country,
    ) -> Self {
        let waiting_since = conversation.needs_reply_since();
        let urgent_since = if waiting_since.is_some() { conversation.urgent_since } else { None };
        let hand_over = conversation.assignment_id.zip(conversation.assigned_by);

        // A chat claimed by phone is shown as assigned to the linked user.
        let (user, phone) = match conversation.assignee() {
            Some(Assignee::Recipient(id)) => match names.linked_user(id) {
                Some(user) => (Some(user), None),
                None => (None, Some(id)),
            },
            Some(Assignee::User(id)) => (Some(id), None),
            None => (None, None),
        };

        Self {
            id: conversation.id,
            status: conversation.status,
            name: conversation.name,
            email_uri: conversation.email.as_deref().and_then(mailto_uri),
            email: conversation.email,
            phone_uri: conversation.phone.as_deref().and_then(|phone| tel_uri(phone, country)),
            phone: conversation.phone,
            page_url: conversation.page_url,
            locale: conversation.locale,
            created_at: conversation.created_at,
            last_seq: conversation.last_seq,
            last_message_at: conversation.last_message_at,
            waiting_since,
            blocked: conversation.is_blocked,
            urgent_since,
            assignee: user.map(|id| names.person(id)),
            taker: phone.map(|id| names.recipient(id).to_owned()),
            assigned_recipient_id: phone,
            job_details: None,
            job_assignees: Vec::new(),
            outcome: None,
            hand_over: hand_over.map(|(id, by)| ChatAssignment { id, by: names.person(by) }),
            still_urgent: false,
            block_covers_ip: false,
            from_blocked_ip: false,
            escalating: false,
            passed: false,
            offer: None,
            rating: None,
            known_customer: None,
            was_asked: false,
            group_id: None,
            first_spoke_at: None,
            hit: None,
            first_words: None,
            first_reply_at: conversation.first_reply_at,
            closed_at: conversation.closed_at,
            reminders: conversation.reminders_sent,
            seen_by_visitor: conversation.seen_by_visitor,
            seen_by_agent: conversation.seen_by_agent,
            visitor_online: presence.online,
            visitor_left_at: presence.left_at,
            reach,
            preview: preview.map(|preview| MessagePreview {
                author: preview.author,
                by: names.author(preview.author_id, preview.recipient_id),
                body: preview.body,
            }),
        }
    }
}

/// Whether a customer is on the website, or when they left. Both may be unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Presence {
    pub(crate) online: bool,
    pub(crate) left_at: Option<Timestamp>,
}

impl Presence {
    pub(crate) fn at(now: Timestamp, online_until: Option<Timestamp>) -> Self {
        let online_until = online_until.map(|until| until.reset_if_beyond(PRESENCE_TTL, now));
        let online = online_until.is_some_and(|until| until > now);
        Self { online, left_at: online_until.filter(|_| !online) }
    }
}

/// A message in a chat.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Message)]
pub(crate) struct MessageView {
    id: MessageId,
    /// The message's sequence number in the chat. Starts at 1 and has no gaps.
    seq: i64,
    author: Author,
    /// The agent who sent the message. Not set for customer messages or replies sent through a chat link.
    #[serde(skip_serializing_if = "Option::is_none")]
    agent: Option<Person>,
    /// The author's name. Set only for replies sent by text or through a link in a text.
    #[serde(skip_serializing_if = "Option::is_none")]
    by_link: Option<String>,
    /// The ID of the user who wrote the reply, including on their linked phone.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    user_id: Option<UserId>,
    channel: MessageChannel,
    /// Present on a customer's text or call, which `channel` tells apart. SMS senders can be spoofed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    via: Option<Via>,
    /// Present if the message is an auto-reply. The chat still needs a reply after an auto-reply.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    automatic: bool,
    /// Present on an API token's automatic reply. The chat still needs a reply after it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    from_integration: bool,
    /// Present if the message was removed. Its `body` then says so, and it has no files.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    removed: bool,
    client_message_id: ClientMessageId,
    /// The message text. Always render it as plain text. Can be empty if the message has files.
    body: String,
    /// Attached photos, PDFs, and voice messages. Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    files: Vec<ChatFile>,
    created_at: Timestamp,
}

impl MessageView {
    pub(crate) fn new(message: &Message, names: &Names, addresses: &FileUrlSigner) -> Self {
        let by_link = match (message.author_id, message.recipient_id) {
            (None, Some(id)) => Some(names.recipient(id).to_owned()),
            _ => None,
        };
        let via = if message.author == Author::Visitor { message.via() } else { None };

        Self {
            id: message.id,
            seq: message.seq,
            author: message.author,
            agent: message.author_id.map(|id| names.person(id)),
            by_link,
            user_id: names.author_account(message),
            removed: message.is_removed(),
            channel: message.channel,
            via,
            automatic: message.auto.is_some(),
            from_integration: message.is_automated,
            client_message_id: message.client_message_id,
            body: message.body.clone(),
            files: addresses.views(&message.files),
            created_at: message.created_at,
        }
    }
}
