//! `POST /r/{token}`: redeems the link and gives this browser access to its chats.
//!
//! A browser without a cookie is identified by the session token in the form. That lets a double tap, or a
//! retry after a lost response, succeed while the link stops working for everyone else.

use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::ConversationId;
use deskbell_domain::team::bearer_token::{LinkToken, SessionToken};
use deskbell_domain::team::recipient::Recipient;
use deskbell_http::{BoundedBody, Problem};
use deskbell_store::model::link::{Link, OpenLinkOutcome};
use serde::Deserialize;
use serde_json::json;

use super::chat_view::{Draft, show};
use super::layout::{problem_page, see_other};
use super::show_landing_page::{
    chats_of, count_open, destination, expired_page, not_found_page, parse_token, revoked_page, used_page,
};
use super::{accepts_html, parse_form};
use crate::access::find_link_holder;
use crate::audit;
use crate::audit::Actor;
use crate::login::cookies::SessionCookie;
use crate::state::AppState;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct OpenForm {
    session: Option<String>,
}

pub(crate) async fn handle(
    state: Data<AppState>,
    request: HttpRequest,
    token: Path<String>,
    body: BoundedBody,
) -> HttpResponse {
    respond(&state, &request, &token, &body).await.unwrap_or_else(|problem| problem_page(&problem))
}

async fn respond(
    state: &AppState,
    request: &HttpRequest,
    token: &str,
    body: &BoundedBody,
) -> Result<HttpResponse, Problem> {
    let Ok(token) = parse_token(token) else { return Ok(not_found_page()) };
    let OpenForm { session } = parse_form::parse(body)?;

    let from_form = || session.and_then(|session| SessionToken::parse(&session).ok());
    let browser = SessionCookie::Chats.token(&state.site, request).or_else(from_form);
    let browser = browser.unwrap_or_else(|| SessionToken::generate(&mut rand::rng()));

    let now = state.now();
    let entry = |link: &Link, recipient: &Recipient| {
        let actor = Actor::link_recipient(&recipient.name);
        let target = audit::conversation_target(link.conversation_id);
        state.audit_entry(&actor, "link.open", target, json!({ "recipient_id": link.recipient_id }))
    };
    let used = state.store.open_link(token.hash(), browser.hash(), now, &entry).await;

    Ok(match used? {
        OpenLinkOutcome::Spent(link) => {
            let chats = chats_of(state, &token, &link).await?;
            open_chats(state, request, &chats, &link, &browser).await?
        }
        OpenLinkOutcome::AlreadySpent => reopen_used_link(state, request, &token, &browser).await?,
        OpenLinkOutcome::Unknown => not_found_page(),
        OpenLinkOutcome::Expired => expired_page(state, &token),
        OpenLinkOutcome::Revoked => revoked_page(),
    })
}

/// A used link still works in a browser that has one of its chats open.
async fn reopen_used_link(
    state: &AppState,
    request: &HttpRequest,
    token: &LinkToken,
    browser: &SessionToken,
) -> Result<HttpResponse, Problem> {
    let link = state.store.peek_link(token.hash()).await?;
    let Some(link) = link else { return Ok(not_found_page()) };
    let chats = chats_of(state, token, &link).await?;
    match count_open(state, browser, &link, &chats).await? {
        0 if link.expires_at <= state.now() => Ok(expired_page(state, token)),
        0 => Ok(used_page(state, token)),
        _ => open_chats(state, request, &chats, &link, browser).await,
    }
}

/// Redirects to the link's chats, except that a browser gets a single chat right away, which saves a round trip.
/// The cookie lasts until the browser's last open chat expires.
async fn open_chats(
    state: &AppState,
    request: &HttpRequest,
    chats: &[ConversationId],
    link: &Link,
    browser: &SessionToken,
) -> Result<HttpResponse, Problem> {
    let now = state.now();
    let opened = state.store.opened_chats(browser.hash(), now).await?;
    let until = opened.iter().map(|opened| opened.expires_at).max().unwrap_or(link.expires_at);
    let seconds = i64::try_from(until.since(now).as_secs()).unwrap_or(i64::MAX);
    let cookie = SessionCookie::Chats.with_token(&state.site, browser, Some(seconds));

    let is_visible = true;
    // The link is spent, so an error must not withhold the cookie. The redirect's target reports it.
    let mut response = if let [chat] = chats
        && accepts_html(request)
        && let Ok(Some(holder)) = find_link_holder(state, browser.hash(), *chat).await
        && let Ok(page) = show(state, holder, StatusCode::OK, Draft::default(), is_visible).await
    {
        page
    } else {
        see_other(&destination(chats))
    };
    response.add_cookie(&cookie).map_err(Problem::internal)?;
    Ok(response)
}
