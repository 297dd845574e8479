use deskbell_domain::people::user::UserRole;
use deskbell_domain::{Timestamp, UserId};
use diesel::prelude::*;

use crate::schema::users;
use crate::types::{MaybeSqlTimestamp, SqlEnum, SqlTimestamp, SqlUuid};

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = users)]
pub struct User {
    #[diesel(deserialize_as = SqlUuid)]
    pub id: UserId,
    /// Lower case.
    pub email: String,
    pub name: String,
    #[diesel(deserialize_as = SqlEnum)]
    pub role: UserRole,
    /// PHC format (argon2id).
    pub password_hash: String,
    #[diesel(deserialize_as = SqlTimestamp)]
    pub created_at: Timestamp,
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub disabled_at: Option<Timestamp>,
}

/// The part of a user that other users see.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = users)]
pub struct Colleague {
    #[diesel(deserialize_as = SqlUuid)]
    pub id: UserId,
    pub name: String,
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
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
