//! Quick replies, stored as a section of the settings.

use deskbell_domain::conversations::quick_reply::QuickReplies;
use diesel::QueryResult;
use diesel::prelude::*;
use diesel::result::Error::DeserializationError;

use super::{Conn, audit};
use crate::model::settings_and_audit::{AuditEntry, VersionedReplies};
use crate::run_query::RunQueryDsl;
use crate::schema::settings as table;
use crate::sql::SqlJson;

const QUICK_REPLIES: &str = "quick_replies";

pub(crate) async fn quick_replies(conn: &mut Conn) -> QueryResult<VersionedReplies> {
    let (document, version): (SqlJson, i64) = table::table
        .filter(table::section.eq(QUICK_REPLIES))
        .select((table::value, table::version))
        .first(conn)
        .await?;
    let replies = serde_json::from_value(document.0).map_err(|error| DeserializationError(error.into()))?;
    Ok(VersionedReplies { replies, version })
}

/// Returns the new version, or `None` if `version` is stale.
pub(crate) async fn update_quick_replies(
    conn: &mut Conn,
    replies: &QuickReplies,
    version: i64,
    entry: &AuditEntry,
) -> QueryResult<Option<i64>> {
    let document = SqlJson(serde_json::to_value(replies).expect("quick replies serialize to JSON"));
    in_transaction!(conn, async |conn| {
        let at_version =
            table::table.filter(table::section.eq(QUICK_REPLIES)).filter(table::version.eq(version));
        let changed = diesel::update(at_version)
            .set((
                table::value.eq(document),
                table::version.eq(version.saturating_add(1)),
                table::updated_at.eq(entry.at),
            ))
            .execute(conn)
            .await?;
        if changed == 0 {
            return Ok(None);
        }

        audit::write_audit(conn, entry).await?;
        Ok(Some(version.saturating_add(1)))
    })
    .await
}

/// Replaces the initial migration's quick replies, unless they have been edited.
pub(crate) async fn seed_quick_replies(conn: &mut Conn, replies: &QuickReplies) -> QueryResult<()> {
    let unedited = table::table.filter(table::section.eq(QUICK_REPLIES)).filter(table::version.eq(1));
    diesel::update(unedited)
        .set(table::value.eq(SqlJson(serde_json::json!(replies))))
        .execute(conn)
        .await
        .map(drop)
}
