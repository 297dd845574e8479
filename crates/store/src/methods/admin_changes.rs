//! Changes to settings and people that also affect chats, links, or rotations.

use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{RecipientId, Timestamp, UserId};

use crate::backend::{Store, methods};
use crate::error::{StoreResult, retry_deadlocks};
use crate::model::account::{EditUser, UserEditOutcome};
use crate::model::configured_values::{ConfigurationChange, ConfiguredValues};
use crate::model::invitation::{AcceptInvitation, AcceptInvitationOutcome, DescribeAccepted, Invitation};
use crate::model::recipient::{EditRecipient, RecipientEditOutcome};
use crate::model::settings_and_audit::{AuditEntry, SettingsChange};

methods! {
    in admin_changes:

    change update_settings_once(change: &SettingsChange<'_>) -> Option<i64> => settings_changes;
    pub change seed_settings(settings: &NotificationSettings, recipients: &[Recipient], now: Timestamp) -> bool => settings_changes;
    /// Returns the values of the last start. On the first start, and after an upgrade, a restore, or a move, there are
    /// none, so it records and returns `values`.
    pub change record_first_values(values: &ConfiguredValues) -> ConfiguredValues => configuration_changes;
    /// Returns false, and changes nothing, if another process has changed the values or the settings meanwhile.
    pub change apply_configuration(change: &ConfigurationChange<'_>) -> bool => configuration_changes;

    /// Returns false if the number is taken.
    pub change add_recipient(recipient: &Recipient, entry: &AuditEntry) -> bool => recipient_changes;
    /// Changing the number revokes the links sent to the old one.
    pub change edit_recipient(id: RecipientId, edit: &EditRecipient<'_>, now: Timestamp) -> RecipientEditOutcome => recipient_changes;
    /// `None` unless `ids` are exactly the existing recipients.
    pub change reorder_recipients(ids: &[RecipientId], entry: &AuditEntry) -> Option<Vec<Recipient>> => recipient_changes;
    /// Also revokes their links. Returns false if there is no such recipient.
    pub change remove_recipient(id: RecipientId, entry: &AuditEntry) -> bool => recipient_changes;
    change edit_team_member(id: UserId, user: &EditUser<'_>, recipient: Option<&EditRecipient<'_>>) -> UserEditOutcome => user_changes;
    pub change begin_password_reset(id: UserId, reset: &Invitation, token: TokenHash, entry: &AuditEntry) -> Vec<String> => password_reset;
    pub change accept_invitation(accept: &AcceptInvitation<'_>, describe: &DescribeAccepted<'_>) -> AcceptInvitationOutcome => accept_invitation;
}

impl Store {
    pub async fn edit_user(&self, id: UserId, edit: &EditUser<'_>) -> StoreResult<UserEditOutcome> {
        self.edit_team_member(id, edit, None).await
    }

    pub async fn edit_user_and_recipient(
        &self,
        id: UserId,
        edit: &EditUser<'_>,
        edit_recipient: &EditRecipient<'_>,
    ) -> StoreResult<UserEditOutcome> {
        self.edit_team_member(id, edit, Some(edit_recipient)).await
    }

    /// Returns the new version, or `None` if the change's version is stale.
    pub async fn update_settings(&self, change: &SettingsChange<'_>) -> StoreResult<Option<i64>> {
        retry_deadlocks(|| self.update_settings_once(change)).await
    }
}
