use actix_web::web::{Data, Json, Path};
use deskbell_domain::HookId;
use deskbell_domain::connections::hook::{Hook, SECRET_PREFIX};
use deskbell_http::Problem;

use crate::access::AdminUser;
use crate::problems::{no_such_hook, store_problem};
use crate::state::AppState;
use crate::view::hook::HookView;

/// Give a webhook a new secret
///
/// For 24 hours, the one before signs too.
#[utoipa::path(post, path = "/api/v1/hooks/{id}/secret", operation_id = "renew_hook_secret", tag = "connections",
    params(("id" = Uuid, Path)), responses((status = 200, description = "The webhook, as it is now.", body = HookView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    id: Path<HookId>,
) -> Result<Json<HookView>, Problem> {
    let renew = |hook: &mut Hook| {
        hook.secrets = hook.secrets.clone().renewed(SECRET_PREFIX, &mut rand::rng(), state.now());
        super::entry(&state, &admin.actor(), "hook.renew_secret", hook)
    };
    let hook = state.store.edit_hook(*id, &renew).await.map_err(store_problem)?.ok_or_else(no_such_hook)?;
    Ok(Json(HookView::new(hook, state.now())))
}
