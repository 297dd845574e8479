use deskbell_domain::Timestamp;
use deskbell_domain::settings::NotificationSettings;
use diesel::QueryResult;
use diesel::prelude::*;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{Conn, PipelinedConn, audit};
use crate::model::settings_and_audit::{AuditEntry, VersionedSettings};
use crate::model::settings_json::read_settings;
use crate::run_query::RunQueryDsl;
use crate::schema::settings as table;
use crate::sql::SqlJson;

const NOTIFICATIONS: &str = "notifications";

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

/// When the settings or a recipient last changed, or `None` if never.
pub(crate) async fn changed_at(conn: &mut Conn) -> QueryResult<Option<Timestamp>> {
    let stored = table::table.filter(table::section.eq(NOTIFICATIONS)).select(table::updated_at);
    stored.first(conn).await.optional()
}

/// Locks the settings row to serialize work across processes.
pub(crate) async fn lock(conn: &mut Conn) -> QueryResult<()> {
    let stored = table::table.filter(table::section.eq(NOTIFICATIONS)).select(table::version);
    locked!(stored).load::<i64>(conn).await.map(drop)
}

/// Bumps `changed_at` for a change outside the settings.
pub(crate) async fn record_change(conn: &mut Conn, now: Timestamp) -> QueryResult<usize> {
    let stored = table::table.filter(table::section.eq(NOTIFICATIONS));
    diesel::update(stored).set(table::updated_at.eq(now)).execute(conn).await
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

/// Any section, with its version. Returns the defaults, at version 0, if nothing is stored.
pub(crate) async fn section<T: Default + Serialize + DeserializeOwned>(
    conn: &mut Conn,
    section: &str,
) -> QueryResult<(T, i64)> {
    let stored = table::table.filter(table::section.eq(section)).select((table::value, table::version));
    let stored: Option<(SqlJson, i64)> = stored.first(conn).await.optional()?;
    Ok(stored.map_or_default(|(document, version)| (read_settings(document.0), version)))
}

/// Like `save_section`, but also writes an audit entry.
pub(crate) async fn change_section<T: Default + Serialize + DeserializeOwned + Sync>(
    conn: &mut Conn,
    section: &str,
    settings: &T,
    version: i64,
    entry: &AuditEntry,
) -> QueryResult<Option<i64>> {
    in_transaction!(conn, async |conn| {
        let saved = save_section(conn, section, settings, version, entry.at).await?;
        if saved.is_some() {
            audit::write_audit(conn, entry).await?;
        }
        Ok(saved)
    })
    .await
}

/// Like `save_settings`, for any section.
pub(crate) async fn save_section<T: Default + Serialize + DeserializeOwned>(
    conn: &mut Conn,
    section: &str,
    settings: &T,
    version: i64,
    now: Timestamp,
) -> QueryResult<Option<i64>> {
    let new_version = version.saturating_add(1);
    let document = serde_json::to_value(settings).expect("settings are plain JSON");
    let saved =
        (table::value.eq(SqlJson(document)), table::version.eq(new_version), table::updated_at.eq(now));

    let at_version = table::table.filter(table::section.eq(section)).filter(table::version.eq(version));
    let mut written = diesel::update(at_version).set(saved.clone()).execute(conn).await?;
    if written == 0 && version == 0 {
        let first = diesel::insert_into(table::table).values((table::section.eq(section), saved));
        written = first.on_conflict(table::section).do_nothing().execute(conn).await?;
    }

    Ok((written > 0).then_some(new_version))
}
