//! Users of the panel: invitations, changes and login credentials.

use deskbell_domain::people::token::TokenHash;
use deskbell_domain::{ChallengeId, InvitationId, PasskeyId, Timestamp, UserId};
use serde_json::Value;

use crate::audited::EditRecipient;
use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;
use crate::model::credential::{Passkey, PasskeyAdded, Totp};
use crate::model::invitation::{AcceptInvitation, Accepted, Invitation, Invited};
use crate::model::person::{
    EditUser, OpenSession, Setup, SetupOutcome, SignInStatus, SignInStatuses, UserEditOutcome,
};
use crate::model::user::User;

/// Setup codes valid at once: as many as processes may start together.
const SETUP_CODES_KEPT: i64 = 16;
/// Maximum pending invitations.
pub const INVITATIONS_MAX: i64 = 200;
/// Per user.
pub const PASSKEYS_MAX: i64 = 20;
/// Maximum pending challenges. Each is about 1 KB.
pub const CHALLENGES_MAX: i64 = 10_000;

pub type DescribeAccepted<'a> = dyn Fn(&Invitation, &User) -> AuditEntry + Send + Sync + 'a;

/// Proof that a user's authenticator app works.
#[derive(Clone, Copy)]
pub struct TotpConfirmation<'a> {
    pub user: UserId,
    pub secret: &'a [u8],
    /// The time step of the code they entered.
    pub step: i64,
    pub recovery_codes: &'a [TokenHash],
}

#[derive(Clone, Copy, Debug)]
pub struct NewChallenge<'a> {
    pub id: ChallengeId,
    /// The user adding a passkey; `None` for a login.
    pub user: Option<UserId>,
    /// What the response is verified against.
    pub state: &'a Value,
    pub expires_at: Timestamp,
}

impl Store {
    pub async fn add_setup_code(&self, code: TokenHash, now: Timestamp) -> StoreResult<()> {
        change!(self, |conn, queries| queries::people::setup::add_setup_code(
            conn,
            code,
            now,
            SETUP_CODES_KEPT
        ))
    }

    pub async fn knows_setup_code(&self, code: TokenHash) -> StoreResult<bool> {
        read!(self, |conn, queries| queries::people::setup::knows_setup_code(conn, code))
    }

    pub async fn set_up(&self, setup: &Setup<'_>) -> StoreResult<SetupOutcome> {
        change!(self, |conn, queries| queries::people::setup::set_up(conn, setup))
    }

    pub async fn edit_user(&self, id: UserId, edit: &EditUser<'_>) -> StoreResult<UserEditOutcome> {
        change!(self, |conn, queries| queries::people::users::edit(conn, id, edit, None))
    }

    pub async fn edit_user_and_recipient(
        &self,
        id: UserId,
        edit: &EditUser<'_>,
        edit_recipient: &EditRecipient<'_>,
    ) -> StoreResult<UserEditOutcome> {
        change!(self, |conn, queries| queries::people::users::edit(conn, id, edit, Some(edit_recipient)))
    }

    pub async fn statuses(&self) -> StoreResult<SignInStatuses> {
        read!(self, |conn, queries| queries::people::users::statuses(conn))
    }

    pub async fn sign_in_status(&self, id: UserId) -> StoreResult<(SignInStatus, Option<Timestamp>)> {
        read!(self, |conn, queries| queries::people::users::sign_in_status(conn, id))
    }

    pub async fn sessions_of(&self, id: UserId, now: Timestamp, limit: i64) -> StoreResult<Vec<OpenSession>> {
        read!(self, |conn, queries| queries::people::sessions::sessions_of(conn, id, now, limit))
    }

    /// Returns false if the user has no such session.
    pub async fn end_session_of(
        &self,
        id: UserId,
        token: TokenHash,
        entry: &AuditEntry,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::sessions::end_session_of(conn, id, token, entry))
    }

    /// Returns how many sessions ended.
    pub async fn end_sessions(&self, id: UserId, entry: &AuditEntry) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::people::sessions::end_sessions_audited(conn, id, entry))
    }

    pub async fn add_invitation(
        &self,
        invitation: &Invitation,
        token: TokenHash,
        entry: &AuditEntry,
    ) -> StoreResult<Invited> {
        change!(self, |conn, queries| queries::people::invitations::add(
            conn,
            invitation,
            token,
            INVITATIONS_MAX,
            entry
        ))
    }

    pub async fn invitations(&self) -> StoreResult<Vec<Invitation>> {
        read!(self, |conn, queries| queries::people::invitations::waiting(conn, INVITATIONS_MAX))
    }

    pub async fn peek_invitation(&self, token: TokenHash) -> StoreResult<Option<Invitation>> {
        read!(self, |conn, queries| queries::people::invitations::peek(conn, token))
    }

    pub async fn withdraw_invitation(&self, id: InvitationId, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::invitations::withdraw(conn, id, entry))
    }

    pub async fn accept_invitation(
        &self,
        accept: &AcceptInvitation<'_>,
        describe: &DescribeAccepted<'_>,
    ) -> StoreResult<Accepted> {
        change!(self, |conn, queries| queries::people::invitations::accept(conn, accept, describe))
    }

    pub async fn forget_invitations(&self, before: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::people::invitations::forget(conn, before))
    }

    pub async fn totp(&self, user: UserId) -> StoreResult<Option<Totp>> {
        read!(self, |conn, queries| queries::people::credentials::totp(conn, user))
    }

    pub async fn begin_totp(&self, user: UserId, secret: &[u8], now: Timestamp) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::credentials::begin_totp(conn, user, secret, now))
    }

    pub async fn confirm_totp(
        &self,
        confirmation: &TotpConfirmation<'_>,
        entry: &AuditEntry,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::credentials::confirm_totp(conn, confirmation, entry))
    }

    pub async fn use_totp_step(&self, user: UserId, step: i64) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::credentials::use_totp_step(conn, user, step))
    }

    pub async fn use_recovery_code(
        &self,
        user: UserId,
        code: TokenHash,
        entry: &AuditEntry,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::credentials::use_recovery_code(
            conn, user, code, entry
        ))
    }

    pub async fn end_totp(&self, user: UserId, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::credentials::end_totp(conn, user, entry))
    }

    pub async fn add_challenge(&self, challenge: &NewChallenge<'_>, now: Timestamp) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::credentials::add_challenge(
            conn,
            challenge,
            now,
            CHALLENGES_MAX
        ))
    }

    pub async fn take_challenge(
        &self,
        id: ChallengeId,
        user: Option<UserId>,
        now: Timestamp,
    ) -> StoreResult<Option<Value>> {
        change!(self, |conn, queries| queries::people::credentials::take_challenge(conn, id, user, now))
    }

    pub async fn forget_challenges(&self, before: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::people::credentials::forget_challenges(conn, before))
    }

    pub async fn add_passkey(&self, passkey: &Passkey, entry: &AuditEntry) -> StoreResult<PasskeyAdded> {
        change!(self, |conn, queries| queries::people::credentials::add_passkey(
            conn,
            passkey,
            PASSKEYS_MAX,
            entry
        ))
    }

    pub async fn passkeys_of(&self, user: UserId) -> StoreResult<Vec<Passkey>> {
        read!(self, |conn, queries| queries::people::credentials::passkeys_of(conn, user))
    }

    pub async fn passkey(&self, credential_id: &[u8]) -> StoreResult<Option<Passkey>> {
        read!(self, |conn, queries| queries::people::credentials::passkey(conn, credential_id))
    }

    pub async fn note_passkey_use(
        &self,
        id: PasskeyId,
        credential: &Value,
        now: Timestamp,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::people::credentials::note_passkey_use(
            conn, id, credential, now
        ))
        .map(|_| ())
    }

    /// Returns false if the user has no such passkey.
    pub async fn remove_passkey(&self, user: UserId, id: PasskeyId, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::credentials::remove_passkey(conn, user, id, entry))
    }
}
