//! The part of a chat that the lifecycle reads and changes.

use crate::conversations::emergency::stays_urgent;
use crate::conversations::{ConversationStatus, ReplySource};
use crate::ids::{RecipientId, TeammateId, UserId};
use crate::time::Timestamp;

/// Each field is a column of `conversations`, explained in the store's `schema/chats.rs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chat {
    pub status: ConversationStatus,
    pub closed_at: Option<Timestamp>,
    pub is_blocked: bool,
    pub waiting_since: Option<Timestamp>,
    pub urgent_since: Option<Timestamp>,
    pub undelivered_seq: i64,
    pub reminders_sent: i32,
    pub first_reply_at: Option<Timestamp>,
    pub assignee_id: Option<UserId>,
    pub assigned_recipient_id: Option<RecipientId>,
    pub last_seq: i64,
    pub last_message_at: Timestamp,
    pub seen_by_visitor: i64,
    pub seen_by_agent: i64,
}

impl Chat {
    /// An ordinary chat with only the customer's first message.
    pub const fn started(at: Timestamp) -> Self {
        Self {
            status: ConversationStatus::Waiting,
            closed_at: None,
            is_blocked: false,
            waiting_since: Some(at),
            urgent_since: None,
            undelivered_seq: 0,
            reminders_sent: 0,
            first_reply_at: None,
            assignee_id: None,
            assigned_recipient_id: None,
            last_seq: 1,
            last_message_at: at,
            seen_by_visitor: 0,
            seen_by_agent: 0,
        }
    }

    /// Whether someone has to contact the customer through another channel.
    pub fn has_undelivered_reply(&self) -> bool {
        self.undelivered_seq > self.seen_by_visitor && self.status != ConversationStatus::Closed
    }

    /// The start of the wait, unless the chat is closed.
    pub fn open_wait(&self) -> Option<Timestamp> {
        self.waiting_since.filter(|_| self.status != ConversationStatus::Closed)
    }

    /// An undelivered reply counts as no reply.
    pub fn needs_reply_since(&self) -> Option<Timestamp> {
        self.open_wait().or(self.has_undelivered_reply().then_some(self.last_message_at))
    }

    /// Whether an urgent notice was raised recently.
    pub fn is_urgent(&self, now: Timestamp) -> bool {
        self.urgent_since.is_some_and(|since| stays_urgent(since, now))
    }

    pub fn assignee(&self) -> Option<Assignee> {
        let claimant = self.assigned_recipient_id.filter(|_| self.status == ConversationStatus::Open);
        self.assignee_id.map(Assignee::User).or(claimant.map(Assignee::Recipient))
    }

    pub fn is_open_emergency(&self, now: Timestamp) -> bool {
        self.is_urgent(now) && self.status != ConversationStatus::Closed
    }

    /// A **New text** is sent to a number, so its sender may not know that the customer is waiting.
    pub fn is_answered_by_new_text(&self, source: ReplySource, now: Timestamp) -> bool {
        let is_waiting = self.open_wait().is_some();
        let is_read = self.seen_by_agent >= self.last_seq;
        let is_unreached_emergency = self.is_urgent(now) && self.has_undelivered_reply();
        match source {
            ReplySource::Person => !is_waiting || is_read,
            ReplySource::Token => !is_waiting && !is_unreached_emergency,
            ReplySource::AutomaticToken => self.needs_reply_since().is_none() && is_read,
        }
    }

    /// Corrects the times from a clock that ran ahead.
    #[must_use]
    pub fn as_of(self, now: Timestamp) -> Self {
        Self {
            waiting_since: self.waiting_since.map(|since| since.min(now)),
            urgent_since: self.urgent_since.map(|since| since.min(now)),
            ..self
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assignee {
    User(UserId),
    /// A recipient who claimed the chat by link.
    Recipient(RecipientId),
}

impl From<Assignee> for TeammateId {
    fn from(person: Assignee) -> Self {
        match person {
            Assignee::User(id) => id.into(),
            Assignee::Recipient(id) => id.into(),
        }
    }
}

impl Assignee {
    pub const fn user_id(self) -> Option<UserId> {
        match self {
            Self::User(id) => Some(id),
            Self::Recipient(_) => None,
        }
    }

    pub const fn recipient_id(self) -> Option<RecipientId> {
        match self {
            Self::User(_) => None,
            Self::Recipient(id) => Some(id),
        }
    }
}
