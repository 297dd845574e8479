//! The outbox, consumed events, and dead letters. An event is published again until a consumer has recorded it.

use std::time::Duration;

use deskbell_domain::{DeadLetterId, EventId, Timestamp};

use crate::backend::{Store, methods};
use crate::error::StoreResult;
use crate::model::event::{DeadLetter, OutboxEvent};
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in events:

    pub change lease_outbox(now: Timestamp, lease_until: Timestamp, limit: i64) -> Vec<OutboxEvent>;
    /// Returns false if the dead letter was already replayed.
    pub change replay_dead_letter(message: &DeadLetter, event: &OutboxEvent, entry: &AuditEntry) -> bool;
    /// Deletes a dead letter. Returns false if it is gone or was replayed.
    pub change dismiss_dead_letter(id: DeadLetterId, entry: &AuditEntry) -> bool;
    /// Returns false if the event already exists.
    pub change write_event_once(event: &OutboxEvent, entry: &AuditEntry, lease_until: Timestamp) -> bool;
    pub change write_event(event: &OutboxEvent, entry: &AuditEntry, lease_until: Timestamp) -> ();
    /// The message's event counts as recorded afterwards.
    pub change add_dead_letter(consumer: &str, message: &DeadLetter) -> ();
    /// Returns false if the event already exists.
    pub change write_unaudited_event(event: &OutboxEvent, now: Timestamp, lease_until: Timestamp) -> bool;
    /// Recovers a dead process's work: leases on events and attempts, and events published to its in-process
    /// bus. Only for a process that has the database to itself.
    pub change reclaim(now: Timestamp) -> ();
    pub change mark_published(ids: &[EventId], now: Timestamp) -> ();
    /// Lets sweepers lease these events after `lease_until`.
    pub change release_outbox(ids: &[EventId], lease_until: Timestamp) -> ();
    pub change republish_unrecorded(republish_after: Duration, now: Timestamp) -> usize;
    pub change discard_unreadable(before: Timestamp) -> usize;
    pub read oldest_unrecorded(before: Timestamp) -> Option<Timestamp>;
    pub read dead_letters(limit: i64) -> Vec<DeadLetter>;
    pub read dead_letter(id: DeadLetterId) -> Option<DeadLetter>;
    pub read event_name(id: EventId) -> Option<String>;
    purge purge_recorded(before: Timestamp) -> usize;
    purge purge_consumed(before: Timestamp) -> usize;
}

impl Store {
    /// Deletes recorded events older than `before`, and `consumed_events` rows older than `consumed_before`.
    pub async fn purge_events(&self, before: Timestamp, consumed_before: Timestamp) -> StoreResult<usize> {
        Ok(self.purge_recorded(before).await? + self.purge_consumed(consumed_before).await?)
    }
}
