//! Handles first-start settings when the database is already seeded.
//!
//! Phone numbers still apply while there are no recipients, so a typo can be fixed in the configuration. If
//! there are no users either, the business name and country also apply, since the Debian package starts
//! before it's configured. Other settings that differ from the admin panel are logged as ignored.

use deskbell_domain::Clock;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_events::admin::settings_changed;
use deskbell_http::RequestTrace;
use deskbell_runtime::settings::FirstStartSettings;
use deskbell_store::model::settings_and_audit::VersionedSettings;
use deskbell_store::{SettingsChange, Store};

use super::{initial_notice_types, initial_recipients, initial_settings};
use crate::audit::{self, Actor};

pub(super) async fn run(
    config: &FirstStartSettings,
    stored: &VersionedSettings,
    store: &Store,
    clock: &dyn Clock,
) -> anyhow::Result<()> {
    let existing = store.recipients().await?;
    let configured = match config.seed_recipients() {
        Ok(numbers) => initial_recipients(numbers, clock),
        Err(error) => {
            // Not fatal: earlier releases ignored a bad number, and there may be other recipients.
            tracing::warn!(error = %error, "a configured phone number can't receive texts");
            Vec::new()
        }
    };

    if existing.is_empty() && !configured.is_empty() {
        if store.count_users().await? == 0 {
            reseed_settings(config, stored, store, clock).await?;
        }
        return add_recipients(&configured, store, clock).await;
    }

    let ignored = ignored_variables(config, &stored.settings, &existing, &configured);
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

async fn add_recipients(configured: &[Recipient], store: &Store, clock: &dyn Clock) -> anyhow::Result<()> {
    for recipient in configured {
        let target = format!("recipient:{}", recipient.id);
        let entry = audit::entry(
            clock,
            &Actor::system("start"),
            "recipient.create",
            target,
            audit::recipient_detail(recipient),
        );
        store.add_recipient(recipient, &entry).await?;
    }
    tracing::info!(recipients = configured.len(), "no recipients found; added the configured phone numbers");
    Ok(())
}

/// The environment variables whose values differ from the panel's.
fn ignored_variables(
    config: &FirstStartSettings,
    stored: &NotificationSettings,
    existing: &[Recipient],
    configured: &[Recipient],
) -> Vec<&'static str> {
    let is_missing = |role| {
        configured.iter().any(|recipient| {
            recipient.role == role && !existing.iter().any(|known| known.phone == recipient.phone)
        })
    };

    let defaults = NotificationSettings::default();
    let name = config.business_name.trim();
    let types = initial_notice_types(config);

    [
        ("OWNER_PHONE_NUMBER", is_missing(RecipientRole::Owner)),
        ("MANAGER_PHONE_NUMBERS", is_missing(RecipientRole::Manager)),
        ("BUSINESS_NAME", name != defaults.business_name && name != stored.business_name),
        ("SMS_NOTIFICATION_TYPES", types != defaults.types && types != stored.types),
        ("TIME_ZONE", config.time_zone.is_some() && config.time_zone != stored.time_zone),
    ]
    .into_iter()
    .filter_map(|(variable, is_ignored)| is_ignored.then_some(variable))
    .collect()
}
