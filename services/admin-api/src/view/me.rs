use deskbell_domain::people::user::UserRole;
use deskbell_domain::{Timestamp, UserId};
use deskbell_http::Problem;
use deskbell_store::Store;
use serde::Serialize;
use utoipa::ToSchema;

use crate::access::CurrentUser;
use crate::problems::store_problem;

/// The user who is logged in.
#[derive(Serialize, ToSchema)]
pub(crate) struct Me {
    id: UserId,
    email: String,
    name: String,
    role: UserRole,
    /// Until when they do not want to be asked.
    away_until: Option<Timestamp>,
    /// Whether logging in asks for the code of an authenticator app.
    totp: bool,
    /// How many passkeys they have.
    passkeys: i64,
}

impl Me {
    pub(crate) async fn read(store: &Store, user: CurrentUser) -> Result<Self, Problem> {
        let (status, away_until) = store.sign_in_status(user.id).await.map_err(store_problem)?;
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
