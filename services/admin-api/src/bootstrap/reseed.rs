//! Handles the business's name, country, and time zone when the database is already seeded.
//!
//! They still apply along with the first phone number, if there are no users yet, since the Debian package starts
//! before it's configured. After that, a value that differs from the admin panel's is logged as ignored.

use deskbell_domain::Clock;
use deskbell_domain::settings::NotificationSettings;
use deskbell_events::admin::settings_changed;
use deskbell_http::RequestTrace;
use deskbell_runtime::settings::FirstStartSettings;
use deskbell_store::model::settings_and_audit::VersionedSettings;
use deskbell_store::{SettingsChange, Store};

use super::initial_settings;
use crate::audit::{self, Actor};

pub(super) async fn run(
    config: &FirstStartSettings,
    stored: &VersionedSettings,
    store: &Store,
    clock: &dyn Clock,
) -> anyhow::Result<()> {
    let is_blank = store.recipients().await?.is_empty() && store.count_users().await? == 0;
    if is_blank && !config.valid_recipients().listed().is_empty() {
        return reseed_settings(config, stored, store, clock).await;
    }

    let ignored = ignored_variables(config, &stored.settings);
    if !ignored.is_empty() {
        let names = ignored.join(", ");
        tracing::info!("ignoring {names}: admin panel settings take precedence after the first start");
    }
    Ok(())
}

async fn reseed_settings(
    config: &FirstStartSettings,
    stored: &VersionedSettings,
    store: &Store,
    clock: &dyn Clock,
) -> anyhow::Result<()> {
    let mut settings = initial_settings(config)?;
    if settings.business_name == NotificationSettings::default().business_name {
        settings.business_name.clone_from(&stored.settings.business_name);
    }

    let detail = audit::diff(&serde_json::to_value(&stored.settings)?, &serde_json::to_value(&settings)?);
    let change = SettingsChange {
        settings: &settings,
        version: stored.version,
        entry: &audit::entry(
            clock,
            &Actor::system("start"),
            "settings.update",
            "settings:notifications",
            detail,
        ),
        event: &settings_changed(clock).traced(RequestTrace::generate().traceparent()).into(),
        now: clock.now(),
        lease_until: clock.now(),
    };

    store.update_settings(&change).await?;
    Ok(())
}

/// The environment variables whose values differ from the panel's.
fn ignored_variables(config: &FirstStartSettings, stored: &NotificationSettings) -> Vec<&'static str> {
    let name = config.business_name.trim();
    [
        (
            "BUSINESS_NAME",
            name != NotificationSettings::default().business_name && name != stored.business_name,
        ),
        ("TIME_ZONE", config.time_zone.is_some() && config.time_zone != stored.time_zone),
    ]
    .into_iter()
    .filter_map(|(variable, is_ignored)| is_ignored.then_some(variable))
    .collect()
}
