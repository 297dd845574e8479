//! `POST /twilio/inbound`: applies opt-out keywords and stores all other texts. admin-api forwards a
//! recipient's text to the customer; chat-api adds anyone else's to a conversation.

mod opt_out_reply;

use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use deskbell_http::{BoundedBody, Problem};
use deskbell_twilio::callback::InboundMessage;

use super::{AppState, signed};
use crate::engine::StepError;
use crate::providers::{ReceivedSms, received_by_webhook};

/// Receive an inbound message
#[utoipa::path(
    post,
    path = "/twilio/inbound",
    operation_id = "inbound",
    responses(
        (status = 200, description = "Received. Returns TwiML, which is empty unless STOP, START, or HELP \
            was sent to a short code",
            content_type = "text/xml"),
        (status = 400, description = "Valid signature, but not an inbound message"),
        (status = 403, description = "Missing or invalid Twilio signature for this URL"),
        (status = 503, description = "The database didn't respond within Twilio's timeout")
    )
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    request: HttpRequest,
    body: BoundedBody,
) -> Result<HttpResponse, Problem> {
    let received_at = state.engine.clock().now();
    let params = signed::verified(&state, &request, &body.0)?;
    let message = InboundMessage::parse(&params)
        .map_err(|error| Problem::bad_request("invalid_callback", error.to_string()))?;
    let is_ours_to_reply = opt_out_reply::is_ours(&message);
    let sms = received_by_webhook(message, received_at);
    let reply = state.reception.persist(async || take_in(&state, &sms, is_ours_to_reply).await).await;
    let reply = reply.map_err(super::storage_unavailable)?;
    Ok(HttpResponse::Ok().content_type("text/xml").body(opt_out_reply::twiml(reply.as_deref())))
}

/// Returns the reply to send, if any.
async fn take_in(
    state: &AppState,
    sms: &ReceivedSms,
    is_ours_to_reply: bool,
) -> Result<Option<String>, StepError> {
    let Some(wish) = sms.wish.filter(|_| is_ours_to_reply) else {
        state.reception.catch_up(&state.engine).await;
        return state.engine.take_in(sms).await.map(|_| None);
    };
    let company = state.engine.store().settings().await?.settings.business_name;
    let taken_in = state.engine.take_in(sms).await?;
    Ok(opt_out_reply::words(wish, taken_in).map(|words| opt_out_reply::text(&company, words)))
}
