//! The audit log. An entry is written in the transaction of the change that it records.

use deskbell_domain::{AuditId, ConversationId, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use crate::model::job::SET_OUTCOME;
use crate::model::settings_and_audit::{AuditEntry, conversation_target};
use crate::run_query::RunQueryDsl;
use crate::schema::audit;
use crate::sql::SqlJson;

pub(crate) async fn write_audit(conn: &mut Conn, entry: &AuditEntry) -> QueryResult<()> {
    diesel::insert_into(audit::table)
        .values((
            audit::id.eq(entry.id),
            audit::at.eq(entry.at),
            audit::actor_id.eq(entry.actor_id),
            audit::actor.eq(&entry.actor),
            audit::action.eq(&entry.action),
            audit::target.eq(&entry.target),
            audit::detail.eq(SqlJson(entry.detail.clone())),
        ))
        .execute(conn)
        .await?;
    Ok(())
}

pub(crate) async fn audit_log(
    conn: &mut Conn,
    before: Option<AuditId>,
    limit: i64,
) -> QueryResult<Vec<AuditEntry>> {
    let mut query = audit::table.select(AuditEntry::as_select()).into_boxed();
    if let Some(before) = before {
        query = query.filter(audit::id.lt(before));
    }
    query.order(audit::id.desc()).limit(limit).load(conn).await
}

/// Oldest first.
pub(crate) async fn audit_for_target(
    conn: &mut Conn,
    target: &str,
    limit: i64,
) -> QueryResult<Vec<AuditEntry>> {
    audit::table
        .filter(audit::target.eq(target))
        .order(audit::id)
        .limit(limit)
        .select(AuditEntry::as_select())
        .load(conn)
        .await
}

pub(crate) async fn audit_by_user(
    conn: &mut Conn,
    user: UserId,
    actions: &[&str],
    limit: i64,
) -> QueryResult<Vec<AuditEntry>> {
    audit::table
        .filter(audit::actor_id.eq(user).and(audit::action.eq_any(actions)))
        .order(audit::id.desc())
        .limit(limit)
        .select(AuditEntry::as_select())
        .load(conn)
        .await
}

/// The log outlives a deleted chat, but the chat's outcome doesn't.
pub(crate) async fn erase_outcomes(conn: &mut Conn, chats: &[ConversationId]) -> QueryResult<usize> {
    let targets: Vec<_> = chats.iter().copied().map(conversation_target).collect();
    let entries = audit::table.filter(audit::target.eq_any(targets).and(audit::action.eq(SET_OUTCOME)));
    diesel::delete(entries).execute(conn).await
}
