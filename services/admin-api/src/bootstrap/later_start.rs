//! Handles first-start settings when the database is already seeded.
//!
//! Phone numbers still apply while there are no recipients, so a typo can be fixed in the configuration. If
//! there are no users either, the business name and country also apply, since the Debian package starts
//! before it's configured. Other settings that differ from the admin panel are logged as ignored.

use deskbell_domain::Clock;
use deskbell_domain::people::recipient::{Recipient, RecipientRole};
use deskbell_domain::settings::NotificationSettings;
use deskbell_http::RequestTrace;
use deskbell_runtime::settings::FirstStartSettings;
use deskbell_store::model::admin::VersionedSettings;
use deskbell_store::{SettingsChange, Store};

use super::{first_settings, types_of, without_repeats};
use crate::audit::{self, Actor};
use crate::events;

pub(super) async fn run(
    first: &FirstStartSettings,
    stored: &VersionedSettings,
    store: &Store,
    clock: &dyn Clock,
) -> anyhow::Result<()> {
    let listed = store.recipients().await?;
    let people = match first.first_recipients() {
        Ok(numbers) => without_repeats(numbers, clock),
        Err(error) => {
            // Not fatal: earlier releases ignored a bad number, and there may be other recipients.
            tracing::warn!(error = %error, "a configured phone number can't receive texts");
            Vec::new()
        }
    };
    if listed.is_empty() && !people.is_empty() {
        if store.count_users().await? == 0 {
            seed_again(first, stored, store, clock).await?;
        }
        return add(&people, store, clock).await;
    }
    let passed_over = passed_over(first, &stored.settings, &listed, &people);
    if !passed_over.is_empty() {
        let names = passed_over.join(", ");
        tracing::info!("ignoring {names}: admin panel settings take precedence after the first start");
    }
    Ok(())
}

async fn seed_again(
    first: &FirstStartSettings,
    stored: &VersionedSettings,
    store: &Store,
    clock: &dyn Clock,
) -> anyhow::Result<()> {
    let mut settings = first_settings(first)?;
    if settings.business_name == NotificationSettings::default().business_name {
        settings.business_name.clone_from(&stored.settings.business_name);
    }
    let detail =
        audit::difference(&serde_json::to_value(&stored.settings)?, &serde_json::to_value(&settings)?);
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
        event: &events::settings_changed(clock, RequestTrace::fresh()),
        now: clock.now(),
        lease_until: clock.now(),
    };
    store.change_settings(&change).await?;
    Ok(())
}

async fn add(people: &[Recipient], store: &Store, clock: &dyn Clock) -> anyhow::Result<()> {
    for person in people {
        let target = format!("recipient:{}", person.id);
        let entry =
            audit::entry(clock, &Actor::system("start"), "recipient.create", target, audit::about(person));
        store.add_recipient(person, &entry).await?;
    }
    tracing::info!(recipients = people.len(), "no recipients found; added the configured phone numbers");
    Ok(())
}

/// The environment variables whose values differ from the panel's.
fn passed_over(
    first: &FirstStartSettings,
    stored: &NotificationSettings,
    listed: &[Recipient],
    people: &[Recipient],
) -> Vec<&'static str> {
    let is_missing = |role| {
        people.iter().any(|one| one.role == role && !listed.iter().any(|known| known.phone == one.phone))
    };
    let unset = NotificationSettings::default();
    let name = first.business_name.trim();
    let types = types_of(first);
    [
        ("OWNER_PHONE_NUMBER", is_missing(RecipientRole::Owner)),
        ("MANAGER_PHONE_NUMBERS", is_missing(RecipientRole::Manager)),
        ("BUSINESS_NAME", name != unset.business_name && name != stored.business_name),
        ("SMS_NOTIFICATION_TYPES", types != unset.types && types != stored.types),
        ("TIME_ZONE", first.time_zone.is_some() && first.time_zone != stored.time_zone),
    ]
    .into_iter()
    .filter_map(|(variable, is_passed_over)| is_passed_over.then_some(variable))
    .collect()
}
