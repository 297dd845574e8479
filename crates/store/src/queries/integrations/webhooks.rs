use deskbell_domain::integrations::webhooks::{WEBHOOKS_MAX, Webhook, WebhookDisabledReason, WebhookEvent};
use deskbell_domain::{Timestamp, WebhookId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, PipelinedConn, audit};
use crate::model::integration::{EditWebhook, WebhookSubscription};
use crate::model::settings_and_audit::AuditEntry;
use crate::model::settings_json::read_settings;
use crate::run_query::RunQueryDsl;
use crate::schema::{hooks, outgoing};
use crate::sql::SqlJson;

#[derive(Queryable)]
struct Row {
    id: WebhookId,
    url: String,
    events: String,
    secrets: SqlJson,
    failing_since: Option<Timestamp>,
    off_reason: Option<WebhookDisabledReason>,
    created_at: Timestamp,
    options: SqlJson,
    paused_until: Option<Timestamp>,
}

fn from_row(row: Row) -> Webhook {
    Webhook {
        id: row.id,
        url: row.url,
        events: parse_events(&row.events),
        secrets: read_settings(row.secrets.0),
        failing_since: row.failing_since,
        off_reason: row.off_reason,
        created_at: row.created_at,
        options: read_settings(row.options.0),
        paused_until: row.paused_until,
    }
}

fn parse_events(names: &str) -> Vec<WebhookEvent> {
    names.split(' ').filter_map(|name| name.parse().ok()).collect()
}

pub(crate) async fn webhooks(conn: &mut Conn) -> QueryResult<Vec<Webhook>> {
    Ok(hooks::table.order(hooks::id).load::<Row>(conn).await?.into_iter().map(from_row).collect())
}

/// The only webhook data that chat-api and the notifier are allowed to read.
pub(crate) async fn listeners(conn: &mut impl PipelinedConn) -> QueryResult<Vec<WebhookSubscription>> {
    let enabled = hooks::table.filter(hooks::off_reason.is_null()).select((hooks::id, hooks::events));
    let enabled: Vec<(WebhookId, String)> = enabled.load(conn).await?;
    Ok(enabled
        .into_iter()
        .map(|(id, names)| WebhookSubscription { id, events: parse_events(&names) })
        .collect())
}

pub(super) async fn lock(conn: &mut Conn, id: WebhookId) -> QueryResult<Option<Webhook>> {
    Ok(locked!(hooks::table.find(id)).load::<Row>(conn).await?.pop().map(from_row))
}

/// Saving a disabled webhook cancels its pending jobs.
pub(super) async fn save(conn: &mut Conn, webhook: &Webhook) -> QueryResult<()> {
    let names: Vec<&str> = webhook.events.iter().map(|event| event.as_str()).collect();
    let values = (
        hooks::url.eq(&webhook.url),
        hooks::events.eq(names.join(" ")),
        hooks::secrets.eq(SqlJson(serde_json::json!(webhook.secrets))),
        hooks::options.eq(SqlJson(serde_json::json!(webhook.options))),
        hooks::paused_until.eq(webhook.paused_until),
        hooks::failing_since.eq(webhook.failing_since),
        hooks::off_reason.eq(webhook.off_reason),
    );
    let row = (hooks::id.eq(webhook.id), hooks::created_at.eq(webhook.created_at), values.clone());
    diesel::insert_into(hooks::table)
        .values(row)
        .on_conflict(hooks::id)
        .do_update()
        .set(values)
        .execute(conn)
        .await?;
    if webhook.off_reason.is_some() {
        let pending =
            outgoing::table.filter(outgoing::hook_id.eq(webhook.id).and(outgoing::next_at.is_not_null()));
        let canceled =
            (outgoing::next_at.eq(None::<Timestamp>), outgoing::last_error.eq("The webhook was turned off."));
        diesel::update(pending).set(canceled).execute(conn).await?;
    }
    Ok(())
}

pub(crate) async fn add_webhook(conn: &mut Conn, webhook: &Webhook, entry: &AuditEntry) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if hooks::table.count().get_result::<i64>(conn).await? >= WEBHOOKS_MAX {
            return Ok(false);
        }
        save(conn, webhook).await?;
        audit::write_audit(conn, entry).await.map(|()| true)
    })
    .await
}

pub(crate) async fn edit_webhook(
    conn: &mut Conn,
    id: WebhookId,
    edit: &EditWebhook<'_>,
) -> QueryResult<Option<Webhook>> {
    in_transaction!(conn, async |conn| {
        let Some(mut webhook) = lock(conn, id).await? else { return Ok(None) };
        let entry = edit(&mut webhook);
        save(conn, &webhook).await?;
        audit::write_audit(conn, &entry).await.map(|()| Some(webhook))
    })
    .await
}

pub(crate) async fn remove_webhook(conn: &mut Conn, id: WebhookId, entry: &AuditEntry) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        diesel::delete(hooks::table.find(id)).execute(conn).await?;
        diesel::delete(outgoing::table.filter(outgoing::hook_id.eq(id))).execute(conn).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}
