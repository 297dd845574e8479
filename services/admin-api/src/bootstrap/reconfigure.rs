//! Applies what has changed in `OWNER_PHONE_NUMBER`, `MANAGER_PHONE_NUMBERS`, and `SMS_NOTIFICATION_TYPES` since the
//! last start, in one transaction.

use std::collections::BTreeSet;

use anyhow::bail;
use deskbell_domain::Clock;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_events::admin::settings_changed;
use deskbell_runtime::Settings;
use deskbell_runtime::settings::{FirstStartSettings, SeedRecipients, SettingsError};
use deskbell_store::model::configured_values::{ConfigurationChange, ConfiguredValues};
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::{EditRecipient, SettingsChange, Store};
use serde_json::{Value, json};

use super::configured_recipients::{Edit, RecipientChanges, Team};
use crate::audit::{self, Actor};

/// Who made the change, in the audit log.
const ACTOR: &str = "server settings";
/// A retry follows a change by another replica or an admin, so one is nearly always enough.
const ATTEMPTS_MAX: usize = 5;

pub(super) async fn run(settings: &Settings, store: &Store, clock: &dyn Clock) -> anyhow::Result<()> {
    let config = &settings.notifications;
    let first_values = updated(ConfiguredValues::default(), config.valid_recipients(), config);
    let numbers = usable_numbers(settings, store).await?;

    for _ in 0..ATTEMPTS_MAX {
        let previous = store.record_first_values(&first_values).await?;
        let current = updated(previous.clone(), numbers.clone(), config);
        if current == previous {
            return Ok(());
        }
        if apply(&previous, &current, store, clock).await? {
            let has_new_values = current
                != ConfiguredValues { are_managers_removable: current.are_managers_removable, ..previous };
            if has_new_values {
                tracing::info!("applied the changed phone numbers or notification types; see the audit log");
            }
            return Ok(());
        }
    }
    bail!(
        "couldn't apply the changed phone numbers or notification types, because the settings keep changing"
    )
}

/// A variable counts as absent if it has an invalid number, or the business's own, whose texts no one would read.
async fn usable_numbers(settings: &Settings, store: &Store) -> anyhow::Result<SeedRecipients> {
    for problem in settings.notifications.seed_recipients().err().iter().flat_map(SettingsError::problems) {
        tracing::warn!("ignoring {}: {}", problem.name, problem.detail);
    }

    let own_numbers = settings.sms_provider().map_or_default(|provider| provider.own_numbers());
    let valid = settings.notifications.valid_recipients();
    let mut usable = valid.clone();
    for (phone, role) in valid.listed() {
        // As a separate service, admin-api has no Twilio settings. The notifier records its number.
        let number = phone.as_e164();
        if own_numbers.iter().any(|own| own == number) || store.is_known_sender(number).await? {
            tracing::warn!(
                "ignoring {}: it has your business's Twilio number",
                SeedRecipients::variable_for(role)
            );
            match role {
                RecipientRole::Owner => usable.owner = None,
                RecipientRole::Manager => usable.managers.clear(),
            }
        }
    }
    Ok(usable)
}

/// An absent or invalid variable keeps its last value. So does an empty owner or list of types, which would silence texts.
fn updated(
    mut values: ConfiguredValues,
    numbers: SeedRecipients,
    config: &FirstStartSettings,
) -> ConfiguredValues {
    let SeedRecipients { owner, managers } = numbers;
    if let Some(owner) = owner {
        values.owner = Some(owner.as_e164().to_owned());
    }
    if !managers.is_empty() {
        values.managers = managers.iter().map(|phone| phone.as_e164().to_owned()).collect();
        values.are_managers_removable = true;
    } else if config.is_manager_list_emptied() && values.are_managers_removable {
        values.managers.clear();
    }
    if config.are_types_set && !config.types.is_empty() {
        values.types = config.notice_types();
    }
    values
}

async fn apply(
    previous: &ConfiguredValues,
    current: &ConfiguredValues,
    store: &Store,
    clock: &dyn Clock,
) -> anyhow::Result<bool> {
    let now = clock.now();
    let RecipientChanges { edited, added, removed } =
        recipient_changes(previous, current, store, clock).await?;

    let stored = store.settings().await?;
    let types = changed_types(&stored.settings.types, &previous.types, &current.types);
    let detail = json!({ "types": { "from": stored.settings.types, "to": types } });
    let settings = SettingsChange {
        settings: &NotificationSettings { types, ..stored.settings.clone() },
        version: stored.version,
        entry: &audit::entry(
            clock,
            &Actor::system(ACTOR),
            "settings.update",
            "settings:notifications",
            detail,
        ),
        event: &settings_changed(clock).into(),
        now,
        lease_until: now,
    };

    let entry = |action, recipient: &Recipient| {
        recipient_entry(clock, action, recipient, audit::recipient_detail(recipient))
    };
    let change = ConfigurationChange {
        previous,
        current,
        settings: (settings.settings.types != stored.settings.types).then_some(settings),
        edited: edited.into_iter().map(|(id, edit)| (id, audited(edit, clock))).collect(),
        added: added
            .iter()
            .map(|recipient| (recipient.clone(), entry("recipient.create", recipient)))
            .collect(),
        removed: removed
            .iter()
            .map(|recipient| (recipient.id, entry("recipient.delete", recipient)))
            .collect(),
        now,
    };
    Ok(store.apply_configuration(&change).await?)
}

async fn recipient_changes(
    previous: &ConfiguredValues,
    current: &ConfiguredValues,
    store: &Store,
    clock: &dyn Clock,
) -> anyhow::Result<RecipientChanges> {
    let recipients = store.recipients().await?;
    let mut disabled_users = Vec::new();
    for id in recipients.iter().filter_map(|recipient| recipient.user_id) {
        if store.user(id).await?.is_some_and(|user| user.disabled_at.is_some()) {
            disabled_users.push(id);
        }
    }

    let team = Team { recipients: &recipients, disabled_users: &disabled_users };
    Ok(RecipientChanges::between(&numbers(previous)?, &numbers(current)?, &team, clock))
}

fn numbers(values: &ConfiguredValues) -> anyhow::Result<SeedRecipients> {
    let parse = |number: &String| PhoneNumber::from_e164_stored(number);
    Ok(SeedRecipients {
        owner: values.owner.as_ref().map(parse).transpose()?,
        managers: values.managers.iter().map(parse).collect::<Result<_, _>>()?,
    })
}

/// Turns on the types that were added to the variable, and turns off those that were dropped from it.
fn changed_types(
    enabled: &BTreeSet<NoticeType>,
    before: &BTreeSet<NoticeType>,
    after: &BTreeSet<NoticeType>,
) -> BTreeSet<NoticeType> {
    // An unset variable stands for every type, so the first value replaces the whole list.
    if before.is_empty() && !after.is_empty() {
        return after.clone();
    }
    &(enabled - &(before - after)) | &(after - before)
}

fn audited(edit: Edit, clock: &dyn Clock) -> Box<EditRecipient<'_>> {
    Box::new(move |recipient| {
        let before = audit::recipient_detail(recipient);
        edit.apply(recipient, clock.now());
        let detail = audit::diff(&before, &audit::recipient_detail(recipient));
        recipient_entry(clock, "recipient.update", recipient, detail)
    })
}

fn recipient_entry(
    clock: &dyn Clock,
    action: &'static str,
    recipient: &Recipient,
    detail: Value,
) -> AuditEntry {
    audit::entry(clock, &Actor::system(ACTOR), action, format!("recipient:{}", recipient.id), detail)
}
