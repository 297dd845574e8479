//! Creates a password reset link. Nothing changes until it is used; then the user's sessions end and their
//! authenticator app and passkeys are removed.

use std::time::Duration;

use actix_web::web::{Data, Json, Path};
use deskbell_domain::people::token::InvitationToken;
use deskbell_domain::{InvitationId, UserId};
use deskbell_http::Problem;
use deskbell_store::model::invitation::Invitation;
use serde_json::json;

use crate::access::AdminUser;
use crate::audit;
use crate::problems::{no_such_user, store_problem};
use crate::state::AppState;
use crate::view::invitation::ResetLink;

const GOOD_FOR: Duration = Duration::from_secs(86_400);

/// Let a user choose a new password
#[utoipa::path(post, path = "/api/v1/users/{id}/reset", operation_id = "reset_user", tag = "users",
    params(("id" = Uuid, Path)),
    responses((status = 200, description = "The link, shown this once.", body = ResetLink))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    id: Path<UserId>,
) -> Result<Json<ResetLink>, Problem> {
    admin.must_be_present(state.now())?;
    if *id == admin.id {
        // Otherwise an unattended browser would be enough to take over the account.
        return Err(Problem::conflict(
            "own_account",
            "change your own password in your profile, or ask another admin",
        ));
    }
    let user = state.store.user(*id).await.map_err(store_problem)?.ok_or_else(no_such_user)?;
    if user.disabled_at.is_some() {
        return Err(Problem::conflict("user_disabled", "they may not log in: switch them on first"));
    }
    let now = state.now();
    let reset = Invitation {
        id: InvitationId::mint(&*state.clock),
        user_id: Some(user.id),
        email: user.email,
        name: user.name,
        role: user.role,
        created_at: now,
        expires_at: now.plus(GOOD_FOR),
        used_at: None,
        created_by: Some(admin.id),
    };
    let token = InvitationToken::generate(&mut rand::rng());
    let entry = audit::entry(&*state.clock, &admin.actor(), "user.reset", audit::of_user(user.id), json!({}));
    state.store.add_invitation(&reset, token.hash(), &entry).await.map_err(store_problem)?;
    Ok(Json(ResetLink::new(&state.site, &token, reset.expires_at)))
}
