use deskbell_domain::conversations::expiry::LastActivity;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::conversations::lifecycle::Chat;
use deskbell_domain::conversations::visitor_name::visitor_name;
use deskbell_domain::conversations::{Author, ConversationStatus, ReplySource};
use deskbell_domain::network_hash::NetworkQuota;
use deskbell_domain::reports::ReportFilter;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{
    ClientMessageId, ConversationId, EventId, GroupId, MessageId, RecipientId, Timestamp, UserId,
};
use deskbell_events::chat::ChatDetails;
use diesel::prelude::*;

use super::job::DetailsEdit;
use crate::schema::{conversations, follow_ups};

pub use super::message::Message;
pub use deskbell_domain::conversations::lifecycle::Assignee;
pub use deskbell_domain::staff_texts::outcome::PassStatus;

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = conversations)]
pub struct Conversation {
    pub id: ConversationId,
    pub status: ConversationStatus,
    pub name: Option<String>,
    pub email: Option<String>,
    /// As the customer typed it.
    pub phone: Option<String>,
    pub page_url: Option<String>,
    /// BCP 47 tag.
    pub locale: Option<String>,
    pub created_at: Timestamp,
    pub last_seq: i64,
    pub last_message_at: Timestamp,
    /// Start of the wait. Closing keeps this and `urgent_since`, so that reopening restores them.
    pub waiting_since: Option<Timestamp>,
    /// When the last urgent notice was raised.
    pub urgent_since: Option<Timestamp>,
    pub assignee_id: Option<UserId>,
    /// The recipient who claimed the chat by link. Applies only while it is open and not assigned to a user.
    pub assigned_recipient_id: Option<RecipientId>,
    pub first_reply_at: Option<Timestamp>,
    pub closed_at: Option<Timestamp>,
    /// Reminders sent during this wait.
    pub reminders_sent: i32,
    /// Sequence number of the last message seen; 0 for none. Likewise `seen_by_agent`.
    pub seen_by_visitor: i64,
    pub seen_by_agent: i64,
    /// Sequence number of an undelivered reply, until someone handles it; 0 for none.
    pub undelivered_seq: i64,
    /// A blocked conversation stays closed, and notifies no one except about a safety hazard.
    pub is_blocked: bool,
    /// See [`Routing::group`](deskbell_domain::routing::Routing::group).
    pub group_id: Option<GroupId>,
    /// Set until the new assignee accepts the chat; unique to each assignment.
    pub assignment_id: Option<EventId>,
    /// Set as long as `assignment_id` is.
    pub assigned_by: Option<UserId>,
}

impl Conversation {
    /// What staff call the customer.
    pub fn display_name(&self) -> String {
        self.name.clone().unwrap_or_else(|| visitor_name(self.id))
    }

    pub fn details(&self) -> ChatDetails<'_> {
        ChatDetails {
            id: self.id,
            name: self.name.as_deref(),
            locale: self.locale.as_deref(),
            page_url: self.page_url.as_deref(),
            group_id: self.group_id,
            assignee: self.assignee(),
        }
    }

    pub const fn state(&self) -> Chat {
        Chat {
            status: self.status,
            closed_at: self.closed_at,
            is_blocked: self.is_blocked,
            waiting_since: self.waiting_since,
            urgent_since: self.urgent_since,
            undelivered_seq: self.undelivered_seq,
            reminders_sent: self.reminders_sent,
            first_reply_at: self.first_reply_at,
            assignee_id: self.assignee_id,
            assigned_recipient_id: self.assigned_recipient_id,
            last_seq: self.last_seq,
            last_message_at: self.last_message_at,
            seen_by_visitor: self.seen_by_visitor,
            seen_by_agent: self.seen_by_agent,
        }
    }

    pub(crate) fn has_expired(&self, now: Timestamp) -> bool {
        let Self { last_message_at, closed_at, is_blocked, .. } = *self;
        LastActivity { last_message_at, closed_at, is_blocked }.has_expired(now)
    }

    /// Whether someone has to contact the customer through another channel.
    pub fn has_undelivered_reply(&self) -> bool {
        self.state().has_undelivered_reply()
    }

    /// The start of the wait, unless the chat is closed.
    pub fn open_wait(&self) -> Option<Timestamp> {
        self.state().open_wait()
    }

    /// An undelivered reply counts as no reply.
    pub fn needs_reply_since(&self) -> Option<Timestamp> {
        self.state().needs_reply_since()
    }

    /// Whether an urgent notice was raised recently.
    pub fn is_urgent(&self, now: Timestamp) -> bool {
        self.state().is_urgent(now)
    }

    pub fn assignee(&self) -> Option<Assignee> {
        self.state().assignee()
    }

    pub fn is_assigned_to(&self, person: &Recipient) -> bool {
        self.assignee().is_some_and(|assignee| person.is_teammate(assignee.into()))
    }
}

/// A customer's contact details, either as typed or normalized for comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contact {
    pub conversation_id: ConversationId,
    pub email: Option<String>,
    pub phone: Option<String>,
}

/// The start of a conversation's last message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Preview {
    pub author: Author,
    pub author_id: Option<UserId>,
    /// Set if a recipient wrote it through a link.
    pub recipient_id: Option<RecipientId>,
    pub body: String,
}

/// Excludes closed conversations.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ConversationCounts {
    /// The customer is waiting for a reply.
    pub waiting: i64,
    pub answered: i64,
    pub mine: i64,
    pub unassigned: i64,
    pub urgent: i64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessagePage {
    pub messages: Vec<Message>,
    pub has_more: bool,
}

#[derive(Clone, Debug, Default)]
pub struct ConversationFilter {
    pub status: Option<ConversationStatus>,
    /// `true`: the customer is waiting, regardless of assignee. `false`: all others that are not closed.
    pub needs_reply: Option<bool>,
    /// `Some(None)` selects unassigned conversations.
    pub assignee: Option<Option<Assignee>>,
    pub urgent: bool,
    /// `None` stands for no outcome. Empty matches all chats.
    pub outcomes: Vec<Option<Outcome>>,
    /// Selects the chats that have gone quiet as of this time.
    pub gone_quiet_at: Option<Timestamp>,
    /// Searches the customer's name, email and phone, and the messages, notes, and job details.
    pub text: Option<String>,
    pub report_filter: Option<ReportFilter>,
    pub order: ConversationOrder,
    /// Pagination cursor; see [`ConversationOrder::sort_key`].
    pub after: Option<(Timestamp, ConversationId)>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ConversationOrder {
    /// Latest message first.
    #[default]
    Recent,
    /// Longest wait first; lists only waiting conversations.
    Waiting,
}

impl ConversationOrder {
    pub fn sort_key(self, conversation: &Conversation) -> (Timestamp, ConversationId) {
        let at = match self {
            Self::Recent => conversation.last_message_at,
            Self::Waiting => conversation.waiting_since.unwrap_or(conversation.last_message_at),
        };
        (at, conversation.id)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConversationChange {
    /// Claims the chat, unless a teammate is handling it.
    Claim(UserId),
    /// Like `Claim`, through a link.
    ClaimByLink(RecipientId),
    /// Claims the chat, even if a teammate is handling it.
    TakeOver(UserId),
    /// Assigns the chat, replacing any current assignee.
    Assign(Assignee),
    /// Unassigns the chat; reminders resume if the customer is waiting.
    Release,
    /// Unassigns an emergency, and alerts everyone but this teammate.
    Pass(Assignee),
    /// Marks the last messages as needing no reply. The next message starts a new wait.
    NoReplyNeeded {
        /// Sequence number of the last message that the caller has seen.
        seen: i64,
    },
    /// Starts an emergency, reopening the chat if needed.
    MarkUrgent,
    /// Leaves an ordinary wait.
    NotUrgent {
        /// As in `NoReplyNeeded`.
        seen: i64,
    },
    Close {
        /// As in `NoReplyNeeded`; `None` if unknown.
        seen: Option<i64>,
        request_rating: bool,
    },
    Reopen,
    /// Closes the chat as spam, until someone reopens, claims or replies to it.
    Block,
}

impl ConversationChange {
    pub const fn claim(by: Assignee) -> Self {
        match by {
            Assignee::User(id) => Self::Claim(id),
            Assignee::Recipient(id) => Self::ClaimByLink(id),
        }
    }

    pub const fn audit_action(self) -> &'static str {
        match self {
            Self::Claim(_) | Self::ClaimByLink(_) => "conversation.claim",
            Self::Assign(_) | Self::TakeOver(_) | Self::Release => "conversation.assign",
            Self::Pass(_) => "conversation.pass",
            Self::NoReplyNeeded { .. } => "conversation.end_wait",
            Self::MarkUrgent => "conversation.mark_urgent",
            Self::NotUrgent { .. } => "conversation.not_urgent",
            Self::Close { .. } => "conversation.close",
            Self::Reopen => "conversation.reopen",
            Self::Block => "conversation.block",
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Assignment<'a> {
    pub by: UserId,
    pub by_name: &'a str,
    /// `None` unassigns the chat.
    pub to: Option<Assignee>,
    /// Whether the new assignee has the panel open and is not away.
    pub is_online: bool,
    /// `None` keeps the job details.
    pub details: Option<&'a DetailsEdit>,
}

impl Assignment<'_> {
    /// Assigning a chat to yourself claims it.
    pub fn change(&self) -> ConversationChange {
        match self.to {
            Some(Assignee::User(user)) if user == self.by => ConversationChange::TakeOver(user),
            Some(teammate) => ConversationChange::Assign(teammate),
            None => ConversationChange::Release,
        }
    }
}

/// A user's reminder about a conversation. Lasts until they remove it, or handle the chat once it is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Queryable, Selectable, Insertable)]
#[diesel(table_name = follow_ups)]
pub struct FollowUp {
    pub conversation_id: ConversationId,
    pub user_id: UserId,
    pub due_at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChangeOutcome {
    Done(Box<Conversation>),
    ClaimedBy(Assignee),
    /// The customer is waiting and has written something that the caller has not seen.
    UnseenMessages,
    NoCustomerMessage,
    /// Only an emergency can be passed.
    NotUrgent,
    /// Passing the emergency would alert no one.
    NoOneToAlert,
    NotFound,
}

#[derive(Clone, Debug)]
pub struct NewReply {
    pub conversation_id: ConversationId,
    pub id: MessageId,
    /// Idempotency key, chosen by the client.
    pub client_message_id: ClientMessageId,
    /// `None` if written through a link.
    pub author_id: Option<UserId>,
    /// Set if written on a phone: through a link, by SMS, or in the app.
    pub recipient_id: Option<RecipientId>,
    pub body: String,
    pub files: Attachments,
    /// If set, the reply is rejected when someone else has written after this message or the chat is closed.
    pub last_seen_seq: Option<i64>,
    pub source: ReplySource,
    pub now: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplyOutcome {
    Created(Message),
    Duplicate(Message),
    /// The client id was already used for another text.
    Conflict,
    /// See [`NewReply::last_seen_seq`].
    Stale,
    NotFound,
}

/// A message that is about to mark its chat as urgent.
#[derive(Clone, Debug)]
pub struct NewUrgentMark {
    pub message_id: MessageId,
    /// The networks that the message comes from.
    pub shares: Vec<NetworkQuota>,
    /// Limit for a single address; 0 means unlimited.
    pub per_hour: u32,
    pub now: Timestamp,
}

/// The unit of search indexing: up to 200 messages of a chat. Part 0 also has the customer's details, the job details, and the notes.
#[derive(Debug)]
pub struct ChatPart {
    pub(crate) conversation_id: ConversationId,
    pub(crate) number: i64,
    pub text: String,
}
