use std::time::Duration;

use deskbell_domain::delivery::{Delivery, DeliveryReason, DeliveryState, MAIL, no_longer_due};
use deskbell_domain::reaching::MailAudience;
use deskbell_domain::{DeliveryId, EventId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::deliveries::UNSETTLED;
use super::people::recipients;
use super::transitions::write_deliveries;
use super::{Conn, budgets, health};
use crate::model::delivery::delivery_columns;
use crate::schema::{attempts, deliveries, sender_budgets};

/// Email stays enabled this long after an email-capable notifier's last heartbeat, to cover a restart.
const ANNOUNCEMENT_HOLDS: Duration = Duration::from_secs(120);

pub(crate) async fn announce(
    conn: &mut Conn,
    audience: Option<MailAudience>,
    now: Timestamp,
) -> QueryResult<bool> {
    let holds = |(service, at): &(String, Timestamp)| {
        service == MAIL && !at.is_ahead_of(now) && now.since(*at) < ANNOUNCEMENT_HOLDS
    };
    if audience.is_some() {
        health::beat(conn, MAIL, now).await?;
        budgets::lock(conn, MAIL).await?;
    } else if health::list(conn).await?.iter().any(holds) {
        return Ok(true);
    }
    let kind = sender_budgets::kind.eq(audience.map(MailAudience::as_str));
    let is_known = diesel::update(sender_budgets::table.find(MAIL)).set(kind).execute(conn).await? > 0;
    if is_known && audience.is_none() {
        give_up(conn, now).await?;
    }
    Ok(audience.is_some())
}

async fn give_up(conn: &mut Conn, now: Timestamp) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let waiting = deliveries::table
            .filter(deliveries::state.eq_any(UNSETTLED))
            .filter(deliveries::provider.eq(MAIL))
            .order(deliveries::id)
            .select(delivery_columns());
        let mut waiting: Vec<Delivery> = locked!(waiting).load(conn).await?;
        for mail in &mut waiting {
            let mut end = no_longer_due(&mail.progress(), DeliveryReason::MailOff);
            if mail.state != DeliveryState::Ready {
                end.state = DeliveryState::Unknown;
            }
            mail.apply(&end, now);
            tracing::warn!(
                delivery.id = %mail.id,
                "giving up on email: no sms-notifier is running with MAIL_URL set"
            );
        }
        write_deliveries(conn, &waiting.iter().collect::<Vec<_>>()).await
    })
    .await
}

pub(crate) async fn retry_refused(conn: &mut Conn, now: Timestamp) -> QueryResult<()> {
    let refused = deliveries::table
        .filter(deliveries::state.eq("ready").and(deliveries::provider.eq(MAIL)))
        .filter(deliveries::reason.eq(DeliveryReason::Configuration.as_str()));
    diesel::update(refused).set(deliveries::next_at.eq(now)).execute(conn).await.map(drop)
}

pub(crate) async fn late(
    conn: &mut Conn,
    due_before: Timestamp,
) -> QueryResult<Option<(Delivery, Option<String>)>> {
    let last_attempt = attempts::delivery_id.eq(deliveries::id).and(attempts::ended_at.is_not_null());
    deliveries::table
        .left_join(attempts::table.on(last_attempt))
        .filter(deliveries::state.eq_any(UNSETTLED).and(deliveries::provider.eq(MAIL)))
        .filter(deliveries::due_at.le(due_before))
        .order((deliveries::recipient_id.is_null(), deliveries::due_at, attempts::number.desc()))
        .select((delivery_columns(), attempts::status.nullable()))
        .first(conn)
        .await
        .optional()
}

/// Returns the due emails whose matching text was delivered, alone or in a bundle.
pub(crate) async fn told_by_text(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<DeliveryId>> {
    let events: Vec<EventId> = due.iter().filter(|mail| mail.is_mail()).map(|mail| mail.event_id).collect();
    if events.is_empty() {
        return Ok(Vec::new());
    }
    let texts =
        deliveries::table.filter(deliveries::event_id.eq_any(events)).filter(deliveries::provider.ne(MAIL));
    let mut texts: Vec<Delivery> = texts.select(delivery_columns()).load(conn).await?;
    let carrier = |text: &Delivery| text.told_with.unwrap_or(text.id);
    let carriers: Vec<DeliveryId> = texts.iter().map(carrier).collect();
    let arrived =
        deliveries::table.filter(deliveries::id.eq_any(carriers)).filter(deliveries::state.eq("delivered"));
    let arrived: Vec<DeliveryId> = arrived.select(deliveries::id).load(conn).await?;
    texts.retain(|text| arrived.contains(&carrier(text)));
    let is_told = |mail: &&Delivery| {
        texts.iter().any(|text| (text.event_id, text.recipient_id) == (mail.event_id, mail.recipient_id))
    };
    Ok(due.iter().filter(is_told).map(|mail| mail.id).collect())
}

pub(crate) async fn failing_recipients(conn: &mut Conn) -> QueryResult<Vec<String>> {
    let mut failing = Vec::new();
    for person in recipients::list(conn).await? {
        let Some(address) = person.mailed_at() else { continue };
        let latest: Option<String> = deliveries::table
            .filter(deliveries::recipient_id.eq(person.id))
            .filter(deliveries::phone.eq(address))
            .filter(deliveries::attempts.gt(0).and(deliveries::state.ne_all(UNSETTLED)))
            .order(deliveries::id.desc())
            .select(deliveries::state)
            .first(conn)
            .await
            .optional()?;
        if latest.is_some_and(|state| state != DeliveryState::Sent.as_str()) {
            failing.push(person.name);
        }
    }
    Ok(failing)
}
