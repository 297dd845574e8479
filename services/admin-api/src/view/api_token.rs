use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ApiTokenId, Timestamp};
use deskbell_store::model::integration::ApiToken;
use deskbell_store::model::user::User;
use serde::Serialize;
use utoipa::ToSchema;

use super::user::Person;

/// An API token.
#[derive(Serialize, ToSchema)]
#[schema(as = ApiToken)]
pub(crate) struct TokenView {
    id: ApiTokenId,
    name: String,
    /// The token's role. Never exceeds its creator's current role.
    role: UserRole,
    /// Whether the token can only make GET and HEAD requests.
    #[schema(required = false)]
    read_only: bool,
    /// Whether the token's replies leave the customer waiting for a person.
    #[schema(required = false)]
    automatic_replies: bool,
    /// The user who created the token. The token acts on their behalf.
    made_by: Person,
    /// Whether the token can be used. `false` if it has expired or its creator is disabled.
    works: bool,
    created_at: Timestamp,
    expires_at: Timestamp,
    /// When the token was last used, accurate to the minute.
    last_used_at: Option<Timestamp>,
}

impl TokenView {
    pub(crate) fn new(token: ApiToken, creator: User, now: Timestamp) -> Self {
        Self {
            id: token.id,
            name: token.name,
            role: token.role.min(creator.role),
            read_only: token.is_read_only,
            automatic_replies: token.has_automatic_replies,
            works: now < token.expires_at && creator.disabled_at.is_none(),
            made_by: Person { id: creator.id, name: creator.name },
            created_at: token.created_at,
            expires_at: token.expires_at,
            last_used_at: token.last_used_at,
        }
    }
}
