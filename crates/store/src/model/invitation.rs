//! Invitations and password resets.

use deskbell_domain::people::token::TokenHash;
use deskbell_domain::people::user::UserRole;
use deskbell_domain::{InvitationId, Timestamp, UserId};
use diesel::prelude::*;

use super::user::User;
use crate::schema::invitations;
use crate::types::{MaybeSqlTimestamp, MaybeSqlUuid, SqlEnum, SqlTimestamp, SqlUuid};

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = invitations)]
pub struct Invitation {
    #[diesel(deserialize_as = SqlUuid)]
    pub id: InvitationId,
    /// Set for a password reset; `None` for a new user.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub user_id: Option<UserId>,
    /// Lower case.
    pub email: String,
    pub name: String,
    #[diesel(deserialize_as = SqlEnum)]
    pub role: UserRole,
    #[diesel(deserialize_as = SqlTimestamp)]
    pub created_at: Timestamp,
    #[diesel(deserialize_as = SqlTimestamp)]
    pub expires_at: Timestamp,
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub used_at: Option<Timestamp>,
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub created_by: Option<UserId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Invited {
    /// Stored, replacing older ones for the same person.
    Done,
    EmailTaken,
    TooMany,
}

#[derive(Clone, Copy, Debug)]
pub struct AcceptInvitation<'a> {
    pub token: TokenHash,
    /// Used only if a user is created.
    pub new_id: UserId,
    /// Overrides the name in the invitation.
    pub name: Option<&'a str>,
    pub password_hash: &'a str,
    pub now: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Accepted {
    Done(Box<User>),
    /// The invitation is unknown, expired or used, or its user is disabled.
    Gone,
    /// Another user has taken the mail address in the meantime.
    EmailTaken,
}
