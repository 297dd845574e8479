use deskbell_domain::team::user::UserRole;
use deskbell_domain::{Timestamp, UserId};
use deskbell_http::Problem;
use deskbell_store::Store;
use serde::Serialize;
use utoipa::ToSchema;

use crate::principal::CurrentUser;

/// The authenticated user.
#[derive(Serialize, ToSchema)]
pub(crate) struct Me {
    id: UserId,
    email: String,
    name: String,
    role: UserRole,
    /// When the user's away status ends.
    away_until: Option<Timestamp>,
    /// Whether two-factor authentication is enabled.
    totp: bool,
    /// The number of passkeys the user has.
    passkeys: i64,
}

impl Me {
    pub(crate) async fn read(store: &Store, user: CurrentUser) -> Result<Self, Problem> {
        let (status, away_until) = store.sign_in_status(user.id).await?;
        Ok(Self {
            id: user.id,
            email: user.email,
            name: user.name,
            role: user.role,
            away_until,
            totp: status.totp,
            passkeys: status.passkeys,
        })
    }
}
