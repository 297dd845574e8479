use actix_web::web::{Data, Json};
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::problems::store_problem;
use crate::state::AppState;
use crate::view::invitation::InvitationView;

/// Those who have not come yet.
#[derive(Serialize, ToSchema)]
pub(crate) struct Invitations {
    /// The newest first.
    invitations: Vec<InvitationView>,
}

/// List invitations
#[utoipa::path(get, path = "/api/v1/invitations", operation_id = "list_invitations", tag = "users", responses(
    (status = 200, description = "Those that have not been used.", body = Invitations)
))]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<Invitations>, Problem> {
    let invitations = state.store.invitations().await.map_err(store_problem)?;
    Ok(Json(Invitations { invitations: invitations.into_iter().map(InvitationView::from).collect() }))
}
