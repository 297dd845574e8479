use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::AttemptId;
use deskbell_http::Problem;
use deskbell_twilio::callback::CallCallback;
use uuid::Uuid;

use super::signed_form::SignedForm;
use super::{AppState, storage_unavailable};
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
    path: Path<Uuid>,
    form: SignedForm,
) -> Result<HttpResponse, Problem> {
    let callback = form.parse(CallCallback::parse)?;
    let attempt_id = AttemptId::from_uuid(*path);
    let report = call_status_report(&callback.status);
    let status_text = callback.status.as_str().to_owned();
    let report = AttemptReport { attempt_id, sid: callback.call_sid, status_text, report };
    state.engine.apply_report(report).await.map_err(storage_unavailable)?;
    Ok(HttpResponse::NoContent().finish())
}
