use super::deliveries::is_unsettled;
use std::time::Duration;

use deskbell_domain::delivery::{Delivery, DeliveryReason, DeliveryState, EMAIL, cancel_obsolete};
use deskbell_domain::offline_replies::EmailAudience;
use deskbell_domain::{DeliveryId, EventId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;

use super::team::recipients;
use super::transitions::write_deliveries;
use super::{Conn, budgets, health};
use crate::decision_log;
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries, sender_budgets};
use crate::sql::{Bool, unindexed};

/// Email stays enabled this long after an email-capable notifier's last heartbeat, to cover a restart.
const ANNOUNCEMENT_TTL: Duration = Duration::from_secs(120);
/// How many of a recipient's deliveries are searched for their latest email.
const LOOK_BACK_MAX: i64 = 1_000;

pub(crate) async fn announce_email(
    conn: &mut Conn,
    audience: Option<EmailAudience>,
    now: Timestamp,
) -> QueryResult<bool> {
    let is_current = |(service, at): &(String, Timestamp)| {
        service == EMAIL && !at.is_ahead_of(now) && now.since(*at) < ANNOUNCEMENT_TTL
    };
    if audience.is_some() {
        health::write_heartbeat(conn, EMAIL, now).await?;
        budgets::budget(conn, EMAIL).await?;
    } else if health::heartbeats(conn).await?.iter().any(is_current) {
        return Ok(true);
    }

    let kind = sender_budgets::kind.eq(audience);
    let is_known = diesel::update(sender_budgets::table.find(EMAIL)).set(kind).execute(conn).await? > 0;
    if is_known && audience.is_none() {
        abandon_pending(conn, now).await?;
    }

    Ok(audience.is_some())
}

async fn abandon_pending(conn: &mut Conn, now: Timestamp) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let waiting = deliveries::table
            .filter(is_unsettled())
            .filter(deliveries::provider.eq(EMAIL))
            .order(deliveries::id)
            .select(delivery_columns());
        let mut waiting: Vec<Delivery> = locked!(waiting).load(conn).await?;

        for email in &mut waiting {
            let mut end = cancel_obsolete(&email.progress(), DeliveryReason::MailOff);
            if email.state != DeliveryState::Ready {
                end.state = DeliveryState::Unknown;
            }
            email.apply(&end, now);
            decision_log::delivery(email);
            tracing::warn!(
                delivery.id = %email.id,
                "giving up on email: no sms-notifier is running with MAIL_URL set"
            );
        }

        write_deliveries(conn, &waiting.iter().collect::<Vec<_>>()).await
    })
    .await
}

pub(crate) async fn retry_rejected_emails(conn: &mut Conn, now: Timestamp) -> QueryResult<()> {
    let rejected = deliveries::table
        .filter(is_unsettled())
        .filter(deliveries::state.eq(DeliveryState::Ready).and(deliveries::provider.eq(EMAIL)))
        .filter(deliveries::reason.eq(DeliveryReason::Configuration));
    diesel::update(rejected).set(deliveries::next_at.eq(now)).execute(conn).await.map(drop)
}

pub(crate) async fn oldest_overdue_email(
    conn: &mut Conn,
    due_before: Timestamp,
) -> QueryResult<Option<(Delivery, Option<String>)>> {
    let last_attempt = attempts::delivery_id.eq(deliveries::id).and(attempts::ended_at.is_not_null());
    deliveries::table
        .left_join(attempts::table.on(last_attempt))
        .filter(is_unsettled().and(deliveries::provider.eq(EMAIL)))
        .filter(deliveries::due_at.le(due_before))
        .order((deliveries::recipient_id.is_null(), deliveries::due_at, attempts::number.desc()))
        .select((delivery_columns(), attempts::status.nullable()))
        .first(conn)
        .await
        .optional()
}

/// Returns the due emails whose matching text was delivered, alone or in a bundle.
pub(crate) async fn already_texted(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<DeliveryId>> {
    let events: Vec<EventId> =
        due.iter().filter(|email| email.is_email()).map(|email| email.event_id).collect();
    if events.is_empty() {
        return Ok(Vec::new());
    }

    let texts =
        deliveries::table.filter(deliveries::event_id.eq_any(events)).filter(deliveries::provider.ne(EMAIL));
    let mut texts: Vec<Delivery> = texts.select(delivery_columns()).load(conn).await?;

    let sent_id = |text: &Delivery| text.bundled_with.unwrap_or(text.id);
    let sent_ids: Vec<DeliveryId> = texts.iter().map(sent_id).collect();
    let arrived = deliveries::table
        .filter(deliveries::id.eq_any(sent_ids))
        .filter(unindexed(deliveries::state.eq(DeliveryState::Delivered)));
    let arrived: Vec<DeliveryId> = arrived.select(deliveries::id).load(conn).await?;
    texts.retain(|text| arrived.contains(&sent_id(text)));

    let was_texted = |email: &&Delivery| {
        texts.iter().any(|text| (text.event_id, text.recipient_id) == (email.event_id, email.recipient_id))
    };
    Ok(due.iter().filter(was_texted).map(|email| email.id).collect())
}

pub(crate) async fn customer_email_rejection(
    conn: &mut Conn,
    since: Timestamp,
) -> QueryResult<Option<String>> {
    // A bad address says nothing about the server, so the index leaves it out. It's used only if this repeats its condition.
    let has_verdict =
        sql::<Bool>("provider = 'mail' AND recipient_id IS NULL AND (state = 'sent' OR reason = 'refused')");
    let latest: Option<(DeliveryId, DeliveryState)> = deliveries::table
        .filter(has_verdict.and(deliveries::updated_at.gt(since)))
        .order(deliveries::updated_at.desc())
        .select((deliveries::id, deliveries::state))
        .first(conn)
        .await
        .optional()?;
    let Some((rejected, _)) = latest.filter(|(_, state)| *state != DeliveryState::Sent) else {
        return Ok(None);
    };

    let last_attempt =
        attempts::table.filter(attempts::delivery_id.eq(rejected)).order(attempts::number.desc());
    let response: Option<Option<String>> =
        last_attempt.select(attempts::status).first(conn).await.optional()?;
    Ok(response.flatten())
}

pub(crate) async fn recipients_with_failing_email(conn: &mut Conn) -> QueryResult<Vec<String>> {
    let mut failing = Vec::new();
    for person in recipients::recipients(conn).await? {
        let Some(address) = person.notification_email() else { continue };

        let recent: Vec<DeliveryId> = deliveries::table
            .filter(deliveries::recipient_id.eq(person.id))
            .order(deliveries::id.desc())
            .limit(LOOK_BACK_MAX)
            .select(deliveries::id)
            .load(conn)
            .await?;
        let latest: Option<DeliveryState> = deliveries::table
            .filter(deliveries::id.eq_any(recent))
            .filter(deliveries::phone.eq(address))
            .filter(deliveries::attempts.gt(0).and(deliveries::state.ne_all(DeliveryState::UNSETTLED)))
            .order(deliveries::id.desc())
            .select(deliveries::state)
            .first(conn)
            .await
            .optional()?;

        if latest.is_some_and(|state| state != DeliveryState::Sent) {
            failing.push(person.name);
        }
    }
    Ok(failing)
}
