//! `POST /twilio/status/{attempt_id}`: Twilio's status callback.

use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::AttemptId;
use deskbell_http::Problem;
use deskbell_twilio::callback::StatusCallback;
use uuid::Uuid;

use super::AppState;
use super::signed_form::SignedForm;
use crate::engine::AttemptReport;
use crate::providers::message_status_report;

/// Record a message status
///
/// Duplicate, late, and out-of-order callbacks produce the same final state.
#[utoipa::path(
    post,
    path = "/twilio/status/{attempt_id}",
    operation_id = "status",
    params(("attempt_id" = Uuid, Path, description = "The attempt ID from the callback URL")),
    responses(
        (status = 204, description = "Recorded, or ignored if the attempt is unknown"),
        (status = 400, description = "Valid signature, but not a status callback"),
        (status = 403, description = "Missing or invalid Twilio signature for this URL"),
        (status = 503, description = "Database unavailable")
    )
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    path: Path<Uuid>,
    form: SignedForm,
) -> Result<HttpResponse, Problem> {
    let callback = form.parse(StatusCallback::parse)?;
    let known = state
        .engine
        .apply_report(AttemptReport {
            attempt_id: AttemptId::from_uuid(*path),
            report: message_status_report(&callback.status, callback.error_code, state.engine.clock().now()),
            status_text: callback.status.as_str().to_owned(),
            sid: callback.message_sid,
        })
        .await
        .map_err(super::storage_unavailable)?;

    let result = if known { "known" } else { "unknown" };
    metrics::counter!("twilio_callbacks_total", "attempt" => result).increment(1);
    Ok(HttpResponse::NoContent().finish())
}
