use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::delivery::{
    AttemptOutcome, CALL, DRY_RUN, Delivery, DeliveryReason, DeliveryState, EMAIL, NON_SMS_PROVIDERS, PUSH,
    priorities,
};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, EventId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::{max, min, sql};
use diesel::expression::SqlLiteral;
use diesel::prelude::*;

use super::business::settings;
use super::team::recipients;
use super::{Conn, audit, budgets, search};
use crate::model::delivery::{
    Attempt, DeliveryFilter, NoticeHealth, ProviderFailure, TextFailure, delivery_columns,
};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, dead_letters, deliveries, outbox};
use crate::sql::Bool;
use crate::statement_cache::Prepared;

pub(crate) async fn lost_attempts(
    conn: &mut Conn,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<AttemptId>> {
    deliveries::table
        .inner_join(attempts::table)
        .filter(deliveries::state.eq(DeliveryState::Sending))
        .filter(deliveries::next_at.le(now))
        .filter(attempts::number.eq(deliveries::attempts))
        .order(deliveries::next_at)
        .limit(limit)
        .select(attempts::id)
        .load(conn)
        .await
}

pub(crate) async fn next_due_at(conn: &mut Conn, urgent_only: bool) -> QueryResult<Option<Timestamp>> {
    let ready =
        deliveries::table.filter(deliveries::state.eq(DeliveryState::Ready)).select(min(deliveries::next_at));
    if !urgent_only {
        return ready.get_result(conn).await;
    }

    // The index by priority skips the ordinary notices, which a flood leaves many of.
    let is_urgent = is_unsettled().and(deliveries::priority.eq_any(priorities(urgent_only)));
    Prepared(ready.filter(is_urgent)).get_result(conn).await
}

pub(crate) async fn attempt(conn: &mut Conn, id: AttemptId) -> QueryResult<Option<(Attempt, Delivery)>> {
    attempts::table
        .inner_join(deliveries::table)
        .filter(attempts::id.eq(id))
        .select((Attempt::as_select(), delivery_columns()))
        .first(conn)
        .await
        .optional()
}

/// Ordered by delivery, then by attempt number.
pub(crate) async fn delivery_attempts(conn: &mut Conn, batch: &[Delivery]) -> QueryResult<Vec<Attempt>> {
    attempts::table
        .filter(attempts::delivery_id.eq_any(batch.iter().map(|delivery| delivery.id).collect::<Vec<_>>()))
        .order((attempts::delivery_id, attempts::number))
        .select(Attempt::as_select())
        .load(conn)
        .await
}

/// Literal SQL, because a partial index is used only by queries that repeat its condition.
pub(super) fn is_unsettled() -> SqlLiteral<Bool> {
    sql("deliveries.state IN ('ready', 'sending', 'ambiguous')")
}

/// `created_at` has no index, so a search from a given time also starts at an ID. That ID can be older, because a
/// bundle takes on a later notice when its own chat is deleted.
const ID_DRIFT_MAX: Duration = Duration::from_hours(7 * 24);

/// Newest first; ids sort by time.
pub(crate) async fn deliveries(
    conn: &mut Conn,
    filter: &DeliveryFilter,
    limit: i64,
) -> QueryResult<Vec<Delivery>> {
    let mut query = deliveries::table.select(delivery_columns()).into_boxed();
    if let Some(conversation) = filter.conversation_id {
        query = query.filter(deliveries::conversation_id.eq(conversation));
    }
    if let Some(recipient) = filter.recipient_id {
        query = query.filter(deliveries::recipient_id.eq(recipient));
    }
    if let Some(kind) = filter.kind {
        query = query.filter(deliveries::kind.eq(kind));
    }
    if !filter.states.is_empty() {
        query = query.filter(deliveries::state.eq_any(filter.states.clone()));
    }
    if let Some(text) = &filter.text {
        query = query.filter(search::delivery_condition(text));
    }
    if let Some(from) = filter.from {
        let first_id = DeliveryId::lowest_at(from.minus(ID_DRIFT_MAX));
        query = query.filter(deliveries::created_at.ge(from).and(deliveries::id.ge(first_id)));
    }
    if let Some(until) = filter.until {
        query = query.filter(deliveries::created_at.lt(until));
    }
    if let Some(before) = filter.before {
        query = query.filter(deliveries::id.lt(before));
    }

    query.order(deliveries::id.desc()).limit(limit).load(conn).await
}

/// Oldest first.
pub(crate) async fn conversation_deliveries(
    conn: &mut Conn,
    id: ConversationId,
    limit: i64,
) -> QueryResult<Vec<Delivery>> {
    deliveries::table
        .filter(deliveries::conversation_id.eq(id))
        .order(deliveries::id)
        .limit(limit)
        .select(delivery_columns())
        .load(conn)
        .await
}

pub(crate) async fn event_deliveries(conn: &mut Conn, id: EventId, limit: i64) -> QueryResult<Vec<Delivery>> {
    deliveries::table
        .filter(deliveries::event_id.eq(id))
        .order(deliveries::id)
        .limit(limit)
        .select(delivery_columns())
        .load(conn)
        .await
}

/// Reasons that require someone to check whether a text arrived. With any other, the text is no longer
/// needed.
const NEEDS_REVIEW: [DeliveryReason; 2] = [DeliveryReason::NeverFound, DeliveryReason::ProviderSilent];

pub(crate) async fn notice_health(conn: &mut Conn, now: Timestamp) -> QueryResult<NoticeHealth> {
    let is_text = || deliveries::provider.ne_all(NON_SMS_PROVIDERS);
    let due = || deliveries::table.filter(is_unsettled()).filter(deliveries::due_at.le(now));

    let (oldest_due_at, unsettled): (Option<Timestamp>, i64) = due()
        .filter(is_text())
        .select((min(deliveries::due_at), diesel::dsl::count_star()))
        .first(conn)
        .await?;
    let started = due()
        .filter(is_text().and(deliveries::state.ne(DeliveryState::Ready)))
        .select(min(deliveries::due_at));
    let oldest_started: Option<Timestamp> = started.first(conn).await?;

    let unsent = due().filter(is_text().and(deliveries::reason.eq(DeliveryReason::NotSent)));
    let cannot_connect = diesel::select(diesel::dsl::exists(unsent)).get_result(conn).await?;

    let oldest_email = due().filter(deliveries::provider.eq(EMAIL)).select(min(deliveries::due_at));
    let oldest_email_due_at: Option<Timestamp> = oldest_email.first(conn).await?;

    let over_cap = deliveries::table
        .filter(is_unsettled())
        .filter(
            deliveries::state.eq(DeliveryState::Ready).and(deliveries::reason.eq(DeliveryReason::DailyCap)),
        )
        .count()
        .get_result(conn)
        .await?;
    let unknown = deliveries::table
        .filter(sql::<Bool>("state = 'unknown' AND acknowledged_at IS NULL"))
        .filter(deliveries::reason.eq_any(NEEDS_REVIEW).and(deliveries::provider.ne_all([PUSH, CALL])))
        .count()
        .get_result(conn)
        .await?;

    let dead_letters =
        dead_letters::table.filter(dead_letters::replayed_at.is_null()).count().get_result(conn).await?;
    let unpublished = outbox::table.filter(outbox::published_at.is_null()).count().get_result(conn).await?;
    let circuit = budgets::open_circuit(conn, now).await?;

    let people = recipients::recipients(conn).await?;
    let is_enabled = settings::settings(conn).await?.settings.enabled;

    let is_oldest_started = oldest_started.is_some() && oldest_started == oldest_due_at;
    let is_nobody_reachable =
        is_enabled && count(&people, |person| person.is_textable() && !person.is_sms_unreachable()) == 0;
    Ok(NoticeHealth {
        oldest_email_due_at,
        is_oldest_started,
        oldest_due_at,
        cannot_connect,
        unsettled,
        over_cap,
        unknown,
        dead_letters,
        unpublished,
        circuit_until: circuit.map(|(until, _)| until),
        circuit_code: circuit.and_then(|(_, code)| code),
        failure: latest_failure(conn).await?,
        provider_failure: provider_failure(conn, now).await?,
        unreachable: count(&people, Recipient::is_sms_unreachable),
        is_nobody_reachable,
        is_dry_run: was_dry_run(conn).await?,
    })
}

async fn latest_failure(conn: &mut Conn) -> QueryResult<Option<TextFailure>> {
    let latest: Option<(AttemptId, Option<i32>, Timestamp, DeliveryState)> = attempts::table
        .inner_join(deliveries::table)
        .filter(attempts::ended_at.is_not_null())
        .filter(deliveries::provider.ne_all(NON_SMS_PROVIDERS))
        .filter(deliveries::recipient_id.is_not_null())
        // A text that the carrier hasn't ruled on doesn't show that an earlier failure is over.
        .filter(attempts::status.is_null().or(attempts::status.ne_all(["accepted", "queued", "sending"])))
        .order(attempts::started_at.desc())
        .select((attempts::id, attempts::code, attempts::started_at, deliveries::state))
        .first(conn)
        .await
        .optional()?;
    Ok(latest.and_then(|(attempt_id, code, at, state)| {
        Some(TextFailure { attempt_id, code: code?.try_into().ok()?, at, is_queued: state.is_unsettled() })
    }))
}

/// Only a later text can show that the provider works again. Failing that, someone marks this one as resolved, or a day
/// passes.
async fn provider_failure(conn: &mut Conn, now: Timestamp) -> QueryResult<Option<ProviderFailure>> {
    const UNCONFIRMED: [AttemptOutcome; 2] = [AttemptOutcome::Ambiguous, AttemptOutcome::RateLimited];
    let a_day_ago = now.minus(Duration::from_hours(24));
    let texts_after = |at: Timestamp| {
        attempts::table
            .inner_join(deliveries::table)
            .filter(attempts::started_at.gt(at).and(attempts::ended_at.is_not_null()))
            .filter(deliveries::provider.ne_all(NON_SMS_PROVIDERS))
    };

    let latest: Option<(Attempt, Option<Timestamp>)> = texts_after(a_day_ago)
        .order(attempts::started_at.desc())
        .select((Attempt::as_select(), deliveries::acknowledged_at))
        .first(conn)
        .await
        .optional()?;
    let Some((attempt, acknowledged_at)) = latest else { return Ok(None) };
    let has_failed = attempt.outcome.is_some_and(|outcome| UNCONFIRMED.contains(&outcome));
    let is_resolved = attempt.sid.is_some() || acknowledged_at.is_some();
    if !has_failed || is_resolved {
        return Ok(None);
    }

    let accepted = texts_after(a_day_ago).filter(attempts::sid.is_not_null());
    let accepted_at: Option<Timestamp> = accepted.select(max(attempts::started_at)).first(conn).await?;
    let failed = texts_after(accepted_at.unwrap_or(a_day_ago)).filter(attempts::outcome.eq_any(UNCONFIRMED));
    let since: Option<Timestamp> = failed.select(min(attempts::started_at)).first(conn).await?;

    let latest_at = attempt.started_at;
    Ok(Some(ProviderFailure { attempt_id: attempt.id, latest_at, since: since.unwrap_or(latest_at) }))
}

pub(crate) async fn has_overdue_notice(conn: &mut Conn, due_before: Timestamp) -> QueryResult<bool> {
    let overdue = deliveries::table
        .filter(is_unsettled().and(deliveries::due_at.le(due_before)))
        .filter(deliveries::recipient_id.is_not_null().and(deliveries::provider.ne_all([PUSH, CALL])))
        // This is one phone that's off or out of range.
        .filter(deliveries::reason.is_null().or(deliveries::reason.ne(DeliveryReason::CarrierBusy)));
    diesel::select(diesel::dsl::exists(overdue)).get_result(conn).await
}

/// Whether the latest text was only logged.
pub(super) async fn was_dry_run(conn: &mut Conn) -> QueryResult<bool> {
    let texts =
        deliveries::table.filter(deliveries::provider.ne_all(NON_SMS_PROVIDERS)).order(deliveries::id.desc());
    Ok(texts.select(deliveries::provider.eq(DRY_RUN)).first(conn).await.optional()?.unwrap_or(false))
}

/// Returns false unless the delivery exists and ended as unknown.
pub(crate) async fn acknowledge(conn: &mut Conn, id: DeliveryId, now: Timestamp) -> QueryResult<bool> {
    let unknown = deliveries::table.filter(deliveries::id.eq(id));
    let unknown = unknown.filter(deliveries::state.eq(DeliveryState::Unknown));
    let acknowledged = deliveries::acknowledged_at.eq(Some(now));
    Ok(diesel::update(unknown).set(acknowledged).execute(conn).await? > 0)
}

fn count(people: &[Recipient], predicate: impl Fn(&Recipient) -> bool) -> i64 {
    people.iter().filter(|person| predicate(person)).fold(0, |count, _| count + 1)
}

/// States in which the recipient is assumed to have been notified.
const NOTIFIED_STATES: [DeliveryState; 6] = [
    DeliveryState::Sending,
    DeliveryState::Ambiguous,
    DeliveryState::Accepted,
    DeliveryState::Sent,
    DeliveryState::Delivered,
    DeliveryState::Simulated,
];

pub(crate) async fn urgent_notice_recipients(
    conn: &mut Conn,
    id: ConversationId,
    since: Timestamp,
) -> QueryResult<Vec<(RecipientId, DeliveryId)>> {
    let notices: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq(id))
        .filter(deliveries::created_at.ge(since))
        .filter(deliveries::state.eq_any(NOTIFIED_STATES))
        .order(deliveries::id)
        .select(delivery_columns())
        .load(conn)
        .await?;

    let mut notified = HashMap::new();
    for notice in notices {
        let Some(recipient) = notice.recipient_id else { continue };
        if notice.kind.is_urgent() {
            notified.insert(recipient, notice.id);
        } else if notice.kind == NoticeKind::ChatClaimed {
            notified.remove(&recipient);
        }
    }

    Ok(notified.into_iter().collect())
}

pub(crate) async fn acknowledge_delivery(
    conn: &mut Conn,
    id: DeliveryId,
    now: Timestamp,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let acknowledged = acknowledge(conn, id, now).await?;
        if acknowledged {
            audit::write_audit(conn, entry).await?;
        }
        Ok(acknowledged)
    })
    .await
}
