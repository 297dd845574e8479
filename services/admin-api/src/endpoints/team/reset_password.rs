use actix_web::web::{Data, Json, Path};
use deskbell_domain::UserId;
use deskbell_http::Problem;
use deskbell_live::hint;

use crate::login::password_reset;
use crate::principal::AdminUser;
use crate::problems::no_such_user;
use crate::state::AppState;
use crate::view::invitation::ResetLink;

/// Create a password reset link
///
/// Ends the user's access at once: their password, passkeys, API tokens, sessions, push notifications, and the chat
/// links that were sent to them. Using the link sets a new password, and turns off two-factor authentication.
#[utoipa::path(post, path = "/api/v1/users/{id}/reset", operation_id = "create_password_reset_link",
    params(("id" = Uuid, Path)),
    responses((status = 200, description = "The reset link. Returned only once.", body = ResetLink))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    id: Path<UserId>,
) -> Result<Json<ResetLink>, Problem> {
    admin.require_recent_auth(state.now())?;
    if *id == admin.id {
        // Otherwise an unattended browser would be enough to take over the account.
        return Err(Problem::conflict(
            "own_account",
            "change your own password in your profile, or ask another admin",
        ));
    }

    let user = state.store.user(*id).await?.ok_or_else(no_such_user)?;
    if user.disabled_at.is_some() {
        return Err(Problem::conflict("user_disabled", "This teammate is disabled. Enable them first."));
    }

    let reset = password_reset::begin(&state.store, &*state.clock, &state.site, user, &admin.actor()).await?;
    hint::publish_team_changed(&state.bus);
    Ok(Json(ResetLink { url: reset.url, expires_at: reset.expires_at }))
}
