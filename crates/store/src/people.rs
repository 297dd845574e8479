//! Users, their sessions and credentials, and recipients.

use deskbell_domain::people::absence::Absence;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::{
    AbsenceId, ChallengeId, Clock, InvitationId, PasskeyId, RecipientId, Timestamp, UserId,
};
use serde_json::Value;

use crate::backend::{Store, methods};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;
use crate::model::claim::PlanUnreachable;
use crate::model::credential::{NewChallenge, Passkey, PasskeyAdded, Totp, TotpConfirmation};
use crate::model::invitation::{AcceptInvitation, Accepted, DescribeAccepted, Invitation, Invited};
use crate::model::person::{
    EditUser, OpenSession, Setup, SetupOutcome, SignInStatus, SignInStatuses, UserEditOutcome,
};
use crate::model::recipient::{EditRecipient, RecipientEditOutcome};
use crate::model::user::{Colleague, Session, User};

methods! {
    in people:

    pub read totp(user: UserId) -> Option<Totp> = credentials::totp;
    pub change begin_totp(user: UserId, secret: &[u8], now: Timestamp) -> bool = credentials::begin_totp;
    pub change confirm_totp(confirmation: &TotpConfirmation<'_>, entry: &AuditEntry) -> bool
        = credentials::confirm_totp;
    pub change use_totp_step(user: UserId, step: i64) -> bool = credentials::use_totp_step;
    pub change use_recovery_code(user: UserId, code: TokenHash, entry: &AuditEntry) -> bool
        = credentials::use_recovery_code;
    pub change end_totp(user: UserId, entry: &AuditEntry) -> bool = credentials::end_totp;
    pub change add_challenge(challenge: &NewChallenge<'_>, now: Timestamp) -> bool = credentials::add_challenge;
    pub change take_challenge(id: ChallengeId, user: Option<UserId>, now: Timestamp) -> Option<Value>
        = credentials::take_challenge;
    pub change forget_challenges(before: Timestamp) -> usize = credentials::forget_challenges;
    pub change add_passkey(passkey: &Passkey, entry: &AuditEntry) -> PasskeyAdded = credentials::add_passkey;
    pub read passkeys_of(user: UserId) -> Vec<Passkey> = credentials::passkeys_of;
    pub read passkey(credential_id: &[u8]) -> Option<Passkey> = credentials::passkey;
    pub change note_passkey_use(id: PasskeyId, credential: &Value, now: Timestamp) -> ()
        = credentials::note_passkey_use;
    /// Returns false if the user has no such passkey.
    pub change remove_passkey(user: UserId, id: PasskeyId, entry: &AuditEntry) -> bool = credentials::remove_passkey;

    pub change add_invitation(invitation: &Invitation, token: TokenHash, entry: &AuditEntry) -> Invited
        = invitations::add;
    pub read invitations() -> Vec<Invitation> = invitations::waiting;
    pub read peek_invitation(token: TokenHash) -> Option<Invitation> = invitations::peek;
    pub change withdraw_invitation(id: InvitationId, entry: &AuditEntry) -> bool = invitations::withdraw;
    pub change accept_invitation(accept: &AcceptInvitation<'_>, describe: &DescribeAccepted<'_>) -> Accepted
        = invitations::accept;
    pub change forget_invitations(before: Timestamp) -> usize = invitations::forget;

    /// Returns false if the number is taken.
    pub change add_recipient(recipient: &Recipient, entry: &AuditEntry) -> bool = recipients::add_recipient;
    /// Changing the number revokes the links sent to the old one.
    pub change edit_recipient(id: RecipientId, edit: &EditRecipient<'_>, now: Timestamp) -> RecipientEditOutcome
        = recipients::edit_recipient;
    /// `None` unless `ids` are exactly the existing recipients.
    pub change order_recipients(ids: &[RecipientId], entry: &AuditEntry) -> Option<Vec<Recipient>>
        = recipients::order_recipients;
    /// Also revokes their links. Returns false if there is no such recipient.
    pub change remove_recipient(id: RecipientId, entry: &AuditEntry) -> bool = recipients::remove_recipient;
    pub change tell_of_unreachable(now: Timestamp, plan: &PlanUnreachable<'_>) -> usize
        = recipients::tell_of_unreachable;
    /// The owner comes first.
    pub read recipients() -> Vec<Recipient> = recipients::list;

    pub change add_session(token: TokenHash, session: &Session, entry: &AuditEntry) -> () = sessions::begin_session;
    pub read session(token: TokenHash, now: Timestamp) -> Option<(Session, User)> = sessions::session;
    pub change end_session(token: TokenHash) -> () = sessions::delete_session;
    pub change forget_sessions(before: Timestamp) -> usize = sessions::forget_sessions;
    pub change confirm_session(token: TokenHash, now: Timestamp) -> () = sessions::confirm_session;
    pub change extend_session(token: TokenHash, until: Timestamp) -> () = sessions::extend_session;
    pub read sessions_of(id: UserId, now: Timestamp, limit: i64) -> Vec<OpenSession> = sessions::sessions_of;
    /// Returns false if the user has no such session.
    pub change end_session_of(id: UserId, token: TokenHash, entry: &AuditEntry) -> bool = sessions::end_session_of;
    /// Returns how many sessions ended.
    pub change end_sessions(id: UserId, entry: &AuditEntry) -> usize = sessions::end_sessions_audited;

    pub change add_setup_code(code: TokenHash, now: Timestamp) -> () = setup::add_setup_code;
    pub read knows_setup_code(code: TokenHash) -> bool = setup::knows_setup_code;
    pub change set_up(setup: &Setup<'_>) -> SetupOutcome = setup::set_up;

    pub change add_user(user: &User, entry: &AuditEntry) -> bool = users::add_user;
    pub change change_password(user: &User, hash: &str, entry: &AuditEntry) -> () = users::change_password;
    /// All users, oldest first.
    pub read colleagues(limit: i64) -> Vec<Colleague> = users::colleagues;
    /// False if the recipient has too many.
    pub change add_absence(whose: RecipientId, absence: &Absence, entry: &AuditEntry) -> bool = absences::add;
    pub change remove_absence(id: AbsenceId, entry: &AuditEntry) -> () = absences::remove;
    pub change forget_absences(before: Timestamp) -> usize = absences::forget;
    /// Also records time off for the user's recipient, if they have one.
    pub change set_away(id: UserId, until: Option<Timestamp>, clock: &dyn Clock) -> () = absences::set_away;
    pub read count_users() -> i64 = users::count;
    /// Oldest first.
    pub read users(limit: i64) -> Vec<User> = users::list;
    /// `email` must be lower case.
    pub read user_by_email(email: &str) -> Option<User> = users::by_email;
    pub read user(id: UserId) -> Option<User> = users::by_id;
    pub read browser_key(id: UserId) -> Option<String> = users::browser_key;
    pub read statuses() -> SignInStatuses = users::statuses;
    pub read sign_in_status(id: UserId) -> (SignInStatus, Option<Timestamp>) = users::sign_in_status;
    change edit_person(id: UserId, user: &EditUser<'_>, recipient: Option<&EditRecipient<'_>>) -> UserEditOutcome
        = users::edit;
}

impl Store {
    pub async fn recipient_of(&self, user: UserId) -> StoreResult<Option<Recipient>> {
        Ok(self.recipients().await?.into_iter().find(|recipient| recipient.user_id == Some(user)))
    }

    pub async fn edit_user(&self, id: UserId, edit: &EditUser<'_>) -> StoreResult<UserEditOutcome> {
        self.edit_person(id, edit, None).await
    }

    pub async fn edit_user_and_recipient(
        &self,
        id: UserId,
        edit: &EditUser<'_>,
        edit_recipient: &EditRecipient<'_>,
    ) -> StoreResult<UserEditOutcome> {
        self.edit_person(id, edit, Some(edit_recipient)).await
    }
}
