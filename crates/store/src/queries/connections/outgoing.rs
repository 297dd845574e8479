//! Job queue for webhooks and transcripts. Delivery is at least once, with a stable ID.

use deskbell_domain::connections::hook::{OffReason, PAUSE_MAX, TEST, retry_at};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::people::recipient::RecipientRole;
use deskbell_domain::phone::Country;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{Clock, HookId, OutgoingId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::reaching::reach;
use super::routing::duties::notices;
use super::{Conn, audit, events, hooks};
use crate::model::admin::AuditEntry;
use crate::model::connection::{Outgoing, OutgoingFilter, Tried};
use crate::schema::outgoing as table;
use crate::sql::coalesce;

pub(crate) async fn list(conn: &mut Conn, filter: &OutgoingFilter, limit: i64) -> QueryResult<Vec<Outgoing>> {
    let mut query = table::table.select(Outgoing::as_select()).into_boxed();
    query = match filter.hook {
        Some(Some(hook)) => query.filter(table::hook_id.eq(hook)),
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
    let latest: Timestamp = now.plus(PAUSE_MAX + CLOCK_SKEW_MAX);
    table::next_at.is_not_null().and(table::next_at.le(now).or(table::next_at.gt(latest)))
}

pub(crate) async fn due(conn: &mut Conn, now: Timestamp) -> QueryResult<Vec<Option<HookId>>> {
    table::table.filter(is_due(now)).select(table::hook_id).distinct().load(conn).await
}

pub(crate) async fn claim(
    conn: &mut Conn,
    hook: Option<HookId>,
    now: Timestamp,
    lease_until: Timestamp,
    limit: i64,
) -> QueryResult<Vec<Outgoing>> {
    let due =
        table::table.filter(is_due(now)).order(table::next_at).limit(limit).select(table::id).into_boxed();
    let due = if hook.is_some() {
        due.filter(table::hook_id.eq(hook))
    } else {
        due.filter(table::hook_id.is_null())
    };
    let ids: Vec<OutgoingId> = due.load(conn).await?;
    // Recheck `is_due` so that only one process claims each job.
    diesel::update(table::table.filter(table::id.eq_any(ids)).filter(is_due(now)))
        .set((table::attempts.eq(table::attempts + 1), table::next_at.eq(lease_until)))
        .returning(Outgoing::as_returning())
        .get_results(conn)
        .await
}

pub(crate) async fn keep_body(conn: &mut Conn, id: OutgoingId, body: &str) -> QueryResult<Option<String>> {
    let kept =
        diesel::update(table::table.find(id)).set(table::body.eq(coalesce(table::body, body).nullable()));
    Ok(kept.returning(table::body).get_result::<Option<String>>(conn).await.optional()?.flatten())
}

pub(crate) async fn settle(
    conn: &mut Conn,
    sent: &Outgoing,
    tried: &Tried,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let (now, has_failed, is_test) = (clock.now(), tried.error.is_some(), sent.event == TEST);
        // Lock the webhook before its jobs, in the same order as edits do.
        let mut hook = match sent.hook_id {
            Some(id) => hooks::lock(conn, id).await?,
            None => None,
        };
        let before = hook.clone();
        let off = hook.as_mut().and_then(|hook| {
            hook.failing_since = hook.failing_since.filter(|_| has_failed);
            (has_failed && !is_test && (tried.status.is_some() || !tried.is_final))
                .then(|| hook.fail(tried.status, sent.attempts, now))?
        });
        let is_over = !has_failed
            || tried.is_final
            || is_test
            || hook.as_ref().is_some_and(|hook| hook.off_reason.is_some());
        let ended = (
            table::next_at.eq(retry_at(sent.attempts, now).filter(|_| !is_over)),
            table::last_at.eq(now),
            table::last_status.eq(tried.status.map(i32::from)),
            table::last_error.eq(&tried.error),
            table::last_ms.eq(tried.took_ms),
        );
        diesel::update(table::table.find(sent.id).filter(table::attempts.eq(sent.attempts)))
            .set(ended)
            .execute(conn)
            .await?;
        let Some(hook) = hook.filter(|hook| before.as_ref() != Some(hook)) else { return Ok(()) };
        hooks::save(conn, &hook).await?;
        match off {
            Some(reason) => tell_owner(conn, &hook.host(), reason, clock, default_country).await,
            None => Ok(()),
        }
    })
    .await
}

async fn tell_owner(
    conn: &mut Conn,
    host: &str,
    reason: OffReason,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    let setup = reach::setup(conn, default_country).await?;
    let by_rank = setup
        .recipients
        .iter()
        .min_by_key(|person| (person.is_lost(), person.role != RecipientRole::Owner, person.position));
    let Some(owner) = by_rank else { return Ok(()) };
    let why = if reason == OffReason::Gone { "returned 410 Gone" } else { "has failed for 5 days" };
    let planned = notices(&setup, NoticeKind::HookOff, owner.id, &format!("{host} {why}."), clock);
    events::insert_deliveries(conn, &planned).await
}

pub(crate) async fn again(conn: &mut Conn, id: OutgoingId, entry: &AuditEntry) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let anew = (table::attempts.eq(0), table::next_at.eq(entry.at), table::last_error.eq(None::<&str>));
        if diesel::update(table::table.find(id)).set(anew).execute(conn).await? == 0 {
            return Ok(false);
        }
        audit::write_audit(conn, entry).await.map(|()| true)
    })
    .await
}

pub(crate) async fn forget(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    use crate::schema::outgoing;
    let is_old = outgoing::id.lt(OutgoingId::lowest_at(before)).and(outgoing::next_at.is_null());
    forget_some!(conn, outgoing::id as OutgoingId, is_old)
}
