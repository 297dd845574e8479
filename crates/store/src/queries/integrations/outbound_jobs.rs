//! Job queue for webhooks and transcripts. Delivery is at least once, with a stable ID.

use std::time::Duration;

use deskbell_domain::integrations::webhooks::{RETRY_DELAY_MAX, TEST_EVENT, retry_at};
use deskbell_domain::phone::Country;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{Clock, OutboundJobId, Timestamp, WebhookId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::notices::enqueue::{enqueue, planning_context};
use super::{Conn, audit};
use crate::model::integration::{AttemptResult, OutboundJob, OutboundJobFilter};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{outbound_jobs as table, webhooks};
use crate::sql::coalesce;

pub(crate) async fn outbound_jobs(
    conn: &mut Conn,
    filter: &OutboundJobFilter,
    limit: i64,
) -> QueryResult<Vec<OutboundJob>> {
    let mut query = table::table.select(OutboundJob::as_select()).into_boxed();
    query = match filter.webhook {
        Some(Some(webhook)) => query.filter(table::hook_id.eq(webhook)),
        Some(None) => query.filter(table::hook_id.is_null()),
        None => query,
    };
    if let Some(chat) = filter.conversation {
        query = query.filter(table::conversation_id.eq(chat));
    }
    if filter.failed {
        query = query.filter(table::last_error.is_not_null());
    }
    if let Some(before) = filter.before {
        query = query.filter(table::id.lt(before));
    }

    query.order(table::id.desc()).limit(limit).load(conn).await
}

/// Also matches jobs scheduled too far out by a clock that was ahead.
#[diesel::dsl::auto_type(no_type_alias)]
fn is_due(now: Timestamp) -> _ {
    let latest: Timestamp = now.plus(RETRY_DELAY_MAX + CLOCK_SKEW_MAX);
    table::next_at.is_not_null().and(table::next_at.le(now).or(table::next_at.gt(latest)))
}

pub(crate) async fn due_outbound_targets(
    conn: &mut Conn,
    now: Timestamp,
) -> QueryResult<Vec<Option<WebhookId>>> {
    table::table.filter(is_due(now)).select(table::hook_id).distinct().load(conn).await
}

pub(crate) async fn lease_outbound_jobs(
    conn: &mut Conn,
    webhook: Option<WebhookId>,
    now: Timestamp,
    lease_until: Timestamp,
    limit: i64,
) -> QueryResult<Vec<OutboundJob>> {
    let due =
        table::table.filter(is_due(now)).order(table::next_at).limit(limit).select(table::id).into_boxed();
    let due = if webhook.is_some() {
        due.filter(table::hook_id.eq(webhook))
    } else {
        due.filter(table::hook_id.is_null())
    };

    let pause = webhooks::paused_until.between(now.plus(Duration::from_micros(1)), now.plus(RETRY_DELAY_MAX));
    let paused =
        webhooks::table.filter(webhooks::id.nullable().eq(webhook).and(pause)).select(webhooks::paused_until);
    let due = match paused.first::<Option<Timestamp>>(conn).await.optional()? {
        // Someone is waiting for a test's result, so it's sent anyway.
        Some(until) => {
            let held = table::table.filter(table::hook_id.eq(webhook).and(table::event.ne(TEST_EVENT)));
            diesel::update(held.filter(is_due(now))).set(table::next_at.eq(until)).execute(conn).await?;
            due.filter(table::event.eq(TEST_EVENT))
        }
        None => due,
    };

    let ids: Vec<OutboundJobId> = due.load(conn).await?;
    // Recheck `is_due` so that only one process leases each job.
    diesel::update(table::table.filter(table::id.eq_any(ids)).filter(is_due(now)))
        .set((table::attempts.eq(table::attempts + 1), table::next_at.eq(lease_until)))
        .returning(OutboundJob::as_returning())
        .get_results(conn)
        .await
}

pub(crate) async fn init_outbound_job_body(
    conn: &mut Conn,
    id: OutboundJobId,
    body: &str,
) -> QueryResult<Option<String>> {
    let update =
        diesel::update(table::table.find(id)).set(table::body.eq(coalesce(table::body, body).nullable()));
    Ok(update.returning(table::body).get_result::<Option<String>>(conn).await.optional()?.flatten())
}

pub(crate) async fn settle_outbound_job(
    conn: &mut Conn,
    job: &OutboundJob,
    result: &AttemptResult,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let now = clock.now();
        let has_failed = result.error.is_some();
        let is_test = job.event == TEST_EVENT;

        // Lock the webhook before its jobs, in the same order as edits do.
        let mut webhook = match job.hook_id {
            Some(id) => super::webhooks::lock(conn, id).await?,
            None => None,
        };
        let before = webhook.clone();

        let counts_against_webhook = has_failed && !is_test && (result.status.is_some() || !result.is_final);
        let mut disable_reason = None;
        if let Some(webhook) = &mut webhook {
            if !has_failed {
                webhook.failing_since = None;
            }
            webhook.paused_until = webhook.paused_until.max(result.retry_after);
            if counts_against_webhook {
                disable_reason = webhook.record_failure(result.status, job.attempts, now);
            }
        }

        let is_finished = !has_failed
            || result.is_final
            || is_test
            || webhook.as_ref().is_some_and(|webhook| webhook.off_reason.is_some());
        let next_at = if is_finished { None } else { retry_at(job.attempts, now) };
        let next_at = next_at.map(|at| at.max(result.retry_after.unwrap_or(at)));

        let changes = (
            table::next_at.eq(next_at),
            table::last_at.eq(now),
            table::last_status.eq(result.status.map(i32::from)),
            table::last_error.eq(&result.error),
            table::last_ms.eq(result.duration_ms),
        );
        diesel::update(table::table.find(job.id).filter(table::attempts.eq(job.attempts)))
            .set(changes)
            .execute(conn)
            .await?;

        let Some(webhook) = webhook else { return Ok(()) };
        if before.as_ref() == Some(&webhook) {
            return Ok(());
        }
        super::webhooks::save(conn, &webhook).await?;

        match disable_reason {
            Some(reason) => {
                let setup = planning_context(conn, default_country).await?;
                enqueue(conn, setup.planner(clock).webhook_disabled(&webhook.host(), reason), clock.now())
                    .await
            }
            None => Ok(()),
        }
    })
    .await
}

pub(crate) async fn retry_outbound_job(
    conn: &mut Conn,
    id: OutboundJobId,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let reset = (table::attempts.eq(0), table::next_at.eq(entry.at), table::last_error.eq(None::<&str>));
        if diesel::update(table::table.find(id)).set(reset).execute(conn).await? == 0 {
            return Ok(false);
        }
        audit::write_audit(conn, entry).await.map(|()| true)
    })
    .await
}

pub(crate) async fn purge_outbound_jobs(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let is_old = table::id.lt(OutboundJobId::lowest_at(before)).and(table::next_at.is_null());
    purge_batch!(conn, table::id as OutboundJobId, is_old)
}
