//! Saves the notification settings, and applies them to the chats that are waiting.

use deskbell_domain::Timestamp;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::Recipient;
use diesel::QueryResult;

use super::business::settings;
use super::conversations::{customer_matching, wait_timers};
use super::team::recipients;
use super::{Conn, audit, events};
use crate::model::settings_and_audit::SettingsChange;

pub(crate) async fn update_settings_once(
    conn: &mut Conn,
    change: &SettingsChange<'_>,
) -> QueryResult<Option<i64>> {
    in_transaction!(conn, async |conn| write_settings(conn, change).await).await
}

/// Runs in the caller's transaction.
pub(super) async fn write_settings(conn: &mut Conn, change: &SettingsChange<'_>) -> QueryResult<Option<i64>> {
    let was_notifying = is_anyone_notified(conn).await?;
    let before = settings::settings(conn).await?.settings;

    let saved = settings::save_settings(conn, change.settings, change.version, change.now).await?;
    if saved.is_some() {
        let waiting = wait_timers::recheck_all(conn, change.now).await?;
        wait_timers::remember_held(conn, &waiting, &before, change.now).await?;
        notify_waiting_if_newly_enabled(conn, was_notifying, change.now).await?;
        if change.settings.country != before.country {
            customer_matching::reset_national_numbers(conn).await?;
        }
        audit::write_audit(conn, change.entry).await?;
        events::insert_outbox(conn, change.event, change.now, change.lease_until).await?;
    }
    Ok(saved)
}

pub(crate) async fn is_anyone_notified(conn: &mut Conn) -> QueryResult<bool> {
    let is_enabled = settings::settings(conn).await?.settings.enabled;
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
        if settings::save_settings(conn, settings, 0, now).await?.is_none() {
            return Ok(false);
        }
        for person in people {
            recipients::insert(conn, person).await?;
        }
        Ok(true)
    })
    .await
}
