//! Imports users, recipients, and settings. Existing people, matched by email or phone number, keep their
//! IDs.

use std::collections::{HashMap, HashSet};

use anyhow::{Context as _, bail, ensure};
use deskbell_domain::auto_replies::AutoReplySettings;
use deskbell_domain::business::widget_settings::WidgetSettings;
use deskbell_domain::conversations::message_input::normalize_email;
use deskbell_domain::conversations::quick_reply::QuickReplies;
use deskbell_domain::integrations::PostChatSettings;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::{DisabledReason, Recipient};
use deskbell_domain::team::time_off::TimeOff;
use deskbell_domain::text::line::preview;
use deskbell_domain::{Clock, RecipientId, Timestamp, UserId};
use deskbell_store::Store;
use deskbell_store::model::user::User;
use secrecy::SecretString;
use serde::Deserialize as _;
use serde_json::Value;

use super::{ImportOptions, check_times};
use crate::audit::{self, Actor};
use crate::bootstrap::generate_password;
use crate::credentials::email_and_name::EmailAddress;
use crate::credentials::passwords::{NewPassword, Passwords};
use crate::export::format::{RecipientLine, TimeOffLine, UserLine};
use crate::login::find_user;

const NAME_MAX: usize = 100;

pub(super) struct BusinessImporter<'a> {
    store: &'a Store,
    clock: &'a dyn Clock,
    options: ImportOptions,
    /// Maps IDs in the file to IDs in this database.
    users: HashMap<UserId, UserId>,
    recipients: HashMap<RecipientId, RecipientId>,
    active: HashSet<UserId>,
}

impl<'a> BusinessImporter<'a> {
    pub(super) fn new(store: &'a Store, clock: &'a dyn Clock, options: ImportOptions) -> Self {
        Self {
            store,
            clock,
            options,
            users: HashMap::new(),
            recipients: HashMap::new(),
            active: HashSet::new(),
        }
    }

    pub(super) fn user(&self, id: UserId) -> UserId {
        self.listed_user(id).unwrap_or(id)
    }

    /// `None` if the file has no line for this user.
    pub(super) fn listed_user(&self, id: UserId) -> Option<UserId> {
        self.users.get(&id).copied()
    }

    pub(super) fn recipient(&self, id: RecipientId) -> RecipientId {
        self.recipients.get(&id).copied().unwrap_or(id)
    }

    pub(super) fn is_active(&self, id: UserId) -> bool {
        self.active.contains(&id)
    }

    /// Returns whether the user is new. New users get a random password.
    pub(super) async fn add_user(&mut self, line: UserLine) -> anyhow::Result<bool> {
        let email = EmailAddress::parse(&line.email).context("email")?;
        if let Some(existing) = self.store.user(line.id).await?.or(find_user(self.store, &email).await?) {
            self.users.insert(line.id, existing.id);
            if existing.disabled_at.is_none() {
                self.active.insert(existing.id);
            }
            return Ok(false);
        }

        let is_active = line.active && self.options.with_settings;
        let now = self.clock.now();
        self.users.insert(line.id, line.id);
        if is_active {
            self.active.insert(line.id);
        }
        if self.options.is_dry_run {
            return Ok(true);
        }

        let password = NewPassword::try_from(SecretString::from(generate_password()))?;
        let user = User {
            id: line.id,
            email: email.into_string(),
            name: preview(&line.name, NAME_MAX),
            role: line.role,
            password_hash: Passwords::new().hash(password, "the password").await?,
            created_at: now,
            disabled_at: if is_active { None } else { Some(now) },
        };

        let entry = audit::entry(
            self.clock,
            &Actor::system("import"),
            "user.create",
            audit::user_target(user.id),
            audit::user_detail(&user),
        );
        Ok(self.store.add_user(&user, &entry).await?)
    }

    pub(super) async fn add_recipient(
        &mut self,
        line: RecipientLine,
        exported_at: Timestamp,
    ) -> anyhow::Result<bool> {
        check_times(line.verified_at.into_iter().chain([exported_at]))?;
        let phone = PhoneNumber::from_e164_stored(&line.phone).context("phone")?;

        let existing = self.store.recipients().await?;
        if let Some(existing) =
            existing.iter().find(|existing| existing.id == line.id || existing.phone == phone)
        {
            self.recipients.insert(line.id, existing.id);
            let has_opted_out =
                existing.phone == phone && line.disabled_reason == Some(DisabledReason::OptedOut);
            if has_opted_out && self.options.with_settings && !self.options.is_dry_run {
                self.store.import_recipient_opt_out(existing.id, exported_at).await?;
            }
            return Ok(false);
        }

        if self.options.is_dry_run || !self.options.with_settings {
            return Ok(self.options.with_settings);
        }

        let is_free = |user: &UserId| {
            self.is_active(*user) && existing.iter().all(|existing| existing.user_id != Some(*user))
        };
        let person = Recipient {
            id: line.id,
            name: preview(&line.name, NAME_MAX),
            user_id: line.user_id.map(|user| self.user(user)).filter(is_free),
            phone,
            email: line.email.as_deref().and_then(normalize_email),
            email_when: line.email_when,
            role: line.role,
            types: line.types,
            quiet_hours: line.quiet_hours,
            position: line.position,
            verified_at: line.verified_at,
            // Earlier releases also disabled phones that were merely off. A bad number is soon disabled again.
            disabled_reason: line.disabled_reason.filter(|reason| *reason == DisabledReason::OptedOut),
            texts_fail: line.disabled_reason == Some(DisabledReason::BadNumber),
            has_device: false,
            text_after_s: line.text_after_s.into(),
            time_off: Vec::new(),
            created_at: self.clock.now(),
        };

        let target = format!("recipient:{}", person.id);
        let entry = audit::entry(
            self.clock,
            &Actor::system("import"),
            "recipient.create",
            target,
            audit::recipient_detail(&person),
        );
        Ok(self.store.add_recipient(&person, &entry).await?)
    }

    pub(super) async fn add_time_off(&self, line: TimeOffLine) -> anyhow::Result<()> {
        let TimeOffLine { id, recipient_id, covered_by, from, until, created_by } = line;
        check_times([from])?;
        ensure!(from <= until, "time off can't end before it starts");
        if self.options.with_settings && !self.options.is_dry_run {
            let substitute = covered_by.map(|person| self.recipient(person));
            let time_off = TimeOff {
                id,
                substitute,
                from,
                until,
                created_by: created_by.and_then(|user| self.listed_user(user)),
            };
            self.store.import_time_off(self.recipient(recipient_id), &time_off, self.clock.now()).await?;
        }
        Ok(())
    }

    /// Returns whether the section differs from the stored one.
    pub(super) async fn replace_section(&self, name: &str, value: &Value) -> anyhow::Result<bool> {
        if !self.options.with_settings {
            return Ok(false);
        }

        // Groups name their members by id.
        let remap_id = |text: String, (old, new): (&RecipientId, &RecipientId)| {
            text.replace(&old.to_string(), &new.to_string())
        };
        let value: Value = serde_json::from_str(&self.recipients.iter().fold(value.to_string(), remap_id))?;

        match name {
            "notifications" => NotificationSettings::deserialize(&value)?.validate()?,
            "site" => drop(WidgetSettings::deserialize(&value)?),
            "quick_replies" => drop(QuickReplies::deserialize(&value)?),
            "auto_answers" => drop(AutoReplySettings::deserialize(&value)?),
            "after_chat" => drop(PostChatSettings::deserialize(&value)?.validated()?),
            _ => bail!("unknown settings section {name:?}"),
        }

        let is_new = self.store.export_sections(&[name]).await?.iter().all(|(_, stored)| *stored != value);
        if is_new && !self.options.is_dry_run {
            self.store.import_section(name, &value, self.clock.now()).await?;
        }
        Ok(is_new)
    }
}
