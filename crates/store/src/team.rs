//! Users, their sessions and credentials, and recipients.

use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::time_off::TimeOff;
use deskbell_domain::team::token::TokenHash;
use deskbell_domain::{
    ChallengeId, Clock, InvitationId, PasskeyId, RecipientId, TimeOffId, Timestamp, UserId,
};
use serde_json::Value;

use crate::backend::{Store, methods};
use crate::error::StoreResult;
use crate::model::account::{
    EditUser, OpenSession, Setup, SetupOutcome, SignInStatus, SignInStatuses, UserEditOutcome,
};
use crate::model::admin::AuditEntry;
use crate::model::claim::PlanUnreachable;
use crate::model::credential::{AddPasskeyOutcome, NewChallenge, Passkey, Totp, TotpConfirmation};
use crate::model::invitation::{
    AcceptInvitation, AcceptInvitationOutcome, DescribeAccepted, Invitation, InviteOutcome,
};
use crate::model::recipient::{EditRecipient, RecipientEditOutcome};
use crate::model::user::{Session, Teammate, User};

methods! {
    in team:

    pub read totp(user: UserId) -> Option<Totp> = credentials::totp;
    pub change begin_totp(user: UserId, secret: &[u8], now: Timestamp) -> bool = credentials::begin_totp;
    pub change confirm_totp(confirmation: &TotpConfirmation<'_>, entry: &AuditEntry) -> bool
        = credentials::confirm_totp;
    pub change use_totp_step(user: UserId, step: i64) -> bool = credentials::use_totp_step;
    pub change use_recovery_code(user: UserId, code: TokenHash, entry: &AuditEntry) -> bool
        = credentials::use_recovery_code;
    pub change disable_totp(user: UserId, entry: &AuditEntry) -> bool = credentials::disable_totp;
    pub change add_challenge(challenge: &NewChallenge<'_>, now: Timestamp) -> bool = credentials::add_challenge;
    pub change consume_challenge(id: ChallengeId, user: Option<UserId>, now: Timestamp) -> Option<Value>
        = credentials::consume_challenge;
    pub change purge_challenges(before: Timestamp) -> usize = credentials::purge_challenges;
    pub change add_passkey(passkey: &Passkey, entry: &AuditEntry) -> AddPasskeyOutcome = credentials::add_passkey;
    pub read user_passkeys(user: UserId) -> Vec<Passkey> = credentials::user_passkeys;
    pub read passkey(credential_id: &[u8]) -> Option<Passkey> = credentials::passkey;
    pub change record_passkey_use(id: PasskeyId, credential: &Value, now: Timestamp) -> ()
        = credentials::record_passkey_use;
    /// Returns false if the user has no such passkey.
    pub change remove_passkey(user: UserId, id: PasskeyId, entry: &AuditEntry) -> bool = credentials::remove_passkey;

    pub change add_invitation(invitation: &Invitation, token: TokenHash, entry: &AuditEntry) -> InviteOutcome
        = invitations::add_invitation;
    pub read invitations() -> Vec<Invitation> = invitations::invitations;
    pub read peek_invitation(token: TokenHash) -> Option<Invitation> = invitations::peek_invitation;
    pub change revoke_invitation(id: InvitationId, entry: &AuditEntry) -> bool = invitations::revoke_invitation;
    pub change accept_invitation(accept: &AcceptInvitation<'_>, describe: &DescribeAccepted<'_>) -> AcceptInvitationOutcome
        = invitations::accept_invitation;
    pub change purge_invitations(before: Timestamp) -> usize = invitations::purge_invitations;

    /// Returns false if the number is taken.
    pub change add_recipient(recipient: &Recipient, entry: &AuditEntry) -> bool = recipients::add_recipient;
    /// Changing the number revokes the links sent to the old one.
    pub change edit_recipient(id: RecipientId, edit: &EditRecipient<'_>, now: Timestamp) -> RecipientEditOutcome
        = recipients::edit_recipient;
    /// `None` unless `ids` are exactly the existing recipients.
    pub change reorder_recipients(ids: &[RecipientId], entry: &AuditEntry) -> Option<Vec<Recipient>>
        = recipients::reorder_recipients;
    /// Also revokes their links. Returns false if there is no such recipient.
    pub change remove_recipient(id: RecipientId, entry: &AuditEntry) -> bool = recipients::remove_recipient;
    pub change plan_unreachable_notices(now: Timestamp, plan: &PlanUnreachable<'_>) -> usize
        = recipients::plan_unreachable_notices;
    /// The owner comes first.
    pub read recipients() -> Vec<Recipient> = recipients::recipients;

    pub change add_session(token: TokenHash, session: &Session, entry: &AuditEntry) -> () = sessions::add_session;
    pub read session(token: TokenHash, now: Timestamp) -> Option<(Session, User)> = sessions::session;
    pub change end_session(token: TokenHash) -> () = sessions::end_session;
    pub change purge_sessions(before: Timestamp) -> usize = sessions::purge_sessions;
    pub change confirm_session(token: TokenHash, now: Timestamp) -> () = sessions::confirm_session;
    pub change extend_session(token: TokenHash, until: Timestamp) -> () = sessions::extend_session;
    pub read user_sessions(id: UserId, now: Timestamp, limit: i64) -> Vec<OpenSession> = sessions::user_sessions;
    /// Returns false if the user has no such session.
    pub change revoke_session(id: UserId, token: TokenHash, entry: &AuditEntry) -> bool = sessions::revoke_session;
    /// Returns how many sessions ended.
    pub change revoke_all_sessions(id: UserId, entry: &AuditEntry) -> usize = sessions::revoke_all_sessions;

    pub change add_setup_code(code: TokenHash, now: Timestamp) -> () = setup::add_setup_code;
    pub read is_valid_setup_code(code: TokenHash) -> bool = setup::is_valid_setup_code;
    pub change set_up(setup: &Setup<'_>) -> SetupOutcome = setup::set_up;

    pub change add_user(user: &User, entry: &AuditEntry) -> bool = users::add_user;
    pub change change_password(user: &User, hash: &str, entry: &AuditEntry) -> () = users::change_password;
    /// All users, oldest first.
    pub read teammates(limit: i64) -> Vec<Teammate> = users::teammates;
    /// False if the recipient has too many.
    pub change add_time_off(recipient: RecipientId, time_off: &TimeOff, entry: &AuditEntry) -> bool = time_off::add_time_off;
    pub change remove_time_off(id: TimeOffId, entry: &AuditEntry) -> () = time_off::remove_time_off;
    pub change purge_time_off(before: Timestamp) -> usize = time_off::purge_time_off;
    /// Also records time off for the user's recipient, if they have one.
    pub change set_away(id: UserId, until: Option<Timestamp>, clock: &dyn Clock) -> () = time_off::set_away;
    pub read count_users() -> i64 = users::count_users;
    /// Oldest first.
    pub read users(limit: i64) -> Vec<User> = users::users;
    /// `email` must be lower case.
    pub read user_by_email(email: &str) -> Option<User> = users::user_by_email;
    pub read user(id: UserId) -> Option<User> = users::user;
    pub read browser_key(id: UserId) -> Option<String> = users::browser_key;
    pub read sign_in_statuses() -> SignInStatuses = users::sign_in_statuses;
    pub read sign_in_status(id: UserId) -> (SignInStatus, Option<Timestamp>) = users::sign_in_status;
    change edit_team_member(id: UserId, user: &EditUser<'_>, recipient: Option<&EditRecipient<'_>>) -> UserEditOutcome
        = users::edit_team_member;
}

impl Store {
    pub async fn recipient_for_user(&self, user: UserId) -> StoreResult<Option<Recipient>> {
        Ok(self.recipients().await?.into_iter().find(|recipient| recipient.user_id == Some(user)))
    }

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
}
