use std::collections::BTreeSet;

use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{RecipientId, Timestamp};
use serde::{Deserialize, Serialize};

use super::recipient::EditRecipient;
use super::settings_and_audit::{AuditEntry, SettingsChange};

/// The last valid values of `OWNER_PHONE_NUMBER`, `MANAGER_PHONE_NUMBERS`, and `SMS_NOTIFICATION_TYPES`. Each is
/// empty if it has never been set. Numbers are in E.164 form.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ConfiguredValues {
    pub owner: Option<String>,
    pub managers: Vec<String>,
    /// Whether an empty variable removes `managers`. False for a list that only Deskbell 3.0 saw: it ignored an empty
    /// value, so the variable may have been emptied long ago by someone who still expects those texts.
    pub are_managers_removable: bool,
    pub types: BTreeSet<NoticeType>,
}

/// Everything that follows from a change to the [`ConfiguredValues`].
pub struct ConfigurationChange<'a> {
    pub previous: &'a ConfiguredValues,
    pub current: &'a ConfiguredValues,
    pub settings: Option<SettingsChange<'a>>,
    pub edited: Vec<(RecipientId, Box<EditRecipient<'a>>)>,
    pub added: Vec<(Recipient, AuditEntry)>,
    pub removed: Vec<(RecipientId, AuditEntry)>,
    pub now: Timestamp,
}
