//! The outbox, consumed events, and dead letters.

use std::collections::HashSet;
use std::time::Duration;

use deskbell_domain::delivery::DeliveryState;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{DeadLetterId, EventId, Timestamp};
use deskbell_events::read_event_id;
use diesel::QueryResult;
use diesel::dsl::not;
use diesel::prelude::*;
use diesel::result::{DatabaseErrorKind, Error};

use super::{Conn, PipelinedConn, audit};
use crate::model::bulk_rows::{ConsumedEventInsert, OutboxInsert};
use crate::model::event::{DeadLetter, OutboxEvent};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{consumed_events, dead_letters, deliveries, outbox};
use crate::statement_cache::Prepared;

pub(crate) use super::mark_published;

/// Returns the events that were new, in the given order.
pub(crate) async fn insert_consumed(
    conn: &mut impl PipelinedConn,
    consumer: &str,
    events: &[EventId],
    now: Timestamp,
) -> QueryResult<Vec<EventId>> {
    let mut keys = events.to_vec();
    keys.sort_unstable();
    keys.dedup();
    let rows: Vec<_> = keys
        .into_iter()
        .map(|event_id| ConsumedEventInsert { consumer, event_id, received_at: now })
        .collect();

    let inserted: Vec<EventId> =
        insert_rows!(conn, consumed_events::table, rows, consumed_events::event_id as EventId)?;
    let mut inserted: HashSet<EventId> = inserted.into_iter().collect();
    Ok(events.iter().copied().filter(|event| inserted.remove(event)).collect())
}

pub(crate) async fn add_dead_letter(
    conn: &mut Conn,
    consumer: &str,
    message: &DeadLetter,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        diesel::insert_into(dead_letters::table)
            .values((
                dead_letters::id.eq(message.id),
                dead_letters::received_at.eq(message.received_at),
                dead_letters::event_id.eq(message.event_id),
                dead_letters::name.eq(&message.name),
                dead_letters::reason.eq(&message.reason),
                dead_letters::payload.eq(&message.payload),
            ))
            .execute(conn)
            .await?;

        if let Some(event_id) = message.event_id {
            insert_consumed(conn, consumer, &[event_id], message.received_at).await?;
        }
        Ok(())
    })
    .await
}

/// Returns dead letters that haven't been replayed, newest first.
pub(crate) async fn dead_letters(conn: &mut Conn, limit: i64) -> QueryResult<Vec<DeadLetter>> {
    dead_letters::table
        .filter(dead_letters::replayed_at.is_null())
        .order(dead_letters::received_at.desc())
        .limit(limit)
        .select(DeadLetter::as_select())
        .load(conn)
        .await
}

/// Re-queues a dead letter and deletes its `consumed_events` row, so that it counts as new.
pub(crate) async fn requeue(
    conn: &mut Conn,
    message: &DeadLetter,
    event: &OutboxEvent,
    now: Timestamp,
) -> QueryResult<bool> {
    let marked = diesel::update(dead_letters::table.filter(dead_letters::id.eq(message.id)))
        .filter(dead_letters::replayed_at.is_null())
        .set(dead_letters::replayed_at.eq(Some(now)))
        .execute(conn)
        .await?;
    if marked == 0 {
        return Ok(false);
    }

    diesel::delete(consumed_events::table.filter(consumed_events::event_id.eq(event.id)))
        .execute(conn)
        .await?;
    diesel::delete(outbox::table.filter(outbox::id.eq(event.id))).execute(conn).await?;
    insert_outbox(conn, event, now, now).await?;
    Ok(true)
}

/// Deletes a dead letter unless it was replayed.
pub(crate) async fn delete_dead_letter(conn: &mut Conn, id: DeadLetterId) -> QueryResult<bool> {
    let letter = dead_letters::table.filter(dead_letters::id.eq(id));
    Ok(diesel::delete(letter.filter(dead_letters::replayed_at.is_null())).execute(conn).await? > 0)
}

/// Runs in the caller's transaction.
pub(crate) async fn insert_outbox(
    conn: &mut Conn,
    event: &OutboxEvent,
    created_at: Timestamp,
    lease_until: Timestamp,
) -> QueryResult<()> {
    diesel::insert_into(outbox::table)
        .values(OutboxInsert::new(event, created_at, lease_until))
        .execute(conn)
        .await?;
    Ok(())
}

pub(crate) async fn write_unaudited_event(
    conn: &mut Conn,
    event: &OutboxEvent,
    now: Timestamp,
    lease_until: Timestamp,
) -> QueryResult<bool> {
    match insert_outbox(conn, event, now, lease_until).await {
        Ok(()) => Ok(true),
        Err(Error::DatabaseError(DatabaseErrorKind::UniqueViolation, _)) => Ok(false),
        Err(error) => Err(error),
    }
}

pub(crate) async fn reclaim(conn: &mut Conn, now: Timestamp) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let recorded = consumed_events::table
            .filter(consumed_events::event_id.eq(outbox::id))
            .select(consumed_events::event_id);
        diesel::update(outbox::table.filter(not(diesel::dsl::exists(recorded))))
            .set((outbox::published_at.eq(None::<Timestamp>), outbox::lease_until.eq(now)))
            .execute(conn)
            .await?;
        diesel::update(deliveries::table.filter(deliveries::state.eq(DeliveryState::Sending)))
            .set(deliveries::next_at.eq(Some(now)))
            .execute(conn)
            .await?;
        Ok(())
    })
    .await
}

pub(crate) async fn release_outbox(
    conn: &mut Conn,
    ids: &[EventId],
    lease_until: Timestamp,
) -> QueryResult<()> {
    diesel::update(outbox::table.filter(outbox::id.eq_any(ids)))
        .set(outbox::lease_until.eq(lease_until))
        .execute(conn)
        .await
        .map(drop)
}

const REPUBLISH_MAX: i64 = 1_000;

/// Requeues published events that no consumer recorded: first after `min_delay`, then each time their age
/// doubles.
pub(crate) async fn republish_unrecorded(
    conn: &mut Conn,
    min_delay: Duration,
    now: Timestamp,
) -> QueryResult<usize> {
    let recorded = consumed_events::table
        .filter(consumed_events::event_id.eq(outbox::id))
        .select(consumed_events::event_id);
    let is_ahead = outbox::published_at.gt(now.plus(CLOCK_SKEW_MAX));
    let candidates: Vec<(EventId, Timestamp, Option<Timestamp>)> = outbox::table
        .filter(outbox::published_at.lt(now.minus(min_delay)).or(is_ahead))
        .filter(not(diesel::dsl::exists(recorded)))
        .order(outbox::published_at)
        .limit(REPUBLISH_MAX)
        .select((outbox::id, outbox::created_at, outbox::published_at))
        .load(conn)
        .await?;

    let due: Vec<EventId> = candidates
        .into_iter()
        .filter(|(_, created_at, published_at)| {
            let published_at: Option<Timestamp> = *published_at;
            published_at.is_some_and(|at| {
                at.is_ahead_of(now) || now.since(at) >= at.since(*created_at).max(min_delay)
            })
        })
        .map(|(id, ..)| id)
        .collect();
    if due.is_empty() {
        return Ok(0);
    }

    diesel::update(outbox::table.filter(outbox::id.eq_any(due)))
        .set((outbox::published_at.eq(None::<Timestamp>), outbox::lease_until.eq(now)))
        .execute(conn)
        .await
}

/// Creation time of the oldest unrecorded event, if that is before `before`.
pub(crate) async fn oldest_unrecorded(conn: &mut Conn, before: Timestamp) -> QueryResult<Option<Timestamp>> {
    let recorded = consumed_events::table
        .filter(consumed_events::event_id.eq(outbox::id))
        .select(consumed_events::event_id);
    outbox::table
        .filter(outbox::created_at.lt(before))
        .filter(not(diesel::dsl::exists(recorded)))
        .select(diesel::dsl::min(outbox::created_at))
        .first(conn)
        .await
}

/// Events that can't be recorded end up the oldest, so a few at a time are enough.
const UNREADABLE_BATCH: i64 = 20;

/// Deletes unrecorded events whose payload has no event ID. No consumer can ever record them, so they would look like
/// an outage forever.
pub(crate) async fn discard_unreadable(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let recorded = consumed_events::table
        .filter(consumed_events::event_id.eq(outbox::id))
        .select(consumed_events::event_id);
    let oldest: Vec<OutboxEvent> = outbox::table
        .filter(outbox::created_at.lt(before))
        .filter(not(diesel::dsl::exists(recorded)))
        .order(outbox::created_at)
        .limit(UNREADABLE_BATCH)
        .select(OutboxEvent::as_select())
        .load(conn)
        .await?;

    let unreadable = oldest.iter().filter(|event| read_event_id(&event.payload).is_err());
    let ids: Vec<EventId> = unreadable.map(|event| event.id).collect();
    diesel::delete(outbox::table.filter(outbox::id.eq_any(ids))).execute(conn).await
}

/// Deletes a batch of published events that were recorded.
pub(crate) async fn purge_recorded(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let recorded = consumed_events::table
        .filter(consumed_events::event_id.eq(outbox::id))
        .select(consumed_events::event_id);
    let is_done = outbox::published_at.lt(before).and(diesel::dsl::exists(recorded));
    purge_batch!(conn, outbox::id as EventId, is_done)
}

/// Deletes a batch of `consumed_events` rows whose events can no longer be redelivered.
pub(crate) async fn purge_consumed(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let pending = outbox::table.filter(outbox::id.eq(consumed_events::event_id)).select(outbox::id);
    let is_expired = consumed_events::received_at.lt(before).and(not(diesel::dsl::exists(pending)));
    purge_batch!(conn, consumed_events::event_id as EventId, is_expired)
}

pub(crate) async fn event_name(conn: &mut Conn, id: EventId) -> QueryResult<Option<String>> {
    outbox::table.filter(outbox::id.eq(id)).select(outbox::name).first(conn).await.optional()
}

pub(crate) async fn dead_letter(conn: &mut Conn, id: DeadLetterId) -> QueryResult<Option<DeadLetter>> {
    dead_letters::table
        .filter(dead_letters::id.eq(id))
        .select(DeadLetter::as_select())
        .first(conn)
        .await
        .optional()
}

pub(crate) async fn replay_dead_letter(
    conn: &mut Conn,
    message: &DeadLetter,
    event: &OutboxEvent,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let replayed = requeue(conn, message, event, entry.at).await?;
        if replayed {
            audit::write_audit(conn, entry).await?;
        }
        Ok(replayed)
    })
    .await
}

pub(crate) async fn dismiss_dead_letter(
    conn: &mut Conn,
    id: DeadLetterId,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let dismissed = delete_dead_letter(conn, id).await?;
        if dismissed {
            audit::write_audit(conn, entry).await?;
        }
        Ok(dismissed)
    })
    .await
}

pub(crate) async fn write_event(
    conn: &mut Conn,
    event: &OutboxEvent,
    entry: &AuditEntry,
    lease_until: Timestamp,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        insert_outbox(conn, event, entry.at, lease_until).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}

pub(crate) async fn write_event_once(
    conn: &mut Conn,
    event: &OutboxEvent,
    entry: &AuditEntry,
    lease_until: Timestamp,
) -> QueryResult<bool> {
    match write_event(conn, event, entry, lease_until).await {
        Ok(()) => Ok(true),
        Err(Error::DatabaseError(DatabaseErrorKind::UniqueViolation, _)) => Ok(false),
        Err(error) => Err(error),
    }
}

/// Leases unpublished events whose lease has expired. A lease ending later than a new one would counts as expired.
pub(crate) async fn lease_outbox(
    conn: &mut Conn,
    now: Timestamp,
    lease_until: Timestamp,
    limit: i64,
) -> QueryResult<Vec<OutboxEvent>> {
    let latest = lease_until.plus(CLOCK_SKEW_MAX);
    let due = outbox::table
        .filter(outbox::published_at.is_null())
        .filter(outbox::lease_until.le(now).or(outbox::lease_until.gt(latest)));
    if !diesel::select(diesel::dsl::exists(due)).get_result::<bool>(conn).await? {
        return Ok(Vec::new());
    }

    in_transaction!(conn, async |conn| {
        let due = due.order(outbox::lease_until).limit(limit).select(OutboxEvent::as_select());
        let events: Vec<OutboxEvent> = skip_locked!(due).load(conn).await?;

        let ids: Vec<EventId> = events.iter().map(|event| event.id).collect();
        let lease = diesel::update(outbox::table.filter(outbox::id.eq_any(ids)))
            .set(outbox::lease_until.eq(lease_until));
        Prepared(lease).execute(conn).await?;
        Ok(events)
    })
    .await
}
