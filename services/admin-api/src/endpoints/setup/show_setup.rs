use actix_web::web::{Data, Json};
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::problems::store_problem;
use crate::state::AppState;

/// Whether there is something to set up.
#[derive(Serialize, ToSchema)]
pub(crate) struct SetupState {
    /// There is no user yet.
    needed: bool,
    business_name: String,
}

/// Show whether the first user is still to be made
#[utoipa::path(get, path = "/api/v1/setup", operation_id = "show_setup", tag = "setup", responses(
    (status = 200, description = "Whether, and for which business.", body = SetupState)
))]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<SetupState>, Problem> {
    let needed = state.store.count_users().await.map_err(store_problem)? == 0;
    let business_name = state.store.settings().await.map_err(store_problem)?.settings.business_name;
    Ok(Json(SetupState { needed, business_name }))
}
