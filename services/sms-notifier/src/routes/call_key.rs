use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::AttemptId;
use deskbell_http::{BoundedBody, Problem};
use deskbell_twilio::callback::CallCallback;
use deskbell_twilio::twiml::say;
use uuid::Uuid;

use super::{AppState, signed, storage_unavailable};
use crate::providers::script;

/// Takes in a key that is pressed in a call: 1 takes the chat, any other says it all again.
#[utoipa::path(
    post,
    path = "/twilio/call/{attempt_id}",
    operation_id = "call_key",
    params(("attempt_id" = Uuid, Path, description = "The attempt, as the call's addresses name it")),
    responses(
        (status = 200, description = "What to say next, as TwiML", content_type = "text/xml", body = String),
        (status = 400, description = "Signed, but not about a call"),
        (status = 403, description = "Not signed by Twilio for this address"),
        (status = 503, description = "The database did not answer")
    )
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    request: HttpRequest,
    path: Path<Uuid>,
    body: BoundedBody,
) -> Result<HttpResponse, Problem> {
    let params = signed::verified(&state, &request, &body.0)?;
    let callback = CallCallback::parse(&params)
        .map_err(|error| Problem::bad_request("invalid_callback", error.to_string()))?;
    let attempt_id = AttemptId::from_uuid(*path);
    let twiml = match state.engine.store().call(attempt_id).await.map_err(storage_unavailable)? {
        None => say("This chat is not there any more."),
        Some((call, _)) if callback.digits.as_deref() == Some("1") => {
            state
                .engine
                .take_by_key(attempt_id, callback.call_sid, &call)
                .await
                .map_err(storage_unavailable)?;
            say(if call.conversation_id.is_some() {
                "Thank you. The chat comes as a text."
            } else {
                "Thank you. Calls work."
            })
        }
        Some((call, body)) => {
            script(&call, &body, format!("{}{}", state.public_url, request.uri()).parse().ok().as_ref())
        }
    };
    Ok(HttpResponse::Ok().content_type("text/xml; charset=utf-8").body(twiml))
}
