use actix_web::web::{Data, Json, Path};
use deskbell_domain::HookId;
use deskbell_domain::connections::hook::{Hook, SECRET_PREFIX};
use deskbell_http::Problem;

use crate::access::AdminUser;
use crate::problems::{no_such_hook, store_problem};
use crate::state::AppState;
use crate::view::hook::HookView;

/// Rotate a webhook secret
///
/// For the next 24 hours, requests are signed with both the new and the previous secret.
#[utoipa::path(post, path = "/api/v1/hooks/{id}/secret", operation_id = "renew_hook_secret", tag = "connections",
    params(("id" = Uuid, Path)),
    responses((status = 200, description = "The updated webhook.", body = HookView))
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
