//! `POST /twilio/status/{attempt_id}`: Twilio's status callback.

use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::AttemptId;
use deskbell_http::{BoundedBody, Problem};
use deskbell_twilio::callback::StatusCallback;
use uuid::Uuid;

use super::{AppState, verify_signature};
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
    request: HttpRequest,
    path: Path<Uuid>,
    body: BoundedBody,
) -> Result<HttpResponse, Problem> {
    let params = verify_signature::verify_signature(&state, &request, &body.0)?;
    let callback = StatusCallback::parse(&params)
        .map_err(|error| Problem::bad_request("invalid_callback", error.to_string()))?;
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
