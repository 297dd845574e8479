use actix_web::web::{Data, Json};
use deskbell_http::Problem;

use super::site_body::SiteBody;
use crate::problems::store_problem;
use crate::state::AppState;

/// Get widget settings
#[utoipa::path(get, path = "/api/v1/site", operation_id = "show_site", tag = "site",
    responses((status = 200, description = "The current settings.", body = SiteBody))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<SiteBody>, Problem> {
    Ok(Json(state.store.site().await.map_err(store_problem)?.into()))
}
