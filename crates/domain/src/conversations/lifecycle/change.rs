//! The outcome of an event, for the store to save.

use super::{Assignee, Chat};
use crate::conversations::ConversationStatus;
use crate::conversations::owner::{Handling, Owner};
use crate::time::Timestamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    pub chat: Chat,
    pub handling: Handling,
    pub timers: Timers,
    pub effects: Effects,
    pub now: Timestamp,
}

/// Timers aren't part of [`Chat`], because admin-api's database role can set some that it can't read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Timers {
    /// For reminders, digests, and escalation steps.
    pub repeat: Timer,
    /// For notifying staff about new messages.
    pub announce: Timer,
    pub auto_reply: Timer,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Timer {
    #[default]
    Keep,
    Clear,
    At(Timestamp),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Effects {
    pub saves_handling: bool,
    pub raises_urgent_notice: bool,
    /// The emergency that just ended doesn't count as one in reports.
    pub was_false_alarm: bool,
    pub cancels_assignment_notice: bool,
    /// An undelivered reply was dealt with, so it isn't sent along with the next one.
    pub drops_undelivered_reply: bool,
    /// The customer needs nothing more, even if the replies so far are removed.
    pub settles_without_reply: bool,
    /// Moves the mark up to which staff were notified about the customer's messages.
    pub announced_seq: Option<i64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    ClaimedBy(Assignee),
    /// The customer is waiting, and wrote something that the teammate hasn't seen.
    UnseenMessages,
    /// The customer hasn't written, so there's nothing to notify anyone about.
    NoCustomerMessage,
    /// Only an emergency can be passed.
    NotUrgent,
    NoOneToAlert,
}

impl Change {
    pub(super) fn new(chat: Chat, handling: Handling, now: Timestamp) -> Self {
        Self { chat, handling, timers: Timers::default(), effects: Effects::default(), now }
    }

    pub(super) fn owner(&self) -> Owner {
        self.handling.owner(self.chat.status, self.now)
    }

    pub(super) fn set_handling(&mut self, handling: Handling) {
        self.handling = handling;
        self.effects.saves_handling = true;
    }

    pub(super) fn set_assignee(&mut self, assignee: Option<Assignee>) {
        self.chat.assignee_id = assignee.and_then(Assignee::user_id);
        self.chat.assigned_recipient_id = assignee.and_then(Assignee::recipient_id);
        self.effects.cancels_assignment_notice = true;
    }

    pub(super) fn open(&mut self) {
        self.chat.status = ConversationStatus::Open;
        self.chat.closed_at = None;
        self.chat.is_blocked = false;
    }
}

impl Timer {
    /// The new due time, or `None` to keep the current one.
    pub const fn update(self) -> Option<Option<Timestamp>> {
        match self {
            Self::Keep => None,
            Self::Clear => Some(None),
            Self::At(at) => Some(Some(at)),
        }
    }
}

impl From<Option<Timestamp>> for Timer {
    fn from(due_at: Option<Timestamp>) -> Self {
        due_at.map_or(Self::Clear, Self::At)
    }
}
