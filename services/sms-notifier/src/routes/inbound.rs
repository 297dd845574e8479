//! `POST /twilio/inbound`: applies opt-out keywords and stores all other texts. admin-api forwards a
//! recipient's text to the customer; chat-api adds anyone else's to a conversation.

mod opt_out_reply;

use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_http::Problem;
use deskbell_twilio::callback::InboundMessage;

use super::AppState;
use super::signed_form::SignedForm;
use crate::engine::StepError;
use crate::providers::{ReceivedSms, sms_from_webhook};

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
pub(crate) async fn handle(state: Data<AppState>, form: SignedForm) -> Result<HttpResponse, Problem> {
    let received_at = state.engine.clock().now();
    let message = form.parse(InboundMessage::parse)?;
    let should_reply = opt_out_reply::is_required(&message);
    let sms = sms_from_webhook(message, received_at);
    let reply = state.inbound_sms.persist(async || process(&state, &sms, should_reply).await).await;
    let reply = reply.map_err(super::storage_unavailable)?;
    Ok(HttpResponse::Ok().content_type("text/xml").body(opt_out_reply::twiml(reply.as_deref())))
}

/// Returns the reply to send, if any.
async fn process(
    state: &AppState,
    sms: &ReceivedSms,
    should_reply: bool,
) -> Result<Option<String>, StepError> {
    let Some(keyword) = sms.keyword.filter(|_| should_reply) else {
        state.inbound_sms.catch_up(&state.engine).await;
        return state.engine.process_inbound(sms).await.map(|_| None);
    };
    let business_name = state.engine.store().settings().await?.settings.business_name;
    let outcome = state.engine.process_inbound(sms).await?;
    Ok(opt_out_reply::for_keyword(keyword, outcome)
        .map(|text| opt_out_reply::with_business_name(&business_name, text)))
}
