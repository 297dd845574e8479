use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_http::{JsonBody, Problem};

use crate::api_tokens::{self, CreatedApiToken, NewApiToken};
use crate::principal::AdminUser;
use crate::state::AppState;

/// Create an API token
#[utoipa::path(post, path = "/api/v1/tokens", operation_id = "create_api_token",
    request_body = NewApiToken,
    responses((status = 201, description = "The new API token.", body = CreatedApiToken))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    JsonBody(body): JsonBody<NewApiToken>,
) -> Result<HttpResponse, Problem> {
    admin.require_recent_auth(state.now())?;
    let created = api_tokens::create(&state.store, &*state.clock, &admin.actor(), admin.id, body).await?;
    Ok(HttpResponse::Created().json(created))
}
