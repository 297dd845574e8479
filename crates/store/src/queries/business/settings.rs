use deskbell_domain::Timestamp;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::Recipient;
use diesel::QueryResult;
use diesel::prelude::*;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::conversations::{customer_matching, wait_timers};
use super::team::recipients;
use super::{Conn, PipelinedConn, audit, events};
use crate::model::settings_and_audit::{AuditEntry, SettingsChange, VersionedSettings};
use crate::model::settings_json::{merge_settings, read_settings};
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
    Ok(stored.map(|(document, version)| (read_settings(document.0), version)).unwrap_or_default())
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
    let updated_at = now;
    let at_version = table::table.filter(table::section.eq(section)).filter(table::version.eq(version));
    let stored: Option<SqlJson> = at_version.select(table::value).first(conn).await.optional()?;
    let written = match stored {
        Some(SqlJson(stored)) => {
            let value = table::value.eq(SqlJson(merge_settings(stored, settings)));
            let set = (value, table::version.eq(new_version), table::updated_at.eq(updated_at));
            diesel::update(at_version).set(set).execute(conn).await?
        }
        None if version == 0 => {
            let value = table::value.eq(SqlJson(merge_settings(Value::Null, settings)));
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

pub(crate) async fn update_settings(
    conn: &mut Conn,
    change: &SettingsChange<'_>,
) -> QueryResult<Option<i64>> {
    in_transaction!(conn, async |conn| {
        let was_notifying = is_anyone_notified(conn).await?;
        let country = settings(conn).await?.settings.country;
        let saved = save_settings(conn, change.settings, change.version, change.now).await?;
        if saved.is_some() {
            wait_timers::recheck_all(conn, change.now).await?;
            notify_waiting_if_newly_enabled(conn, was_notifying, change.now).await?;
            if change.settings.country != country {
                customer_matching::reset_national_numbers(conn).await?;
            }
            audit::write_audit(conn, change.entry).await?;
            events::insert_outbox(conn, change.event, change.now, change.lease_until).await?;
        }
        Ok(saved)
    })
    .await
}

pub(crate) async fn is_anyone_notified(conn: &mut Conn) -> QueryResult<bool> {
    let is_enabled = settings(conn).await?.settings.enabled;
    Ok(is_enabled && recipients::recipients(conn).await?.iter().any(Recipient::is_textable))
}

/// If texting just became possible, notifies staff about all waiting customers immediately.
pub(crate) async fn notify_waiting_if_newly_enabled(
    conn: &mut Conn,
    was_notifying: bool,
    now: Timestamp,
) -> QueryResult<()> {
    if !was_notifying && is_anyone_notified(conn).await? {
        let waiting = wait_timers::recheck_all(conn, now).await?;
        wait_timers::forget_repeats(conn, &waiting).await?;
    }
    Ok(())
}

/// Writes the initial settings and recipients. Returns false if settings exist, so only one concurrent caller
/// wins.
pub(crate) async fn seed_settings(
    conn: &mut Conn,
    settings: &NotificationSettings,
    people: &[Recipient],
    now: Timestamp,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if save_settings(conn, settings, 0, now).await?.is_none() {
            return Ok(false);
        }
        for person in people {
            recipients::insert(conn, person).await?;
        }
        Ok(true)
    })
    .await
}
