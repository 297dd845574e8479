use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::AttemptId;
use deskbell_http::Problem;
use deskbell_twilio::callback::CallCallback;
use deskbell_twilio::twiml::say;
use uuid::Uuid;

use super::signed_form::SignedForm;
use super::{AppState, storage_unavailable, twiml_response};
use crate::providers::call_twiml;

/// Handle a call keypress
///
/// Pressing 1 claims the chat. Any other key repeats the message.
#[utoipa::path(
    post,
    path = "/twilio/call/{attempt_id}",
    operation_id = "call_key",
    params(("attempt_id" = Uuid, Path, description = "The attempt ID from the callback URL")),
    responses(
        (status = 200, description = "TwiML for the next step of the call",
            content_type = "text/xml", body = String),
        (status = 400, description = "Valid signature, but not a call callback"),
        (status = 403, description = "Missing or invalid Twilio signature for this URL"),
        (status = 503, description = "Database unavailable")
    )
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    request: HttpRequest,
    path: Path<Uuid>,
    form: SignedForm,
) -> Result<HttpResponse, Problem> {
    let callback = form.parse(CallCallback::parse)?;
    let attempt_id = AttemptId::from_uuid(*path);

    let twiml = match state.engine.store().call(attempt_id).await.map_err(storage_unavailable)? {
        None => say("This chat is no longer available."),
        Some((call, _)) if callback.digits.as_deref() == Some("1") => {
            state
                .engine
                .claim_by_keypress(attempt_id, callback.call_sid, &call)
                .await
                .map_err(storage_unavailable)?;
            say(if call.conversation_id.is_some() {
                "Thanks. We'll text you a link to the chat."
            } else {
                "Thanks. Your test call worked."
            })
        }
        Some((call, body)) => {
            call_twiml(&call, &body, format!("{}{}", state.public_url, request.uri()).parse().ok().as_ref())
        }
    };
    Ok(twiml_response(twiml))
}
