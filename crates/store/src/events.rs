//! The outbox, the inbox and dead letters. An event is published again until a consumer has recorded it.

use std::time::Duration;

use deskbell_domain::{DeadLetterId, EventId, Timestamp};

use crate::backend::{Store, methods};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;
use crate::model::claim::{PlanEvent, RecordedEvent};
use crate::model::event::{DeadLetter, OutboxEvent};

methods! {
    in events:

    pub change take_outbox(now: Timestamp, lease_until: Timestamp, limit: i64) -> Vec<OutboxEvent> = take_outbox;
    /// Returns false if the dead letter was already replayed.
    pub change replay(message: &DeadLetter, event: &OutboxEvent, entry: &AuditEntry) -> bool = replay;
    /// Deletes a dead letter. Returns false if it is gone or was replayed.
    pub change dismiss(id: DeadLetterId, entry: &AuditEntry) -> bool = dismiss;
    /// Returns false if the event already exists.
    pub change write_event_once(event: &OutboxEvent, entry: &AuditEntry, lease_until: Timestamp) -> bool
        = write_event_once;
    pub change write_event(event: &OutboxEvent, entry: &AuditEntry, lease_until: Timestamp) -> () = write_event;
    pub change record_events(
        consumer: &str, events: &[EventId], now: Timestamp, plan: &PlanEvent<'_>,
    ) -> Vec<RecordedEvent> = record;
    /// The message's event counts as recorded afterwards.
    pub change add_dead_letter(consumer: &str, message: &DeadLetter) -> () = add_dead_letter;
    /// Returns false if the event already exists.
    pub change write_unaudited_event(event: &OutboxEvent, now: Timestamp, lease_until: Timestamp) -> bool = write_unaudited_event;
    /// Recovers a dead process's work: leases on events and attempts, and events published to its in-process
    /// bus. Only for a process that has the database to itself.
    pub change reclaim(now: Timestamp) -> () = reclaim;
    pub change mark_published(ids: &[EventId], now: Timestamp) -> () = mark_published;
    /// Lets sweepers claim these events after `lease_until`.
    pub change release_outbox(ids: &[EventId], lease_until: Timestamp) -> () = release;
    pub change republish_unrecorded(patience: Duration, now: Timestamp) -> usize = republish_unrecorded;
    pub read oldest_unrecorded(before: Timestamp) -> Option<Timestamp> = oldest_unrecorded;
    pub read dead_letters(limit: i64) -> Vec<DeadLetter> = dead_letters;
    pub read dead_letter(id: DeadLetterId) -> Option<DeadLetter> = dead_letter;
    pub read event_name(id: EventId) -> Option<String> = name_of;
    forget forget_recorded(before: Timestamp) -> usize = forget_recorded;
    forget forget_inbox(before: Timestamp) -> usize = forget_inbox;
}

impl Store {
    /// Deletes recorded events older than `before`, and inbox rows older than `inbox_before`.
    pub async fn forget_events(&self, before: Timestamp, inbox_before: Timestamp) -> StoreResult<usize> {
        Ok(self.forget_recorded(before).await? + self.forget_inbox(inbox_before).await?)
    }
}
