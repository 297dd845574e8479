//! Conversations and messages.

use deskbell_domain::conversation::{Author, ConversationStatus, TextPrivacy, Via};
use deskbell_domain::waiting::stays_urgent;
use deskbell_domain::{ClientMessageId, ConversationId, EventId, MessageId, RecipientId, Timestamp, UserId};
use diesel::prelude::*;

use crate::schema::{conversations, messages};
use crate::types::{MaybeSqlEnum, MaybeSqlTimestamp, MaybeSqlUuid, SqlEnum, SqlTimestamp, SqlUuid};

/// A conversation.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = conversations)]
pub struct Conversation {
    /// Its id.
    #[diesel(deserialize_as = SqlUuid)]
    pub id: ConversationId,
    /// Where it stands.
    #[diesel(deserialize_as = SqlEnum)]
    pub status: ConversationStatus,
    /// The customer's name.
    pub name: Option<String>,
    /// The customer's mail address.
    pub email: Option<String>,
    /// The customer's phone, as they wrote it.
    pub phone: Option<String>,
    /// The page they wrote from.
    pub page_url: Option<String>,
    /// Their language, as a BCP 47 tag.
    pub locale: Option<String>,
    /// When it began.
    #[diesel(deserialize_as = SqlTimestamp)]
    pub created_at: Timestamp,
    /// Number of the last message.
    pub last_seq: i64,
    /// When the last message was written.
    #[diesel(deserialize_as = SqlTimestamp)]
    pub last_message_at: Timestamp,
    /// Since when the customer waits for an answer. One that is closed keeps this, and whether it is urgent, for whoever
    /// reopens it.
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub waiting_since: Option<Timestamp>,
    /// When it last rang as urgent; it stays so until it is closed.
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub urgent_since: Option<Timestamp>,
    /// Who has it.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub assignee_id: Option<UserId>,
    /// Who looks after it by the link in a text message, while no user has it and it is open.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub taker_id: Option<RecipientId>,
    /// When somebody of the company first answered.
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub first_reply_at: Option<Timestamp>,
    /// When it was closed.
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub closed_at: Option<Timestamp>,
    /// How often people were told again that the customer waits.
    pub unassigned_repeat: i32,
    /// Number of the last message that the visitor has seen; 0 for none.
    pub seen_by_visitor: i64,
    /// Number of the last message that the company has seen; 0 for none.
    pub seen_by_agent: i64,
    /// Number of an answer that could not be sent after the customer, until somebody sees to it; 0 for none.
    pub unreached_seq: i64,
    /// Whether it stays closed and rings nobody, whatever the visitor writes.
    pub is_blocked: bool,
    /// Set while whoever was handed it has not taken it up; another one for each handing over.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub hand_over_id: Option<EventId>,
    /// Who handed it over, for as long.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub handed_over_by: Option<UserId>,
}

impl Conversation {
    /// Whether somebody has to reach the customer in another way.
    pub fn is_unreached(&self) -> bool {
        self.unreached_seq > self.seen_by_visitor && self.status != ConversationStatus::Closed
    }

    /// Since when the customer waits: for an answer to be written, or for one that has not reached them.
    pub fn needs_answer_since(&self) -> Option<Timestamp> {
        let unanswered = self.waiting_since.filter(|_| self.status != ConversationStatus::Closed);
        unanswered.or(self.is_unreached().then_some(self.last_message_at))
    }

    /// Whether it has rung as urgent lately.
    pub fn is_urgent(&self, now: Timestamp) -> bool {
        self.urgent_since.is_some_and(|since| stays_urgent(since, now))
    }

    /// Who looks after it.
    pub fn assignee(&self) -> Option<Assignee> {
        let taker = self.taker_id.filter(|_| self.status == ConversationStatus::Open);
        self.assignee_id.map(Assignee::User).or(taker.map(Assignee::Recipient))
    }
}

/// How the customer of a conversation can be reached: as they typed it, or in a form that can be compared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contact {
    /// Whose customer.
    pub conversation_id: ConversationId,
    /// Mail address.
    pub email: Option<String>,
    /// Telephone number.
    pub phone: Option<String>,
}

/// A customer who waits for an answer, when it is time to look whether somebody is to be told.
#[derive(Clone, Debug)]
pub struct WaitingCustomer {
    /// Their conversation.
    pub conversation: Conversation,
    /// What the company answered last.
    pub last_answer: Option<Message>,
    /// What they have written since they began to wait; the first message and the latest, if it is much.
    pub unanswered: Vec<Message>,
}

/// What a customer has added while they wait, when it is time to look whether somebody is to be told.
#[derive(Clone, Debug)]
pub struct AddedMessages {
    /// The customer, with what they have added.
    pub waiting: WaitingCustomer,
    /// Number of the last message that people were told; 0 for none beside the first.
    pub told_seq: i64,
    /// Whether a reminder of the customer is to come.
    pub is_reminder_due: bool,
}

/// The beginning of a conversation's last message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Preview {
    /// Who wrote it.
    pub author: Author,
    /// Which user of the panel wrote it.
    pub author_id: Option<UserId>,
    /// Whose link in a text message it was written through.
    pub recipient_id: Option<RecipientId>,
    /// Its first characters.
    pub body: String,
}

/// How many conversations there are that are not closed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ConversationCounts {
    /// Whose customer waits for an answer.
    pub waiting: i64,
    /// All others.
    pub answered: i64,
    /// That one user has.
    pub mine: i64,
    /// That nobody has.
    pub unassigned: i64,
    /// That are urgent.
    pub urgent: i64,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = messages)]
pub struct Message {
    /// The conversation it belongs to.
    #[diesel(deserialize_as = SqlUuid)]
    pub conversation_id: ConversationId,
    /// Its number in the conversation, from 1, without gaps.
    pub seq: i64,
    /// Its id.
    #[diesel(deserialize_as = SqlUuid)]
    pub id: MessageId,
    /// Who wrote it.
    #[diesel(deserialize_as = SqlEnum)]
    pub author: Author,
    /// Which agent wrote it.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub author_id: Option<UserId>,
    /// The id that its sender chose.
    #[diesel(deserialize_as = SqlUuid)]
    pub client_message_id: ClientMessageId,
    /// The text.
    pub body: String,
    /// When it was stored.
    #[diesel(deserialize_as = SqlTimestamp)]
    pub created_at: Timestamp,
    /// Whose link in a text message it was written through.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub recipient_id: Option<RecipientId>,
    /// Set if the customer sent it by SMS.
    #[diesel(column_name = via, deserialize_as = MaybeSqlEnum)]
    pub by_text: Option<TextPrivacy>,
}

impl Message {
    /// How it came, if not through the chat window.
    pub fn via(&self) -> Option<Via> {
        self.by_text.map(|_| Via::Text)
    }

    /// The words that the chat window may show.
    pub fn body_for_visitor(&self) -> &str {
        if self.by_text == Some(TextPrivacy::Withheld) { "" } else { &self.body }
    }
}

/// A page of messages, by number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessagePage {
    /// The messages.
    pub messages: Vec<Message>,
    /// Whether more follow.
    pub has_more: bool,
}

/// Which conversations to list.
#[derive(Clone, Debug, Default)]
pub struct ConversationFilter {
    /// Only those that stand there.
    pub status: Option<ConversationStatus>,
    /// Only those whose customer waits for an answer, whoever has them; or only the others that are not closed.
    pub needs_answer: Option<bool>,
    /// Only those of one user, or of nobody.
    pub assignee: Option<Option<UserId>>,
    /// Only urgent ones.
    pub urgent: bool,
    /// Only those whose customer's name, mail or phone contains this text, or a message or a note.
    pub text: Option<String>,
    /// In which order.
    pub order: ConversationOrder,
    /// Only those that come after this place in the order.
    pub after: Option<(Timestamp, ConversationId)>,
}

/// In which order conversations are listed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ConversationOrder {
    /// The one with the latest message first.
    #[default]
    Recent,
    /// The one that has been waiting for longest first; only those that wait.
    Waiting,
}

impl ConversationOrder {
    /// A conversation's place in it.
    pub fn place(self, conversation: &Conversation) -> (Timestamp, ConversationId) {
        let at = match self {
            Self::Recent => conversation.last_message_at,
            Self::Waiting => conversation.waiting_since.unwrap_or(conversation.last_message_at),
        };
        (at, conversation.id)
    }
}

/// Who looks after a conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assignee {
    /// A user of the panel.
    User(UserId),
    /// Somebody who was texted, by the link in the message.
    Recipient(RecipientId),
}

/// What someone of the company did with a conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConversationChange {
    /// Took it, if nobody else has it.
    Claim(UserId),
    /// Said through a link that they look after it, if nobody else has it.
    ClaimByLink(RecipientId),
    /// Gave it to somebody, whoever had it.
    Assign(Assignee),
    /// Gave it to nobody; if the customer waits for an answer, people will be reminded.
    Release,
    /// Said that the customer's last words need no answer; it goes on when they write again.
    EndWait {
        /// Number of the last message that they had before them.
        seen: i64,
    },
    /// Ended it.
    Close {
        /// The same; none if nobody knows.
        seen: Option<i64>,
    },
    /// Reopened it: its state is as before.
    Reopen,
    /// Closed it as spam, until somebody reopens, takes or answers it.
    Block,
}

/// A user gives a conversation to somebody else.
#[derive(Clone, Copy, Debug)]
pub struct HandOver<'a> {
    /// Who gives it, and their name.
    pub by: (UserId, &'a str),
    /// Who gets it.
    pub to: Assignee,
    /// Whether they have the panel open, and are not away.
    pub is_at_desk: bool,
}

/// What became of a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Changed {
    /// It is so now.
    Done(Box<Conversation>),
    /// Somebody else has the conversation.
    TakenBy(Assignee),
    /// The customer has written something that they had not seen, and still waits.
    Unread,
    /// There is no such conversation.
    NotFound,
}

/// An answer of the company.
#[derive(Clone, Debug)]
pub struct NewReply {
    /// The conversation.
    pub conversation_id: ConversationId,
    /// The message's id.
    pub id: MessageId,
    /// The id that the client chose.
    pub client_message_id: ClientMessageId,
    /// The agent; none when it was written through a link.
    pub author_id: Option<UserId>,
    /// Whose link it was written through.
    pub recipient_id: Option<RecipientId>,
    /// The text.
    pub body: String,
    /// When.
    pub now: Timestamp,
}

/// What became of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Replied {
    /// Stored.
    Created(Message),
    /// It had been stored before.
    Repeated(Message),
    /// The same client id was used for another text.
    Conflict,
    /// There is no such conversation.
    NotFound,
}
