use std::collections::HashMap;

use deskbell_domain::GroupId;
use deskbell_domain::conversations::body::mailto_uri;
use deskbell_domain::conversations::files::{FileAddresses, FileView};
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::conversations::search::Hit;
use deskbell_domain::conversations::{Author, ConversationStatus, VISIT_HOLDS, Via};
use deskbell_domain::phone::{Country, tel_uri};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ClientMessageId, ConversationId, EventId, MessageId, Timestamp};
use deskbell_http::Problem;
use deskbell_store::model::conversation::{Assignee, Conversation, Message, Preview};
use deskbell_store::{Store, StoreResult};
use serde::Serialize;
use utoipa::ToSchema;

use super::reach::ReachView;
use super::user::{Names, Person};
use crate::problems::store_problem;
use crate::state::AppState;

/// A conversation.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Conversation)]
pub(crate) struct ConversationView {
    id: ConversationId,
    status: ConversationStatus,
    /// What the customer calls themselves; a stranger's text, to be shown as text.
    name: Option<String>,
    /// As the customer wrote it; unchecked.
    email: Option<String>,
    /// To write to them: the mail address in `email`.
    #[schema(example = "mailto:ada@example.com")]
    email_uri: Option<String>,
    /// As the customer wrote it; unchecked.
    phone: Option<String>,
    /// To call them: the number in `phone`, in E.164 form where it is known which one is meant, without an extension.
    #[schema(example = "tel:+14155552671")]
    phone_uri: Option<String>,
    /// Where they wrote from; a stranger's text.
    page_url: Option<String>,
    /// BCP 47.
    locale: Option<String>,
    created_at: Timestamp,
    /// Number of the last message.
    last_seq: i64,
    last_message_at: Timestamp,
    /// Since when the customer waits for an answer, also for one that has not reached them; null while it is closed.
    waiting_since: Option<Timestamp>,
    /// When it last rang as urgent, if the customer still waits.
    urgent_since: Option<Timestamp>,
    /// Whether it stays closed and rings nobody, whatever the visitor writes.
    blocked: bool,
    /// Who has it.
    assignee: Option<Person>,
    /// Who looks after it by the link in a text message, by name, while no user has it.
    taker: Option<String>,
    /// There from when a colleague hands it over until whoever got it claims it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    hand_over: Option<HandOverView>,
    /// Set while it is offered to somebody at their desk. It is nobody's until they answer or claim it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    offer: Option<Offer>,
    /// Set where there are several groups.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    group_id: Option<GroupId>,
    /// Set once the customer has answered "Did we help you?"
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    rating: Option<RatingView>,
    /// Set only if the website has vouched for them with a token, and that was checked.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    known_customer: Option<KnownCustomerView>,
    /// Present once the customer was asked "Did we help you?", which happens only once.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    was_asked: bool,
    first_reply_at: Option<Timestamp>,
    closed_at: Option<Timestamp>,
    /// How often people were told again that the customer waits.
    reminders: i32,
    /// Number of the last message that the visitor has seen; 0 for none.
    seen_by_visitor: i64,
    /// Number of the last message that the company has seen; 0 for none.
    seen_by_agent: i64,
    /// Whether the customer has a page of the website open, and so reads an answer as it comes.
    visitor_online: bool,
    /// When they left the website, if that is known.
    visitor_left_at: Option<Timestamp>,
    /// The beginning of the last message.
    preview: Option<PreviewView>,
    reach: ReachView,
    /// In the results of a search: the latest message that has the text, else the latest note.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(crate) hit: Option<Hit>,
    /// Among a customer's other conversations: up to 120 characters of the first message.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(crate) first_words: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = HandOver)]
struct HandOverView {
    /// Another one for each handing over.
    id: EventId,
    by: Person,
}

/// What the customer thought of it.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GivenRating)]
struct RatingView {
    rating: Rating,
    /// A stranger's text.
    words: Option<String>,
    at: Timestamp,
}

/// Who is logged in on the website.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = KnownCustomer)]
struct KnownCustomerView {
    /// The website's own id for them.
    id: String,
    /// As the website has it.
    name: Option<String>,
}

/// The beginning of a message.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Preview)]
pub(crate) struct PreviewView {
    author: Author,
    /// Who wrote it, by name; null for customers.
    by: Option<String>,
    /// Up to 120 characters, behind a mark such as "(photo)" for files; to be shown as text.
    body: String,
}

/// A chat that was handed out.
#[derive(Debug, Serialize, ToSchema)]
struct Offer {
    to: Person,
    /// When it goes on to the next.
    until: Timestamp,
}

impl ConversationView {
    /// Keeps the order of `conversations`.
    pub(crate) async fn all(
        store: &Store,
        conversations: Vec<Conversation>,
        names: &Names,
        now: Timestamp,
        default_country: Country,
    ) -> StoreResult<Vec<Self>> {
        let NotificationSettings { country, routing, .. } = store.settings().await?.settings;
        let country = country.unwrap_or(default_country);
        let offers = if routing.share.on { store.open_offers().await? } else { HashMap::new() };
        let ids: Vec<ConversationId> = conversations.iter().map(|conversation| conversation.id).collect();
        let mut previews = store.previews(&ids).await?;
        let online_until = store.visitors_online_until(&ids).await?;
        let mut extras = store.extras(&ids).await?;
        let reach = store.reach_of(&conversations, default_country, now).await?;
        let shown = conversations.into_iter().zip(reach).map(|(conversation, reach)| {
            let preview = previews.remove(&conversation.id);
            let presence = Presence::at(now, online_until.get(&conversation.id).copied());
            let is_free = conversation.assignee().is_none() && conversation.needs_answer_since().is_some();
            let offer = offers.get(&conversation.id).filter(|_| is_free);
            let group = routing.group(conversation.group_id).filter(|_| routing.groups.len() > 1);
            let extras = extras.remove(&conversation.id).unwrap_or_default();
            let rated = extras.rating.zip(extras.rated_at);
            Self {
                rating: rated.map(|(rating, at)| RatingView { rating, words: extras.rating_words, at }),
                known_customer: extras
                    .customer_id
                    .map(|id| KnownCustomerView { id, name: extras.customer_name }),
                was_asked: extras.asked_at.is_some(),
                offer: offer
                    .map(|(to, at)| Offer { to: names.person(*to), until: routing.share.offer_ends_at(*at) }),
                group_id: group.map(|group| group.id),
                ..Self::new(conversation, preview, (presence, ReachView::new(reach, now)), names, country)
            }
        });
        Ok(shown.collect())
    }

    pub(crate) async fn one(state: &AppState, conversation: Conversation) -> Result<Self, Problem> {
        let names = Names::read(&state.store).await?;
        let country = state.site.default_country;
        let views = Self::all(&state.store, vec![conversation], &names, state.now(), country).await;
        Ok(views.map_err(store_problem)?.remove(0))
    }

    fn new(
        conversation: Conversation,
        preview: Option<Preview>,
        (presence, reach): (Presence, ReachView),
        names: &Names,
        country: Country,
    ) -> Self {
        let waiting_since = conversation.needs_answer_since();
        let hand_over = conversation.hand_over_id.zip(conversation.handed_over_by);
        // A chat taken by phone is shown as assigned to the linked user.
        let (assignee, taker) = match conversation.assignee() {
            Some(Assignee::Recipient(id)) => match names.user_of(id) {
                Some(user) => (Some(names.person(user)), None),
                None => (None, Some(names.recipient(id).to_owned())),
            },
            Some(Assignee::User(id)) => (Some(names.person(id)), None),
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
            urgent_since: conversation.urgent_since.filter(|_| waiting_since.is_some()),
            assignee,
            taker,
            hand_over: hand_over.map(|(id, by)| HandOverView { id, by: names.person(by) }),
            offer: None,
            rating: None,
            known_customer: None,
            was_asked: false,
            group_id: None,
            hit: None,
            first_words: None,
            first_reply_at: conversation.first_reply_at,
            closed_at: conversation.closed_at,
            reminders: conversation.unassigned_repeat,
            seen_by_visitor: conversation.seen_by_visitor,
            seen_by_agent: conversation.seen_by_agent,
            visitor_online: presence.online,
            visitor_left_at: presence.left_at,
            reach,
            preview: preview.map(|preview| PreviewView {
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
        let online_until = online_until.map(|until| until.within(VISIT_HOLDS, now));
        let online = online_until.is_some_and(|until| until > now);
        Self { online, left_at: online_until.filter(|_| !online) }
    }
}

/// A message.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Message)]
pub(crate) struct MessageView {
    id: MessageId,
    /// Its number in the conversation, from 1, without gaps.
    seq: i64,
    author: Author,
    /// Which agent wrote it; absent for visitors, and for answers through a link.
    #[serde(skip_serializing_if = "Option::is_none")]
    agent: Option<Person>,
    /// Who wrote it by the link in a text message, by name; absent for everything else.
    #[serde(skip_serializing_if = "Option::is_none")]
    by_link: Option<String>,
    /// How it came; absent for the chat window and for answers. The sender of an SMS can be forged.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    via: Option<Via>,
    /// Present if a machine said it for the company. It is no answer: the customer still waits.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    automatic: bool,
    client_message_id: ClientMessageId,
    /// To be shown as text, whoever wrote it. It may be empty beside files.
    body: String,
    /// Its photos, PDFs and voice messages; absent if it has none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    files: Vec<FileView>,
    created_at: Timestamp,
}

impl MessageView {
    pub(crate) fn new(message: &Message, names: &Names, addresses: &FileAddresses) -> Self {
        Self {
            id: message.id,
            seq: message.seq,
            author: message.author,
            agent: message.author_id.map(|id| names.person(id)),
            by_link: message
                .recipient_id
                .filter(|_| message.author_id.is_none())
                .map(|id| names.recipient(id).to_owned()),
            via: message.via().filter(|_| message.author == Author::Visitor),
            automatic: message.auto.is_some(),
            client_message_id: message.client_message_id,
            body: message.body.clone(),
            files: addresses.views(&message.files),
            created_at: message.created_at,
        }
    }
}
