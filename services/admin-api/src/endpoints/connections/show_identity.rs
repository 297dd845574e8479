use actix_web::web::{Data, Json};
use deskbell_domain::Timestamp;
use deskbell_domain::connections::secrets::Secrets;
use deskbell_http::Problem;
use serde::Serialize;
use serde_json::json;
use utoipa::ToSchema;

use crate::access::CurrentUser;
use crate::audit;
use crate::problems::store_problem;
use crate::state::AppState;

/// What the website signs its customers' tokens with.
#[derive(Serialize, ToSchema)]
pub(crate) struct Identity {
    /// The key for HS256, as the text that it is; null while there is none.
    secret: Option<String>,
    /// Until when the secret before holds too.
    old_secret_until: Option<Timestamp>,
}

/// Show the secret for customers who are logged in
#[utoipa::path(get, path = "/api/v1/identity", operation_id = "show_identity", tag = "connections",
    responses((status = 200, description = "The secret.", body = Identity))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<Identity>, Problem> {
    let (secrets, _) = state.store.identity().await.map_err(store_problem)?;
    Ok(Json(Identity { old_secret_until: secrets.old_until(state.now()), secret: secrets.current }))
}

pub(super) async fn change(
    state: Data<AppState>,
    admin: &CurrentUser,
    action: &'static str,
    change: impl FnOnce(Secrets) -> Secrets,
) -> Result<Json<Identity>, Problem> {
    let (secrets, version) = state.store.identity().await.map_err(store_problem)?;
    let entry = audit::entry(&*state.clock, &admin.actor(), action, "settings:identity", json!({}));
    if !state.store.change_identity(&change(secrets), version, &entry).await.map_err(store_problem)? {
        return Err(Problem::conflict(
            "settings_changed",
            "Someone else changed the secret. Reload and try again.",
        ));
    }
    handle(state).await
}
