//! TOTP and passkeys.

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ChallengeId, PasskeyId, Timestamp, UserId};
use diesel::prelude::*;
use serde_json::Value;

use crate::schema::{passkeys, totp};
use crate::sql::SqlJson;

#[derive(Clone, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = totp)]
pub struct Totp {
    pub secret: Vec<u8>,
    /// `None` until the user has entered a valid code; login asks for codes only after that.
    pub confirmed_at: Option<Timestamp>,
}

impl std::fmt::Debug for Totp {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Totp").field("confirmed_at", &self.confirmed_at).finish_non_exhaustive()
    }
}

#[derive(Clone, Debug, PartialEq, Queryable, Selectable)]
#[diesel(table_name = passkeys)]
pub struct Passkey {
    pub id: PasskeyId,
    pub user_id: UserId,
    pub credential_id: Vec<u8>,
    /// Public key and counters, as serialized by the WebAuthn library.
    #[diesel(deserialize_as = SqlJson)]
    pub credential: Value,
    pub name: String,
    pub created_at: Timestamp,
    pub last_used_at: Option<Timestamp>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AddPasskeyOutcome {
    Done,
    AlreadyRegistered,
    TooMany,
}

/// Per user.
pub const PASSKEYS_MAX: i64 = 20;

/// Maximum pending challenges. Each is about 1 KB.
pub const CHALLENGES_MAX: i64 = 10_000;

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
    /// The WebAuthn state used to verify the response.
    pub state: &'a Value,
    pub expires_at: Timestamp,
}
