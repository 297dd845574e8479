use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_http::Problem;
use deskbell_twilio::callback::IncomingCall;

use super::signed_form::SignedForm;
use super::{AppState, storage_unavailable, twiml_response};

/// Answer an incoming call
///
/// Rings whoever is on call. If they don't answer, the caller's words become a chat message.
#[utoipa::path(
    post,
    path = "/twilio/voice",
    operation_id = "incoming_call",
    responses(
        (status = 200, description = "TwiML for the next step of the call", content_type = "text/xml", body = String),
        (status = 400, description = "Valid signature, but not a call webhook"),
        (status = 403, description = "Missing or invalid Twilio signature for this URL"),
        (status = 503, description = "Database unavailable. Twilio uses the number's fallback URL")
    )
)]
pub(crate) async fn handle(state: Data<AppState>, form: SignedForm) -> Result<HttpResponse, Problem> {
    let call = form.parse(IncomingCall::parse)?;
    let calls = state.incoming_calls()?;
    let twiml = state.inbound_sms.persist(async || calls.start(&call).await).await;
    twiml.map(twiml_response).map_err(storage_unavailable)
}
