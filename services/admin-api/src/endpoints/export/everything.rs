use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_http::Problem;

use crate::access::AdminUser;
use crate::export::download::start;
use crate::export::everything;
use crate::state::AppState;

/// Download everything
///
/// Settings, people, chats with their notes, and the delivery log; no passwords, keys, links or files. `deskbell import`
/// reads it back.
#[utoipa::path(get, path = "/api/v1/export/everything", operation_id = "export_everything", tag = "export",
    responses((status = 200, description = "JSON Lines. The last one counts them.", body = String, content_type = "application/jsonl"))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
) -> Result<HttpResponse, Problem> {
    start(state, &admin, ("everything.jsonl", None), everything::write).await
}
