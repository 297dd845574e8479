//! The outbox: committed events are published repeatedly until a consumer has recorded them.

use std::time::Duration;

use deskbell_domain::{DeadLetterId, EventId, Timestamp};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::event::{DeadLetter, OutboxEvent};
use crate::retention::forget;

impl Store {
    pub async fn take_outbox(
        &self,
        now: Timestamp,
        lease_until: Timestamp,
        limit: i64,
    ) -> StoreResult<Vec<OutboxEvent>> {
        change!(self, |conn, queries| queries::notices::due::take_outbox(conn, now, lease_until, limit))
    }

    /// Returns false if the event already exists.
    pub async fn write_once(
        &self,
        event: &OutboxEvent,
        now: Timestamp,
        lease_until: Timestamp,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::events::write_once(conn, event, now, lease_until))
    }

    /// Recovers a dead process's work: leases on events and attempts, and events published to its in-process
    /// bus. Only for a process that has the database to itself.
    pub async fn reclaim(&self, now: Timestamp) -> StoreResult<()> {
        change!(self, |conn, queries| queries::events::reclaim(conn, now))
    }

    pub async fn mark_published(&self, ids: &[EventId], now: Timestamp) -> StoreResult<()> {
        change!(self, |conn, queries| queries::mark_published(conn, ids, now))
    }

    /// Lets sweepers take these events from `lease_until` on.
    pub async fn release_outbox(&self, ids: &[EventId], lease_until: Timestamp) -> StoreResult<()> {
        change!(self, |conn, queries| queries::events::release(conn, ids, lease_until)).map(|_| ())
    }

    pub async fn republish_unrecorded(&self, patience: Duration, now: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::events::republish_unrecorded(conn, patience, now))
    }

    /// Deletes recorded events older than `before`, and inbox rows older than `inbox_before`.
    pub async fn forget_events(&self, before: Timestamp, inbox_before: Timestamp) -> StoreResult<usize> {
        let events = forget!(self, |conn, queries| queries::events::forget_recorded(conn, before))?;
        let records = forget!(self, |conn, queries| queries::events::forget_inbox(conn, inbox_before))?;
        Ok(events + records)
    }

    pub async fn oldest_unrecorded(&self, before: Timestamp) -> StoreResult<Option<Timestamp>> {
        read!(self, |conn, queries| queries::events::oldest_unrecorded(conn, before))
    }

    pub async fn dead_letters(&self, limit: i64) -> StoreResult<Vec<DeadLetter>> {
        read!(self, |conn, queries| queries::events::dead_letters(conn, limit))
    }

    pub async fn dead_letter(&self, id: DeadLetterId) -> StoreResult<Option<DeadLetter>> {
        read!(self, |conn, queries| queries::events::dead_letter(conn, id))
    }

    pub async fn event_name(&self, id: EventId) -> StoreResult<Option<String>> {
        read!(self, |conn, queries| queries::events::name_of(conn, id))
    }
}
