use deskbell_domain::team::user::UserRole;
use deskbell_domain::{Timestamp, UserId};
use diesel::prelude::*;

use crate::schema::users;

/// Matches no password, but costs as much to check as a real hash, so the timing of a login reveals nothing.
pub const NO_PASSWORD_HASH: &str =
    "$argon2id$v=19$m=19456,t=2,p=1$bm9ib2R5IGhhcyB0aGlzIQ$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = users)]
pub struct User {
    pub id: UserId,
    /// Lower case.
    pub email: String,
    pub name: String,
    pub role: UserRole,
    /// PHC format (argon2id).
    pub password_hash: String,
    pub created_at: Timestamp,
    pub disabled_at: Option<Timestamp>,
}

/// The part of a user that other users see.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = users)]
pub struct Teammate {
    pub id: UserId,
    pub name: String,
    pub away_until: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    pub user_id: UserId,
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
    /// When the user last re-authenticated.
    pub confirmed_at: Option<Timestamp>,
}
