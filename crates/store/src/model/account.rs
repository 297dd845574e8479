//! Users' sign-in status, sessions and edits, and first-run setup.

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{Timestamp, UserId};

use super::settings_and_audit::AuditEntry;
use super::user::User;
use crate::model::settings_and_audit::SettingsChange;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SignInStatus {
    pub totp: bool,
    pub passkeys: i64,
    /// The latest expiry among the user's sessions.
    pub session_until: Option<Timestamp>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenSession {
    pub token: TokenHash,
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
}

/// Edits a user under its row lock and returns the audit entry.
pub type EditUser<'a> = dyn Fn(&mut User) -> AuditEntry + Send + Sync + 'a;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UserEditOutcome {
    Done(Box<User>),
    NotFound,
    /// No active admin would be left.
    LastAdmin,
}

/// Creates the first user with a setup code.
#[derive(Clone, Copy, Debug)]
pub struct Setup<'a> {
    pub code: TokenHash,
    pub user: &'a User,
    /// The audit entry for the new user.
    pub entry: &'a AuditEntry,
    /// Carries the business name.
    pub settings: SettingsChange<'a>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SetupOutcome {
    Done,
    /// The code is wrong, or a user exists already.
    Rejected,
    /// The settings were changed concurrently.
    SettingsChanged,
}

pub type SignInStatuses = std::collections::HashMap<UserId, SignInStatus>;
