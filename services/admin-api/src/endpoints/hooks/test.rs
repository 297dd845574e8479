use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::{HookId, OutgoingId};
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::problems::store_problem;
use crate::state::AppState;

/// A test that is on its way.
#[derive(Serialize, ToSchema)]
pub(crate) struct HookTest {
    /// Its line in `GET /api/v1/outgoing`.
    id: OutgoingId,
}

/// Send a test to a webhook
///
/// It has the type `test` and a made-up chat. It takes the way of all others, but is tried only once.
#[utoipa::path(post, path = "/api/v1/hooks/{id}/test", operation_id = "test_hook", tag = "connections",
    params(("id" = Uuid, Path)), responses((status = 202, description = "It is on its way.", body = HookTest))
)]
pub(crate) async fn handle(state: Data<AppState>, id: Path<HookId>) -> Result<HttpResponse, Problem> {
    super::find(&state, *id).await?;
    state.limits.hook_tests.check(&())?;
    let id = state.store.test_hook(*id, state.now()).await.map_err(store_problem)?;
    Ok(HttpResponse::Accepted().json(HookTest { id }))
}
