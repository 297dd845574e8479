//! `POST /r/{token}/renew`: replaces a used or expired link. The new link goes only to the original
//! recipient, so finding an old link grants no access.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use deskbell_domain::EventId;
use deskbell_domain::team::recipient::Recipient;
use deskbell_events::admin::link_requested;
use deskbell_http::{BoundedBody, Problem, RequestTrace};
use maud::html;
use serde::Deserialize;
use serde_json::json;

use super::layout::{error_page, page, problem_page};
use super::parse_form;
use super::show_landing_page::{not_found_page, parse_token, revoked_page};
use crate::audit::{self, Actor};
use crate::problems::no_such_conversation;
use crate::state::AppState;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RenewForm {
    /// Generated with the form, so that a double tap sends one text.
    request_id: EventId,
}

pub(crate) async fn handle(
    state: Data<AppState>,
    token: Path<String>,
    trace: RequestTrace,
    body: BoundedBody,
) -> HttpResponse {
    respond(&state, &token, trace, &body).await.unwrap_or_else(|problem| problem_page(&problem))
}

async fn respond(
    state: &AppState,
    token: &str,
    trace: RequestTrace,
    body: &BoundedBody,
) -> Result<HttpResponse, Problem> {
    let Ok(token) = parse_token(token) else { return Ok(not_found_page()) };
    let RenewForm { request_id } = parse_form::parse(body)?;

    let link = state.store.peek_link(token.hash()).await?;
    let Some(link) = link else { return Ok(not_found_page()) };
    let recipients = state.store.recipients().await?;
    let recipient = recipients.iter().find(|recipient| recipient.id == link.recipient_id);
    let Some(recipient) = recipient else { return Ok(revoked_page()) };
    if link.revoked_at.is_some() {
        return Ok(revoked_page());
    }
    if recipient.disabled_reason.is_some() && recipient.notification_email().is_none() {
        return Ok(cannot_text_page());
    }

    if state.store.event_name(request_id).await?.is_some() {
        return Ok(link_sent_page(recipient));
    }
    if state.limits.new_links.check(&recipient.id).is_err() {
        return Ok(rate_limited_page());
    }

    let conversation = state.store.conversation(link.conversation_id).await?;
    let conversation = conversation.ok_or_else(no_such_conversation)?;
    let opening = state.store.opening_words(&conversation).await?;
    let event = link_requested(&*state.clock, request_id, recipient.id, conversation.details(), opening);
    let event = event.traced(trace.traceparent()).into();
    let actor = Actor::link_recipient(&recipient.name);
    let target = audit::conversation_target(conversation.id);
    let entry = state.audit_entry(&actor, "link.renew", target, json!({}));
    if state.store.write_event_once(&event, &entry, state.lease_until()).await? {
        state.publish(event);
    }

    Ok(link_sent_page(recipient))
}

fn link_sent_page(recipient: &Recipient) -> HttpResponse {
    page(
        StatusCode::ACCEPTED,
        "A new link is on its way",
        &html! {
            h1 { "A new link is on its way" }
            p {
                "We'll send it by text to " span.number { (recipient.phone.masked()) }
                @if recipient.notification_email().is_some() { " or by email" }
                " in a few seconds. You can close this page."
            }
            p { a href="/" { "Open full inbox" } " (login required)" }
        },
    )
}

fn cannot_text_page() -> HttpResponse {
    error_page(
        StatusCode::CONFLICT,
        "We can't text your number",
        "This number has opted out or can't receive texts.",
        "Log in and go to Mobile Notifications to see how to resume texts.",
    )
}

fn rate_limited_page() -> HttpResponse {
    error_page(
        StatusCode::TOO_MANY_REQUESTS,
        "Too many link requests",
        "You can request up to 3 new links per hour.",
        "Tap the link in your most recent text, or log in.",
    )
}
