//! Post-chat and identity verification settings.

use deskbell_domain::integrations::PostChatSettings;
use deskbell_domain::integrations::secrets::Secrets;
use diesel::QueryResult;

use super::Conn;
use super::business::settings::{change_section, section};
use crate::model::settings_and_audit::AuditEntry;

const POST_CHAT: &str = "after_chat";
const IDENTITY: &str = "identity";

pub(crate) async fn post_chat_settings(conn: &mut Conn) -> QueryResult<(PostChatSettings, i64)> {
    section(conn, POST_CHAT).await
}

pub(crate) async fn update_post_chat_settings(
    conn: &mut Conn,
    settings: &PostChatSettings,
    version: i64,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    Ok(change_section(conn, POST_CHAT, settings, version, entry).await?.is_some())
}

pub(crate) async fn identity_secrets(conn: &mut Conn) -> QueryResult<(Secrets, i64)> {
    section(conn, IDENTITY).await
}

pub(crate) async fn update_identity_secrets(
    conn: &mut Conn,
    secrets: &Secrets,
    version: i64,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    Ok(change_section(conn, IDENTITY, secrets, version, entry).await?.is_some())
}
