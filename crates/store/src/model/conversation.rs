use deskbell_domain::conversations::auto_answer::AutoKind;
use deskbell_domain::conversations::files::{Attachment, Attachments};
use deskbell_domain::conversations::{Author, ConversationStatus, TextPrivacy, Via};
use deskbell_domain::notices::network::NetworkShare;
use deskbell_domain::notices::reminders::added::AddedLook;
use deskbell_domain::notices::reminders::stays_urgent;
use deskbell_domain::numbers::Counted;
use deskbell_domain::{
    ClientMessageId, ConversationId, EventId, GroupId, MessageId, RecipientId, Timestamp, UserId,
};
use diesel::prelude::*;

use super::event::OutboxEvent;
use crate::schema::{conversations, follow_ups, messages};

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
    /// When it last rang as urgent.
    pub urgent_since: Option<Timestamp>,
    pub assignee_id: Option<UserId>,
    /// The recipient who took it by link. Counts only while it is open and no user has it.
    pub taker_id: Option<RecipientId>,
    pub first_reply_at: Option<Timestamp>,
    pub closed_at: Option<Timestamp>,
    /// Reminders sent during this wait.
    pub unassigned_repeat: i32,
    /// Sequence number of the last message seen; 0 for none. Likewise `seen_by_agent`.
    pub seen_by_visitor: i64,
    pub seen_by_agent: i64,
    /// Sequence number of an answer that did not reach the customer, until somebody handles it; 0 for none.
    pub unreached_seq: i64,
    /// A blocked conversation stays closed and notifies nobody, whatever the customer writes.
    pub is_blocked: bool,
    /// See [`Routing::group`](deskbell_domain::routing::Routing::group).
    pub group_id: Option<GroupId>,
    /// Set until the new assignee takes it up; unique to each hand-over.
    pub hand_over_id: Option<EventId>,
    /// Set as long as `hand_over_id` is.
    pub handed_over_by: Option<UserId>,
}

impl Conversation {
    /// Whether somebody has to contact the customer in another way.
    pub fn is_unreached(&self) -> bool {
        self.unreached_seq > self.seen_by_visitor && self.status != ConversationStatus::Closed
    }

    /// Also counts the wait for an answer that was written but did not reach the customer.
    pub fn needs_answer_since(&self) -> Option<Timestamp> {
        let unanswered = self.waiting_since.filter(|_| self.status != ConversationStatus::Closed);
        unanswered.or(self.is_unreached().then_some(self.last_message_at))
    }

    /// Whether it recently rang as urgent.
    pub fn is_urgent(&self, now: Timestamp) -> bool {
        self.urgent_since.is_some_and(|since| stays_urgent(since, now))
    }

    pub fn assignee(&self) -> Option<Assignee> {
        let taker = self.taker_id.filter(|_| self.status == ConversationStatus::Open);
        self.assignee_id.map(Assignee::User).or(taker.map(Assignee::Recipient))
    }
}

/// A customer's contact details, either as typed or normalized for comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contact {
    pub conversation_id: ConversationId,
    pub email: Option<String>,
    pub phone: Option<String>,
}

/// A wait that is due to be checked for a notice.
#[derive(Clone, Debug)]
pub struct WaitingCustomer {
    pub conversation: Conversation,
    pub last_answer: Option<Message>,
    /// The message that made the chat urgent.
    pub urgent_message: Option<Message>,
    /// The customer's messages during this wait; only the first and the latest few if there are many.
    pub unanswered: Vec<Message>,
}

/// Messages added during a wait that are due to be checked for a notice.
#[derive(Clone, Debug)]
pub struct AddedMessages {
    pub waiting: WaitingCustomer,
    /// The last message covered by a notice; 0 if only the first was.
    pub told_seq: i64,
    /// How many messages up to that one are unread, without automatic answers.
    pub told_unread: u32,
    pub is_reminder_due: bool,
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
    /// The customer is waiting for an answer.
    pub waiting: i64,
    pub answered: i64,
    pub mine: i64,
    pub unassigned: i64,
    pub urgent: i64,
}

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = messages)]
pub struct Message {
    pub conversation_id: ConversationId,
    /// Position in the conversation, from 1, without gaps.
    pub seq: i64,
    pub id: MessageId,
    pub author: Author,
    pub author_id: Option<UserId>,
    /// Idempotency key, chosen by the sender.
    pub client_message_id: ClientMessageId,
    pub body: String,
    pub created_at: Timestamp,
    /// Set if a recipient wrote it through a link.
    pub recipient_id: Option<RecipientId>,
    /// Set if the customer sent it by SMS, or if it's a reply that may only be texted.
    #[diesel(column_name = via)]
    pub by_text: Option<TextPrivacy>,
    /// Only [`Store::messages`](crate::Store::messages) looks up whether they have come.
    #[diesel(deserialize_as = Option<String>)]
    pub files: Attachments,
    /// Set for an automatic answer. Its author is the agent, whom open windows know, but it answers nothing.
    pub auto: Option<AutoKind>,
}

impl Message {
    /// `None` for the chat window.
    pub fn via(&self) -> Option<Via> {
        self.by_text.map(|_| Via::Text)
    }

    pub fn is_text_only_reply(&self) -> bool {
        self.author == Author::Agent && self.by_text.is_some()
    }

    /// Makes a text-only reply readable for a visitor who has proved that its number is theirs.
    pub fn reveal(&mut self, proven_after: Option<i64>) {
        if self.is_text_only_reply() && proven_after.is_some_and(|seq| self.seq > seq) {
            self.by_text = None;
        }
    }

    /// Empty if the text is withheld from the chat window.
    pub fn body_for_visitor(&self) -> &str {
        if self.by_text == Some(TextPrivacy::Withheld) { "" } else { &self.body }
    }

    pub fn files_for_visitor(&self) -> &[Attachment] {
        if self.by_text == Some(TextPrivacy::Withheld) { &[] } else { &self.files }
    }

    /// The words behind a mark for the files: `(photo) Water under the sink`.
    pub fn marked(&self) -> String {
        self.files.marked(&self.body)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessagePage {
    pub messages: Vec<Message>,
    pub has_more: bool,
}

#[derive(Clone, Debug, Default)]
pub struct ConversationFilter {
    pub status: Option<ConversationStatus>,
    /// `true`: the customer is waiting, whoever has the chat. `false`: all others that are not closed.
    pub needs_answer: Option<bool>,
    /// `Some(None)` selects unassigned conversations.
    pub assignee: Option<Option<UserId>>,
    pub urgent: bool,
    /// Searches the customer's name, mail address and phone, and the messages and notes.
    pub text: Option<String>,
    pub counted: Option<Counted>,
    pub order: ConversationOrder,
    /// Pagination cursor; see [`ConversationOrder::place`].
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
    /// The conversation's sort key.
    pub fn place(self, conversation: &Conversation) -> (Timestamp, ConversationId) {
        let at = match self {
            Self::Recent => conversation.last_message_at,
            Self::Waiting => conversation.waiting_since.unwrap_or(conversation.last_message_at),
        };
        (at, conversation.id)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assignee {
    User(UserId),
    /// A recipient who took it by link.
    Recipient(RecipientId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConversationChange {
    /// Takes it unless somebody else has it.
    Claim(UserId),
    /// Like `Claim`, through a link.
    ClaimByLink(RecipientId),
    /// Assigns it even if somebody else has it.
    Assign(Assignee),
    /// Unassigns it; reminders resume if the customer is waiting.
    Release,
    /// Marks the last messages as needing no answer. The next message starts a new wait.
    EndWait {
        /// Sequence number of the last message that the caller has seen.
        seen: i64,
    },
    Close {
        /// As in `EndWait`; `None` if unknown.
        seen: Option<i64>,
        /// Whether the customer may be asked "Did we help you?"
        asks: bool,
    },
    Reopen,
    /// Closes it as spam, until somebody reopens, takes or answers it.
    Block,
}

#[derive(Clone, Copy, Debug)]
pub struct HandOver<'a> {
    /// The user handing it over, and their name.
    pub by: (UserId, &'a str),
    pub to: Assignee,
    /// Whether the new assignee has the panel open and is not away.
    pub is_at_desk: bool,
}

/// When a user wants to be reminded of a conversation. It stays until they remove it, or see to it once it is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Queryable, Selectable, Insertable)]
#[diesel(table_name = follow_ups)]
pub struct FollowUp {
    pub conversation_id: ConversationId,
    pub user_id: UserId,
    pub due_at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Changed {
    Done(Box<Conversation>),
    TakenBy(Assignee),
    /// The customer is waiting and has written something that the caller has not seen.
    Unread,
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
    /// If set, nothing is stored once somebody else has written after this message, or the chat is closed.
    pub last_seen_seq: Option<i64>,
    pub now: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Replied {
    Created(Message),
    Repeated(Message),
    /// The client id was already used for another text.
    Conflict,
    /// See [`NewReply::last_seen_seq`].
    Overtaken,
    NotFound,
}

/// An emergency that a message is about to raise.
#[derive(Clone, Debug)]
pub struct NewEmergency {
    pub message_id: MessageId,
    /// The networks that the message comes from.
    pub shares: Vec<NetworkShare>,
    /// Limit for a single address; 0 means unlimited.
    pub per_hour: u32,
    pub now: Timestamp,
}

/// Returns the event for a waiting customer (`None` if nobody is to be notified) and the time of the next check.
pub type WaitPlan<'a> =
    dyn Fn(&WaitingCustomer) -> (Option<OutboxEvent>, Option<Timestamp>) + Send + Sync + 'a;

/// Like [`WaitPlan`], for added messages that no notice has covered.
pub type AddedPlan<'a> = dyn Fn(&AddedMessages) -> (Option<OutboxEvent>, AddedLook) + Send + Sync + 'a;
