//! The columns that a lifecycle change writes.

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::lifecycle::{Change, Chat};
use deskbell_domain::{EventId, RecipientId, Timestamp, UserId};
use diesel::prelude::*;

use crate::schema::conversations;

/// `None` leaves a column out. PostgreSQL checks a role's grant on every column named, even if its value is the same.
#[derive(AsChangeset, Default, PartialEq)]
#[diesel(table_name = conversations)]
pub(crate) struct ChatUpdate {
    status: Option<ConversationStatus>,
    closed_at: Option<Option<Timestamp>>,
    is_blocked: Option<bool>,
    waiting_since: Option<Option<Timestamp>>,
    urgent_since: Option<Option<Timestamp>>,
    undelivered_seq: Option<i64>,
    reminders_sent: Option<i32>,
    first_reply_at: Option<Option<Timestamp>>,
    assignee_id: Option<Option<UserId>>,
    assigned_recipient_id: Option<Option<RecipientId>>,
    last_seq: Option<i64>,
    last_message_at: Option<Timestamp>,
    seen_by_agent: Option<i64>,
    repeat_at: Option<Option<Timestamp>>,
    announce_at: Option<Option<Timestamp>>,
    auto_reply_at: Option<Option<Timestamp>>,
    announced_seq: Option<i64>,
    assignment_id: Option<Option<EventId>>,
    assigned_by: Option<Option<UserId>>,
}

impl ChatUpdate {
    /// `None` if there's nothing to write.
    pub(crate) fn new(before: &Chat, change: &Change) -> Option<Self> {
        let Change { chat: after, timers, effects, .. } = change;
        let update = Self {
            status: if_changed(before.status, after.status),
            closed_at: if_changed(before.closed_at, after.closed_at),
            is_blocked: if_changed(before.is_blocked, after.is_blocked),
            waiting_since: if_changed(before.waiting_since, after.waiting_since),
            urgent_since: if_changed(before.urgent_since, after.urgent_since),
            undelivered_seq: if_changed(before.undelivered_seq, after.undelivered_seq),
            reminders_sent: if_changed(before.reminders_sent, after.reminders_sent),
            first_reply_at: if_changed(before.first_reply_at, after.first_reply_at),
            assignee_id: if_changed(before.assignee_id, after.assignee_id),
            assigned_recipient_id: if_changed(before.assigned_recipient_id, after.assigned_recipient_id),
            last_seq: if_changed(before.last_seq, after.last_seq),
            last_message_at: if_changed(before.last_message_at, after.last_message_at),
            seen_by_agent: if_changed(before.seen_by_agent, after.seen_by_agent),
            repeat_at: timers.repeat.update(),
            announce_at: timers.announce.update(),
            auto_reply_at: timers.auto_reply.update(),
            announced_seq: effects.announced_seq,
            assignment_id: effects.cancels_assignment_notice.then_some(None),
            assigned_by: effects.cancels_assignment_notice.then_some(None),
        };
        (update != Self::default()).then_some(update)
    }
}

fn if_changed<T: Copy + PartialEq>(before: T, after: T) -> Option<T> {
    (before != after).then_some(after)
}
