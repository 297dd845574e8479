use actix_web::web::{Data, Json};
use deskbell_http::Problem;

use super::show_identity_secret::{Identity, update_secrets};
use crate::principal::AdminUser;
use crate::state::AppState;

/// Generate an identity secret
///
/// Creates a secret for verifying logged-in customers. The previous secret remains valid for 24 hours.
#[utoipa::path(post, path = "/api/v1/identity", operation_id = "renew_identity", tag = "connections",
    responses((status = 200, description = "The new secret.", body = Identity))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
) -> Result<Json<Identity>, Problem> {
    let now = state.now();
    update_secrets(state, &admin, "identity.renew", |secrets| secrets.rotate("", &mut rand::rng(), now)).await
}
