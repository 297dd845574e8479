//! Leases deliveries with an unclear status for a lookup at the provider.

use std::collections::HashMap;

use deskbell_domain::delivery::{Delivery, DeliveryPolicy, DeliveryState, next_poll_at};
use deskbell_domain::{DeliveryId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::lock_due::lock_deliveries;
use super::transitions::write_deliveries;
use crate::model::delivery::Attempt;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries, recipients};

pub(crate) async fn lease_ambiguous(
    conn: &mut Conn,
    providers: &[&str],
    now: Timestamp,
    lease_until: Timestamp,
    limit: i64,
) -> QueryResult<Vec<(Delivery, Attempt)>> {
    lease_due(conn, &[DeliveryState::Ambiguous], providers, now, &|_| Some(lease_until), limit).await
}

pub(crate) async fn lease_unconfirmed(
    conn: &mut Conn,
    providers: &[&str],
    now: Timestamp,
    policy: &DeliveryPolicy,
    limit: i64,
) -> QueryResult<Vec<Attempt>> {
    let states = [DeliveryState::Accepted, DeliveryState::Sent];
    let next_check_at = |started_at| next_poll_at(started_at, policy, now);
    let leased = lease_due(conn, &states, providers, now, &next_check_at, limit).await?;

    // Carriers without delivery receipts leave a text at `sent`. Assume it arrived if it has not failed by now.
    let arrived = leased.iter().map(|(delivery, _)| delivery);
    let arrived = arrived.filter(|delivery| {
        delivery.is_text() && delivery.next_at.is_none() && delivery.state == DeliveryState::Sent
    });
    let people: Vec<RecipientId> = arrived.filter_map(|delivery| delivery.recipient_id).collect();
    if !people.is_empty() {
        let failing = recipients::table.filter(recipients::id.eq_any(people)).filter(recipients::texts_fail);
        diesel::update(failing).set(recipients::texts_fail.eq(false)).execute(conn).await?;
    }

    Ok(leased.into_iter().map(|(_, attempt)| attempt).collect())
}

/// Leases due deliveries in `states`, each with its latest attempt, until
/// `next_check_at(attempt.started_at)`.
async fn lease_due(
    conn: &mut Conn,
    states: &[DeliveryState],
    providers: &[&str],
    now: Timestamp,
    next_check_at: &(dyn Fn(Timestamp) -> Option<Timestamp> + Send + Sync),
    limit: i64,
) -> QueryResult<Vec<(Delivery, Attempt)>> {
    let due: Vec<DeliveryId> = deliveries::table
        .filter(deliveries::state.eq_any(states.iter().copied()))
        .filter(deliveries::next_at.le(now))
        .filter(deliveries::provider.eq_any(providers))
        .order(deliveries::next_at)
        .limit(limit)
        .select(deliveries::id)
        .load(conn)
        .await?;
    if due.is_empty() {
        return Ok(Vec::new());
    }

    in_transaction!(conn, async |conn| {
        let locked = lock_deliveries(conn, due).await?;
        let is_due = |delivery: &Delivery| {
            states.contains(&delivery.state) && delivery.next_at.is_some_and(|next_at| next_at <= now)
        };
        let due: Vec<Delivery> = locked.into_iter().filter(is_due).collect();

        let ids: Vec<DeliveryId> = due.iter().map(|delivery| delivery.id).collect();
        let latest: Vec<Attempt> = attempts::table
            .inner_join(deliveries::table)
            .filter(deliveries::id.eq_any(ids))
            .filter(attempts::number.eq(deliveries::attempts))
            .select(Attempt::as_select())
            .load(conn)
            .await?;
        let mut by_delivery: HashMap<_, _> =
            latest.into_iter().map(|attempt| (attempt.delivery_id, attempt)).collect();

        let leased: Vec<(Delivery, Attempt)> = due
            .into_iter()
            .filter_map(|delivery| {
                let attempt = by_delivery.remove(&delivery.id)?;
                Some((Delivery { next_at: next_check_at(attempt.started_at), ..delivery }, attempt))
            })
            .collect();

        let updated: Vec<&Delivery> = leased.iter().map(|(delivery, _)| delivery).collect();
        write_deliveries(conn, &updated).await?;
        Ok(leased)
    })
    .await
}
