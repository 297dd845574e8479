use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::ApiTokenId;
use deskbell_http::Problem;

use crate::api_tokens;
use crate::principal::AdminUser;
use crate::state::AppState;

/// Revoke an API token
#[utoipa::path(delete, path = "/api/v1/tokens/{id}", operation_id = "revoke_api_token",
    params(("id" = Uuid, Path)), responses((status = 204, description = "The token was revoked."))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    id: Path<ApiTokenId>,
) -> Result<HttpResponse, Problem> {
    if let Some(token) = state.store.api_tokens().await?.iter().find(|token| token.id == *id) {
        api_tokens::revoke(&state.store, &*state.clock, &admin.actor(), token).await?;
    }
    Ok(HttpResponse::NoContent().finish())
}
