//! Settings, the audit log and migration versions.

use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{AuditId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::{Conn, PipelinedConn};
use crate::model::admin::{AuditEntry, VersionedSettings};
use crate::model::document::{read_settings, update_settings};
use crate::schema::{audit, settings as table};
use crate::types::{SqlJson, SqlTimestamp, SqlUuid};

const NOTIFICATIONS: &str = "notifications";

pub(crate) async fn ping(conn: &mut Conn) -> QueryResult<()> {
    diesel::sql_query("SELECT 1").execute(conn).await.map(|_| ())
}

/// Empty if the migrations table is missing.
pub(crate) async fn applied_migrations(conn: &mut Conn) -> QueryResult<Vec<String>> {
    use crate::schema::__diesel_schema_migrations::dsl;
    match dsl::__diesel_schema_migrations.select(dsl::version).load(conn).await {
        Err(diesel::result::Error::DatabaseError(_, info)) if missing_table(info.message()) => Ok(Vec::new()),
        other => other,
    }
}

fn missing_table(message: &str) -> bool {
    message.contains("__diesel_schema_migrations")
        && (message.contains("exist") || message.contains("no such table"))
}

/// Returns the defaults, at version 0, if nothing is stored.
pub(crate) async fn settings(conn: &mut impl PipelinedConn) -> QueryResult<VersionedSettings> {
    let stored: Option<(SqlJson, i64)> = table::table
        .filter(table::section.eq(NOTIFICATIONS))
        .select((table::value, table::version))
        .first(conn)
        .await
        .optional()?;
    let Some((document, version)) = stored else {
        return Ok(VersionedSettings { settings: NotificationSettings::default(), version: 0 });
    };
    Ok(VersionedSettings { settings: read_settings(document.0), version })
}

/// When the settings or a recipient last changed; `None` if never.
pub(super) async fn changed_at(conn: &mut Conn) -> QueryResult<Option<Timestamp>> {
    let stored = table::table.filter(table::section.eq(NOTIFICATIONS)).select(table::updated_at);
    let changed_at: Option<SqlTimestamp> = stored.first(conn).await.optional()?;
    Ok(changed_at.map(Into::into))
}

/// Bumps `changed_at` for a change outside the settings.
pub(super) async fn note_change(conn: &mut Conn, now: Timestamp) -> QueryResult<usize> {
    let stored = table::table.filter(table::section.eq(NOTIFICATIONS));
    diesel::update(stored).set(table::updated_at.eq(SqlTimestamp(now))).execute(conn).await
}

/// Returns the new version, or `None` if `version` is stale.
pub(crate) async fn save_settings(
    conn: &mut Conn,
    settings: &NotificationSettings,
    version: i64,
    now: Timestamp,
) -> QueryResult<Option<i64>> {
    save_section(conn, NOTIFICATIONS, settings, version, now).await
}

/// Like `save_settings`, for any section.
pub(super) async fn save_section<T: Default + Serialize + DeserializeOwned>(
    conn: &mut Conn,
    section: &str,
    settings: &T,
    version: i64,
    now: Timestamp,
) -> QueryResult<Option<i64>> {
    let (new_version, updated_at) = (version.saturating_add(1), SqlTimestamp(now));
    let of_version = table::table.filter(table::section.eq(section)).filter(table::version.eq(version));
    let stored: Option<SqlJson> = of_version.select(table::value).first(conn).await.optional()?;
    let written = match stored {
        Some(SqlJson(stored)) => {
            let value = table::value.eq(SqlJson(update_settings(stored, settings)));
            let set = (value, table::version.eq(new_version), table::updated_at.eq(updated_at));
            diesel::update(of_version).set(set).execute(conn).await?
        }
        None if version == 0 => {
            let value = table::value.eq(SqlJson(update_settings(Value::Null, settings)));
            let section = table::section.eq(section);
            let row = (section, value, table::version.eq(new_version), table::updated_at.eq(updated_at));
            diesel::insert_into(table::table)
                .values(row)
                .on_conflict(table::section)
                .do_nothing()
                .execute(conn)
                .await?
        }
        None => 0,
    };
    Ok((written > 0).then_some(new_version))
}

pub(crate) async fn write_audit(conn: &mut Conn, entry: &AuditEntry) -> QueryResult<()> {
    diesel::insert_into(audit::table)
        .values((
            audit::id.eq(SqlUuid::from(entry.id)),
            audit::at.eq(SqlTimestamp(entry.at)),
            audit::actor_id.eq(entry.actor_id.map(SqlUuid::from)),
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
        query = query.filter(audit::id.lt(SqlUuid::from(before)));
    }
    query.order(audit::id.desc()).limit(limit).load(conn).await
}

/// Oldest first.
pub(crate) async fn audit_of(conn: &mut Conn, target: &str, limit: i64) -> QueryResult<Vec<AuditEntry>> {
    audit::table
        .filter(audit::target.eq(target))
        .order(audit::id)
        .limit(limit)
        .select(AuditEntry::as_select())
        .load(conn)
        .await
}
