//! Post-chat and identity verification settings.

use deskbell_domain::connections::AfterChat;
use deskbell_domain::connections::secrets::Secrets;
use diesel::QueryResult;

use super::Conn;
use super::company::settings::{change_section, section};
use crate::model::admin::AuditEntry;

const AFTER_CHAT: &str = "after_chat";
const IDENTITY: &str = "identity";

pub(crate) async fn after_chat(conn: &mut Conn) -> QueryResult<(AfterChat, i64)> {
    section(conn, AFTER_CHAT).await
}

pub(crate) async fn change_after_chat(
    conn: &mut Conn,
    settings: &AfterChat,
    version: i64,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    Ok(change_section(conn, AFTER_CHAT, settings, version, entry).await?.is_some())
}

pub(crate) async fn identity(conn: &mut Conn) -> QueryResult<(Secrets, i64)> {
    section(conn, IDENTITY).await
}

pub(crate) async fn change_identity(
    conn: &mut Conn,
    secrets: &Secrets,
    version: i64,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    Ok(change_section(conn, IDENTITY, secrets, version, entry).await?.is_some())
}
