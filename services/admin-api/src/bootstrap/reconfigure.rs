//! Applies what has changed in `OWNER_PHONE_NUMBER`, `MANAGER_PHONE_NUMBERS`, and `SMS_NOTIFICATION_TYPES` since the
//! last start, in one transaction.

use std::collections::BTreeSet;

use anyhow::bail;
use deskbell_domain::Clock;
use deskbell_domain::notices::kind::NoticeType;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::Recipient;
use deskbell_events::admin::settings_changed;
use deskbell_runtime::settings::{FirstStartSettings, SeedRecipients};
use deskbell_store::model::configured_values::{ConfigurationChange, ConfiguredValues};
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::{EditRecipient, SettingsChange, Store};
use serde_json::{Value, json};

use super::configured_recipients::{Edit, RecipientChanges, Team};
use super::initial_notice_types;
use crate::audit::{self, Actor};

/// A retry follows a change by another replica or an admin, so one is nearly always enough.
const ATTEMPTS_MAX: usize = 5;

pub(super) async fn run(config: &FirstStartSettings, store: &Store, clock: &dyn Clock) -> anyhow::Result<()> {
    if let Err(error) = config.seed_recipients() {
        tracing::warn!(error = %error, "ignoring an invalid phone number, along with the rest of its list");
    }

    for _ in 0..ATTEMPTS_MAX {
        let previous = store.record_first_values(&updated(ConfiguredValues::default(), config)).await?;
        let current = updated(previous.clone(), config);
        if current == previous {
            return Ok(());
        }
        if apply(&previous, &current, store, clock).await? {
            tracing::info!("applied the changed phone numbers or notification types; see the audit log");
            return Ok(());
        }
    }
    bail!(
        "couldn't apply the changed phone numbers or notification types, because the settings keep changing"
    )
}

/// An empty or invalid variable keeps its last value.
fn updated(mut values: ConfiguredValues, config: &FirstStartSettings) -> ConfiguredValues {
    let SeedRecipients { owner, managers } = config.valid_recipients();
    if let Some(owner) = owner {
        values.owner = Some(owner.as_e164().to_owned());
    }
    if !managers.is_empty() {
        values.managers = managers.iter().map(|phone| phone.as_e164().to_owned()).collect();
    }
    if config.are_types_set && !config.types.is_empty() {
        values.types = initial_notice_types(config);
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
            &Actor::system("start"),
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
    audit::entry(clock, &Actor::system("start"), action, format!("recipient:{}", recipient.id), detail)
}
