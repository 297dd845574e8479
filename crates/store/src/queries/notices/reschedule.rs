//! Makes deferred notices due when the delay no longer applies: the clock was corrected, the settings
//! changed, or the push device was removed. The next claim reevaluates them.

use std::time::Duration;

use deskbell_domain::delivery::{Delivery, MAIL};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::company::settings;
use super::deliveries::UNSETTLED;
use super::dispatch_rows::HELD_BACK;
use super::due::lock_deliveries;
use super::transitions::write_deliveries;
use super::{Conn, people};
use crate::schema::{attempts, deliveries, push_devices, recipients};

/// Maximum notices per transaction.
const LOOK_MAX: i64 = 1_000;
/// The longest possible grace period: an email waits for its text, and an undelivered-reply notice waits for
/// a user to call.
const GRACE_MAX: Duration = Duration::from_secs((15 + 5) * 60);

pub(crate) async fn reschedule(conn: &mut Conn, now: Timestamp) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let ahead = now.plus(CLOCK_SKEW_MAX);
        let texted: Vec<DeliveryId> = attempts::table
            .filter(attempts::started_at.gt(ahead))
            .limit(LOOK_MAX)
            .select(attempts::delivery_id)
            .load(conn)
            .await?;
        // A concurrent planner may have missed the change.
        let changed_at =
            settings::changed_at(conn).await?.filter(|at| !at.is_ahead_of(now)).unwrap_or_default();
        let is_outdated = deliveries::updated_at.lt(changed_at.plus(CLOCK_SKEW_MAX));
        let waits_for_company = deliveries::reason.is_null().or(deliveries::reason.eq_any(HELD_BACK));
        let for_desks = [NoticeKind::CustomerUnreached, NoticeKind::HandedOver, NoticeKind::FollowUp]
            .map(NoticeKind::as_str);
        let has_grace = deliveries::provider.eq(MAIL).or(deliveries::kind.eq_any(for_desks));
        let is_in_grace = has_grace.and(deliveries::due_at.le(now.plus(GRACE_MAX)));
        let is_to_be_decided_anew = deliveries::state
            .eq("ready")
            .and(waits_for_company)
            .and(is_outdated)
            .and(diesel::dsl::not(is_in_grace));
        let devices = push_devices::table.on(push_devices::user_id.nullable().eq(recipients::user_id));
        let with_app = recipients::table.inner_join(devices).select(recipients::id.nullable());
        let is_behind_alert = deliveries::text_after_s.gt(0).and(deliveries::reason.is_null());
        let waits_in_vain = is_behind_alert.and(deliveries::recipient_id.ne_all(with_app));
        let put_off: Vec<DeliveryId> = deliveries::table
            .filter(deliveries::state.eq_any(UNSETTLED))
            .filter(deliveries::next_at.gt(ahead))
            .filter(deliveries::updated_at.gt(ahead).or(is_to_be_decided_anew).or(waits_in_vain))
            .limit(LOOK_MAX)
            .select(deliveries::id)
            .load(conn)
            .await?;
        let ids: Vec<DeliveryId> = texted.iter().chain(&put_off).copied().collect();
        if ids.is_empty() {
            return Ok(0);
        }
        let locked = lock_deliveries(conn, ids.clone()).await?;
        if !texted.is_empty() || locked.iter().any(|delivery| delivery.created_at.is_ahead_of(now)) {
            date_anew(conn, ids, ahead, now).await?;
        }
        let people = people::recipients::list(conn).await?;
        let due: Vec<Delivery> = locked
            .into_iter()
            .filter(|delivery| put_off.contains(&delivery.id))
            .filter(|delivery| delivery.next_at.is_some_and(|at| at.is_ahead_of(now)))
            .map(|mut put_off| {
                if !people.iter().any(|person| Some(person.id) == put_off.recipient_id && person.has_device) {
                    put_off.stop_waiting_for_push(now);
                }
                // The push is due now, and its fallback text keeps its delay.
                let behind = if put_off.reason.is_none() { put_off.text_after() } else { Duration::ZERO };
                let due_at = put_off.due_at.min(now.plus(behind));
                Delivery { due_at, next_at: Some(due_at.max(now)), updated_at: now, ..put_off }
            })
            .collect();
        write_deliveries(conn, &due.iter().collect::<Vec<_>>()).await?;
        Ok(due.len())
    })
    .await
}

/// Moves future timestamps to a moment ago.
async fn date_anew(
    conn: &mut Conn,
    ids: Vec<DeliveryId>,
    ahead: Timestamp,
    now: Timestamp,
) -> QueryResult<()> {
    let a_moment_ago = now.minus(CLOCK_SKEW_MAX);
    let planned = deliveries::table.filter(deliveries::id.eq_any(ids.clone()));
    diesel::update(planned.filter(deliveries::created_at.gt(ahead)))
        .set(deliveries::created_at.eq(a_moment_ago))
        .execute(conn)
        .await?;
    let texted = attempts::table.filter(attempts::delivery_id.eq_any(ids));
    diesel::update(texted.filter(attempts::started_at.gt(ahead)))
        .set(attempts::started_at.eq(a_moment_ago))
        .execute(conn)
        .await
        .map(drop)
}
