//! Contact form settings, and the chats that forms started.

use deskbell_domain::contact_forms::{FormSettings, Submission};
use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::conversations::lifecycle::{Chat, Event};
use deskbell_domain::conversations::owner::Handling;
use deskbell_domain::{ClientMessageId, ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use serde_json::json;

use super::Conn;
use super::business::settings::{change_section, section};
use super::conversations::lifecycle;
use super::offline_replies::consent;
use crate::ingest::StartConversation;
use crate::model::event::OutboxEvent;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversation_extras as extras, conversations, form_submissions, outbox};
use crate::sql::SqlJson;

const SECTION: &str = "contact_forms";
const SUBMISSIONS_KEPT: i64 = 100;

pub(crate) async fn form_settings(conn: &mut Conn) -> QueryResult<(FormSettings, i64)> {
    section(conn, SECTION).await
}

pub(crate) async fn update_form_settings(
    conn: &mut Conn,
    settings: &FormSettings,
    version: i64,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    Ok(change_section(conn, SECTION, settings, version, entry).await?.is_some())
}

pub(crate) async fn last_submission_at(conn: &mut Conn) -> QueryResult<Option<Timestamp>> {
    let from_forms =
        extras::table.filter(extras::source.eq(ChatSource::Form)).select(extras::conversation_id);
    conversations::table
        .filter(conversations::id.eq_any(from_forms))
        .select(diesel::dsl::max(conversations::created_at))
        .first(conn)
        .await
}

pub(crate) async fn was_submitted_since(
    conn: &mut Conn,
    ids: [ClientMessageId; 2],
    since: Timestamp,
) -> QueryResult<bool> {
    let chats = conversations::table
        .filter(conversations::start_client_message_id.eq_any(ids).and(conversations::created_at.gt(since)));
    diesel::select(diesel::dsl::exists(chats)).get_result(conn).await
}

/// Runs in the transaction that creates the chat, so a blocked sender's event is never published.
pub(crate) async fn finish_start(
    conn: &mut Conn,
    start: &StartConversation,
    events: &mut Vec<OutboxEvent>,
) -> QueryResult<()> {
    let id = start.conversation_id;
    if let Some(label) = &start.visitor.consent_label {
        consent::record_form_label(conn, id, label).await?;
    }

    if start.visitor.is_blocked {
        let chat = Chat::started(start.now);
        lifecycle::apply_loaded(conn, id, chat, Handling::default(), Event::BlockedForm, start.now).await?;
        diesel::delete(outbox::table.find(start.event.id)).execute(conn).await?;
        events.retain(|event| event.id != start.event.id);
    }
    Ok(())
}

pub(crate) async fn is_form_retry(conn: &mut Conn, retry_id: ClientMessageId) -> QueryResult<bool> {
    let earlier = form_submissions::table.filter(form_submissions::retry_id.eq(retry_id));
    diesel::select(diesel::dsl::exists(earlier)).get_result(conn).await
}

pub(crate) async fn save_form_sample(
    conn: &mut Conn,
    chat: ConversationId,
    sample: &Submission,
) -> QueryResult<()> {
    let id = form_submissions::conversation_id;
    let row = (
        id.eq(chat),
        form_submissions::retry_id.eq(sample.retry_id),
        form_submissions::sample.eq(SqlJson(json!(sample))),
    );
    diesel::insert_into(form_submissions::table).values(row).execute(conn).await?;

    let expired = form_submissions::table.select(id).order(id.desc()).offset(SUBMISSIONS_KEPT);
    if let Some(newest) = expired.first::<ConversationId>(conn).await.optional()? {
        diesel::delete(form_submissions::table.filter(id.le(newest))).execute(conn).await?;
    }
    Ok(())
}

pub(crate) async fn has_form_encoding_errors(conn: &mut Conn) -> QueryResult<bool> {
    let latest = form_samples(conn, 1).await?.pop();
    Ok(latest.is_some_and(|sample| sample.has_encoding_errors)
        && form_settings(conn).await?.0.key_hash.is_some())
}

pub(crate) async fn form_samples(conn: &mut Conn, limit: i64) -> QueryResult<Vec<Submission>> {
    let samples: Vec<SqlJson> = form_submissions::table
        .select(form_submissions::sample)
        .order(form_submissions::conversation_id.desc())
        .limit(limit)
        .load(conn)
        .await?;
    Ok(samples.into_iter().filter_map(|SqlJson(sample)| serde_json::from_value(sample).ok()).collect())
}
