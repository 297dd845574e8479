use actix_web::HttpResponse;
use actix_web::web::{Data, Path, Query};
use deskbell_domain::Timestamp;
use deskbell_domain::incoming_calls::Voicemail;
use deskbell_http::Problem;
use deskbell_twilio::callback::IncomingCall;
use serde::Deserialize;
use utoipa::IntoParams;

use super::signed_form::SignedForm;
use super::{AppState, storage_unavailable, twiml_response};
use crate::incoming_calls::CallStep;

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct CustomerCall {
    /// The SID of the customer's call, in requests about the teammate's side.
    call: Option<String>,
    /// When the teammate's phone began ringing, in microseconds since 1970.
    rang_at: Option<i64>,
}

/// Continue an incoming call
///
/// Set the number's status callback to `/twilio/voice/status`. Twilio learns the other steps' URLs during the call.
#[utoipa::path(
    post,
    path = "/twilio/voice/{step}",
    operation_id = "incoming_call_step",
    params(("step" = inline(CallStep), Path, description = "What happened"), CustomerCall),
    responses(
        (status = 200, description = "TwiML for the next step of the call", content_type = "text/xml", body = String),
        (status = 400, description = "Valid signature, but not a call webhook"),
        (status = 403, description = "Missing or invalid Twilio signature for this URL"),
        (status = 503, description = "Database unavailable. Twilio uses the number's fallback URL")
    )
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    form: SignedForm,
    step: Path<CallStep>,
    Query(customer): Query<CustomerCall>,
    Query(voicemail): Query<Voicemail>,
) -> Result<HttpResponse, Problem> {
    let call = form.parse(IncomingCall::parse)?;
    let calls = state.incoming_calls()?;
    let call = IncomingCall { call_sid: customer.call.unwrap_or(call.call_sid), ..call };

    let advance =
        async || calls.advance(*step, &call, voicemail, customer.rang_at.map(Timestamp::from_micros)).await;
    // Partial results come several times a second, so retrying them would crowd out texts.
    let twiml = if *step == CallStep::Partial {
        advance().await.map_err(Into::into)
    } else {
        state.inbound_sms.persist(advance).await
    };
    twiml.map(twiml_response).map_err(storage_unavailable)
}
