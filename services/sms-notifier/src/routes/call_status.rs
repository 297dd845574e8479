use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::AttemptId;
use deskbell_http::{BoundedBody, Problem};
use deskbell_twilio::callback::CallCallback;
use uuid::Uuid;

use super::{AppState, storage_unavailable, verify_signature};
use crate::engine::AttemptReport;
use crate::providers::call_status_report;

/// Record a call's final status
#[utoipa::path(
    post,
    path = "/twilio/call/{attempt_id}/status",
    operation_id = "call_status",
    params(("attempt_id" = Uuid, Path, description = "The attempt ID from the callback URL")),
    responses(
        (status = 204, description = "Recorded, or ignored if the attempt is unknown"),
        (status = 400, description = "Valid signature, but not a call callback"),
        (status = 403, description = "Missing or invalid Twilio signature for this URL"),
        (status = 503, description = "Database unavailable")
    )
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    request: HttpRequest,
    path: Path<Uuid>,
    body: BoundedBody,
) -> Result<HttpResponse, Problem> {
    let params = verify_signature::verify_signature(&state, &request, &body.0)?;
    let callback = CallCallback::parse(&params)
        .map_err(|error| Problem::bad_request("invalid_callback", error.to_string()))?;
    let attempt_id = AttemptId::from_uuid(*path);
    let (report, status_text) = (call_status_report(&callback.status), callback.status.as_str().to_owned());
    let report = AttemptReport { attempt_id, sid: callback.call_sid, status_text, report };
    state.engine.apply_report(report).await.map_err(storage_unavailable)?;
    Ok(HttpResponse::NoContent().finish())
}
