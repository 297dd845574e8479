//! Makes deferred notices due when the delay no longer applies: the clock was corrected, the settings
//! changed, or the push device was removed. The next dispatch reevaluates them.

use super::deliveries::is_unsettled;
use std::time::Duration;

use deskbell_domain::delivery::{Delivery, DeliveryState, EMAIL};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::offline_replies::ADMIN_GRACE_PERIOD;
use deskbell_domain::team::recipient::EMAIL_AFTER;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::settings;
use super::dispatch_context::DEFERRED_REASONS;
use super::lock_due::lock_deliveries;
use super::transitions::write_deliveries;
use super::{Conn, team};
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries, push_devices, recipients};

/// Maximum notices per transaction.
const BATCH_SIZE: i64 = 1_000;
/// The longest possible grace period: an email waits for its text, and an undelivered-reply notice waits for
/// a user to call.
const STAFF_GRACE_MAX: Duration = ADMIN_GRACE_PERIOD.saturating_add(EMAIL_AFTER);

pub(crate) async fn reschedule(conn: &mut Conn, now: Timestamp) -> QueryResult<usize> {
    // Three things make a schedule wrong. First, the clock moved back, and left stored times in the future.
    let future_cutoff = now.plus(CLOCK_SKEW_MAX);
    let with_future_attempts: Vec<DeliveryId> = attempts::table
        .filter(attempts::started_at.gt(future_cutoff))
        .limit(BATCH_SIZE)
        .select(attempts::delivery_id)
        .load(conn)
        .await?;

    // Second, the settings changed. A delivery that was planned just afterward may still have read the old ones.
    let changed_at = settings::changed_at(conn).await?.filter(|at| !at.is_ahead_of(now)).unwrap_or_default();
    let is_outdated = deliveries::updated_at.lt(changed_at.plus(CLOCK_SKEW_MAX));
    let depends_on_settings = deliveries::reason.is_null().or(deliveries::reason.eq_any(DEFERRED_REASONS));
    let grace_kinds = [NoticeKind::ReplyUndelivered, NoticeKind::Assigned, NoticeKind::FollowUp];
    let has_grace = deliveries::provider.eq(EMAIL).or(deliveries::kind.eq_any(grace_kinds));
    let is_in_grace = has_grace.and(deliveries::due_at.le(now.plus(STAFF_GRACE_MAX)));
    let needs_replanning = deliveries::state
        .eq(DeliveryState::Ready)
        .and(depends_on_settings)
        .and(is_outdated)
        .and(diesel::dsl::not(is_in_grace));

    // Third, a text is waiting for a push to a device that has been removed.
    let devices = push_devices::table.on(push_devices::user_id.nullable().eq(recipients::user_id));
    let with_device = recipients::table.inner_join(devices).select(recipients::id.nullable());
    let is_push_fallback = deliveries::text_after_s.gt(0).and(deliveries::reason.is_null());
    let is_orphaned_fallback = is_push_fallback.and(deliveries::recipient_id.ne_all(with_device));

    let deferred: Vec<DeliveryId> = deliveries::table
        .filter(is_unsettled())
        .filter(deliveries::next_at.gt(future_cutoff))
        .filter(deliveries::updated_at.gt(future_cutoff).or(needs_replanning).or(is_orphaned_fallback))
        .order(deliveries::due_at)
        .limit(BATCH_SIZE)
        .select(deliveries::id)
        .load(conn)
        .await?;

    let ids: Vec<DeliveryId> = with_future_attempts.iter().chain(&deferred).copied().collect();
    if ids.is_empty() {
        return Ok(0);
    }

    in_transaction!(conn, async |conn| {
        let locked = lock_deliveries(conn, ids.clone()).await?;
        let has_future_timestamps = !with_future_attempts.is_empty()
            || locked.iter().any(|delivery| delivery.created_at.is_ahead_of(now));
        if has_future_timestamps {
            clamp_future_timestamps(conn, ids, future_cutoff, now).await?;
        }

        let people = team::recipients::recipients(conn).await?;
        let due: Vec<Delivery> = locked
            .into_iter()
            .filter(|delivery| deferred.contains(&delivery.id))
            .filter(|delivery| delivery.next_at.is_some_and(|at| at.is_ahead_of(now)))
            .map(|mut delivery| {
                let has_device =
                    people.iter().any(|person| Some(person.id) == delivery.recipient_id && person.has_device);
                if !has_device {
                    delivery.stop_waiting_for_push(now);
                }

                // The push is due now, and its fallback text keeps its delay.
                let delay = if delivery.reason.is_none() { delivery.text_after() } else { Duration::ZERO };
                let due_at = delivery.due_at.min(now.plus(delay));
                Delivery { due_at, next_at: Some(due_at.max(now)), updated_at: now, ..delivery }
            })
            .collect();

        write_deliveries(conn, &due.iter().collect::<Vec<_>>()).await?;
        Ok(due.len())
    })
    .await
}

/// Moves future timestamps to a moment ago.
async fn clamp_future_timestamps(
    conn: &mut Conn,
    ids: Vec<DeliveryId>,
    future_cutoff: Timestamp,
    now: Timestamp,
) -> QueryResult<()> {
    let a_moment_ago = now.minus(CLOCK_SKEW_MAX);
    let planned = deliveries::table.filter(deliveries::id.eq_any(ids.clone()));
    diesel::update(planned.filter(deliveries::created_at.gt(future_cutoff)))
        .set(deliveries::created_at.eq(a_moment_ago))
        .execute(conn)
        .await?;

    let own_attempts = attempts::table.filter(attempts::delivery_id.eq_any(ids));
    diesel::update(own_attempts.filter(attempts::started_at.gt(future_cutoff)))
        .set(attempts::started_at.eq(a_moment_ago))
        .execute(conn)
        .await
        .map(drop)
}
