//! The contact form key, and the chats that forms started.

use deskbell_domain::integrations::contact_form::FormSettings;
use deskbell_domain::reports::ChatSource;
use deskbell_domain::{ClientMessageId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::business::settings::{change_section, section};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversation_extras as extras, conversations};

const SECTION: &str = "contact_forms";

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
        extras::table.filter(extras::source.eq(ChatSource::Form.as_str())).select(extras::conversation_id);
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
