use deskbell_domain::integrations::webhooks::{WEBHOOKS_MAX, Webhook, WebhookDisabledReason, WebhookEvent};
use deskbell_domain::{Timestamp, WebhookId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, PipelinedConn, audit};
use crate::model::integration::{EditWebhook, WebhookSubscription};
use crate::model::settings_and_audit::AuditEntry;
use crate::model::settings_json::read_settings;
use crate::run_query::RunQueryDsl;
use crate::schema::{outbound_jobs, webhooks};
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
    Ok(webhooks::table.order(webhooks::id).load::<Row>(conn).await?.into_iter().map(from_row).collect())
}

/// The only webhook data that chat-api and the notifier are allowed to read.
pub(crate) async fn listeners(conn: &mut impl PipelinedConn) -> QueryResult<Vec<WebhookSubscription>> {
    let enabled =
        webhooks::table.filter(webhooks::off_reason.is_null()).select((webhooks::id, webhooks::events));
    let enabled: Vec<(WebhookId, String)> = enabled.load(conn).await?;
    Ok(enabled
        .into_iter()
        .map(|(id, names)| WebhookSubscription { id, events: parse_events(&names) })
        .collect())
}

pub(super) async fn lock(conn: &mut Conn, id: WebhookId) -> QueryResult<Option<Webhook>> {
    Ok(locked!(webhooks::table.find(id)).load::<Row>(conn).await?.pop().map(from_row))
}

/// Saving a disabled webhook cancels its pending jobs.
pub(super) async fn save(conn: &mut Conn, webhook: &Webhook) -> QueryResult<()> {
    let names: Vec<&str> = webhook.events.iter().map(|event| event.as_str()).collect();
    let values = (
        webhooks::url.eq(&webhook.url),
        webhooks::events.eq(names.join(" ")),
        webhooks::secrets.eq(SqlJson(serde_json::json!(webhook.secrets))),
        webhooks::options.eq(SqlJson(serde_json::json!(webhook.options))),
        webhooks::paused_until.eq(webhook.paused_until),
        webhooks::failing_since.eq(webhook.failing_since),
        webhooks::off_reason.eq(webhook.off_reason),
    );
    let row = (webhooks::id.eq(webhook.id), webhooks::created_at.eq(webhook.created_at), values.clone());
    diesel::insert_into(webhooks::table)
        .values(row)
        .on_conflict(webhooks::id)
        .do_update()
        .set(values)
        .execute(conn)
        .await?;

    if webhook.off_reason.is_some() {
        let pending = outbound_jobs::table
            .filter(outbound_jobs::hook_id.eq(webhook.id).and(outbound_jobs::next_at.is_not_null()));
        let canceled = (
            outbound_jobs::next_at.eq(None::<Timestamp>),
            outbound_jobs::last_error.eq("The webhook was turned off."),
        );
        diesel::update(pending).set(canceled).execute(conn).await?;
    }
    Ok(())
}

pub(crate) async fn add_webhook(conn: &mut Conn, webhook: &Webhook, entry: &AuditEntry) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if webhooks::table.count().get_result::<i64>(conn).await? >= WEBHOOKS_MAX {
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
        diesel::delete(webhooks::table.find(id)).execute(conn).await?;
        diesel::delete(outbound_jobs::table.filter(outbound_jobs::hook_id.eq(id))).execute(conn).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}
