use deskbell_domain::people::user::UserRole;
use deskbell_domain::{ApiTokenId, Timestamp};
use deskbell_store::model::connection::ApiToken;
use deskbell_store::model::user::User;
use serde::Serialize;
use utoipa::ToSchema;

use super::user::Person;

/// A token of a program.
#[derive(Serialize, ToSchema)]
#[schema(as = ApiToken)]
pub(crate) struct TokenView {
    id: ApiTokenId,
    name: String,
    /// Never more than its maker has now.
    role: UserRole,
    /// It acts in their name.
    made_by: Person,
    /// False once it has ended, and while its maker is switched off.
    works: bool,
    created_at: Timestamp,
    expires_at: Timestamp,
    /// To the minute.
    last_used_at: Option<Timestamp>,
}

impl TokenView {
    pub(crate) fn new(token: ApiToken, maker: User, now: Timestamp) -> Self {
        Self {
            id: token.id,
            name: token.name,
            role: token.role.min(maker.role),
            works: now < token.expires_at && maker.disabled_at.is_none(),
            made_by: Person { id: maker.id, name: maker.name },
            created_at: token.created_at,
            expires_at: token.expires_at,
            last_used_at: token.last_used_at,
        }
    }
}
