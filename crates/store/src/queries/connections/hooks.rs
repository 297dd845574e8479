use deskbell_domain::connections::hook::{HOOKS_MAX, Hook, HookEvent, OffReason};
use deskbell_domain::{HookId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::{Conn, PipelinedConn, audit};
use crate::model::admin::AuditEntry;
use crate::model::connection::{EditHook, Listener};
use crate::model::document::read_settings;
use crate::schema::{hooks, outgoing};
use crate::sql::SqlJson;

type Row = (HookId, String, String, SqlJson, Option<Timestamp>, Option<OffReason>, Timestamp);

fn read((id, url, names, secrets, failing_since, off_reason, created_at): Row) -> Hook {
    Hook {
        id,
        url,
        events: events(&names),
        secrets: read_settings(secrets.0),
        failing_since,
        off_reason,
        created_at,
    }
}

fn events(names: &str) -> Vec<HookEvent> {
    names.split(' ').filter_map(|name| name.parse().ok()).collect()
}

pub(crate) async fn list(conn: &mut Conn) -> QueryResult<Vec<Hook>> {
    Ok(hooks::table.order(hooks::id).load::<Row>(conn).await?.into_iter().map(read).collect())
}

/// The only webhook data that chat-api and the notifier are allowed to read.
pub(crate) async fn listeners(conn: &mut impl PipelinedConn) -> QueryResult<Vec<Listener>> {
    let on = hooks::table.filter(hooks::off_reason.is_null()).select((hooks::id, hooks::events));
    let on: Vec<(HookId, String)> = on.load(conn).await?;
    Ok(on.into_iter().map(|(id, names)| Listener { id, events: events(&names) }).collect())
}

pub(super) async fn lock(conn: &mut Conn, id: HookId) -> QueryResult<Option<Hook>> {
    Ok(locked!(hooks::table.find(id)).load::<Row>(conn).await?.pop().map(read))
}

/// Saving a disabled webhook cancels its pending jobs.
pub(super) async fn save(conn: &mut Conn, hook: &Hook) -> QueryResult<()> {
    let names: Vec<&str> = hook.events.iter().map(|event| event.as_str()).collect();
    let values = (
        hooks::url.eq(&hook.url),
        hooks::events.eq(names.join(" ")),
        hooks::secrets.eq(SqlJson(serde_json::json!(hook.secrets))),
        hooks::failing_since.eq(hook.failing_since),
        hooks::off_reason.eq(hook.off_reason.map(OffReason::as_str)),
    );
    let row = (hooks::id.eq(hook.id), hooks::created_at.eq(hook.created_at), values.clone());
    diesel::insert_into(hooks::table)
        .values(row)
        .on_conflict(hooks::id)
        .do_update()
        .set(values)
        .execute(conn)
        .await?;
    if hook.off_reason.is_some() {
        let waiting =
            outgoing::table.filter(outgoing::hook_id.eq(hook.id).and(outgoing::next_at.is_not_null()));
        let given_up =
            (outgoing::next_at.eq(None::<Timestamp>), outgoing::last_error.eq("The webhook was turned off."));
        diesel::update(waiting).set(given_up).execute(conn).await?;
    }
    Ok(())
}

pub(crate) async fn add(conn: &mut Conn, hook: &Hook, entry: &AuditEntry) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if hooks::table.count().get_result::<i64>(conn).await? >= HOOKS_MAX {
            return Ok(false);
        }
        save(conn, hook).await?;
        audit::write_audit(conn, entry).await.map(|()| true)
    })
    .await
}

pub(crate) async fn edit(conn: &mut Conn, id: HookId, edit: &EditHook<'_>) -> QueryResult<Option<Hook>> {
    in_transaction!(conn, async |conn| {
        let Some(mut hook) = lock(conn, id).await? else { return Ok(None) };
        let entry = edit(&mut hook);
        save(conn, &hook).await?;
        audit::write_audit(conn, &entry).await.map(|()| Some(hook))
    })
    .await
}

pub(crate) async fn remove(conn: &mut Conn, id: HookId, entry: &AuditEntry) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        diesel::delete(hooks::table.find(id)).execute(conn).await?;
        diesel::delete(outgoing::table.filter(outgoing::hook_id.eq(id))).execute(conn).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}
