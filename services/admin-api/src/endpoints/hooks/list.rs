use actix_web::web::{Data, Json};
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::problems::store_problem;
use crate::state::AppState;
use crate::view::hook::HookView;

/// A list of webhooks. You can have up to 10.
#[derive(Serialize, ToSchema)]
pub(crate) struct Hooks {
    hooks: Vec<HookView>,
}

/// List webhooks
#[utoipa::path(get, path = "/api/v1/hooks", operation_id = "list_hooks", tag = "connections",
    responses((status = 200, description = "All webhooks, oldest first.", body = Hooks))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<Hooks>, Problem> {
    let hooks = state.store.hooks().await.map_err(store_problem)?;
    Ok(Json(Hooks { hooks: hooks.into_iter().map(|hook| HookView::new(hook, state.now())).collect() }))
}
