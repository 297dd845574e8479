//! `POST /r/{token}`: redeems the link and gives this browser access to its chats.
//!
//! A browser without a cookie is identified by the session token in the form. That lets a double tap, or a
//! retry after a lost response, succeed while the link stops working for everyone else.

use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::ConversationId;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::token::{LinkToken, SessionToken};
use deskbell_http::{BoundedBody, Problem};
use deskbell_store::model::link::{Link, LinkUse};
use serde::Deserialize;
use serde_json::json;

use super::form;
use super::layout::{refusal, see_other_with};
use super::show_link::{chats_of, count_open, destination, expired, read_token, revoked, spent, unknown};
use crate::audit;
use crate::audit::Actor;
use crate::login::cookies::SessionCookie;
use crate::problems::store_problem;
use crate::state::AppState;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Open {
    session: Option<String>,
}

pub(crate) async fn handle(
    state: Data<AppState>,
    request: HttpRequest,
    token: Path<String>,
    body: BoundedBody,
) -> HttpResponse {
    answer(&state, &request, &token, &body).await.unwrap_or_else(|problem| refusal(&problem))
}

async fn answer(
    state: &AppState,
    request: &HttpRequest,
    token: &str,
    body: &BoundedBody,
) -> Result<HttpResponse, Problem> {
    let Ok(token) = read_token(token) else { return Ok(unknown()) };
    let Open { session } = form::read(body)?;
    let chosen = || session.and_then(|session| SessionToken::parse(&session).ok());
    let browser = SessionCookie::Chats.token(&state.site, request).or_else(chosen);
    let browser = browser.unwrap_or_else(|| SessionToken::generate(&mut rand::rng()));
    let now = state.now();
    let entry = |link: &Link, recipient: &Recipient| {
        let actor = Actor::link_recipient(&recipient.name);
        let target = audit::of_conversation(link.conversation_id);
        audit::entry(&*state.clock, &actor, "link.open", target, json!({ "recipient_id": link.recipient_id }))
    };
    let used = state.store.open_link(token.hash(), browser.hash(), now, &entry).await;
    Ok(match used.map_err(store_problem)? {
        LinkUse::Spent(link) => {
            let chats = chats_of(state, &token, &link).await?;
            enter(state, &chats, &link, &browser).await?
        }
        LinkUse::AlreadySpent => enter_again(state, &token, &browser).await?,
        LinkUse::Unknown => unknown(),
        LinkUse::Expired => expired(state, &token),
        LinkUse::Revoked => revoked(),
    })
}

/// A used link still works in a browser that has one of its chats open.
async fn enter_again(
    state: &AppState,
    token: &LinkToken,
    browser: &SessionToken,
) -> Result<HttpResponse, Problem> {
    let link = state.store.peek_link(token.hash()).await.map_err(store_problem)?;
    let Some(link) = link else { return Ok(unknown()) };
    let chats = chats_of(state, token, &link).await?;
    match count_open(state, browser, &link, &chats).await? {
        0 => Ok(spent(state, token)),
        _ => enter(state, &chats, &link, browser).await,
    }
}

/// Redirects to the link's chats. The cookie lasts until the browser's last open chat expires.
async fn enter(
    state: &AppState,
    chats: &[ConversationId],
    link: &Link,
    browser: &SessionToken,
) -> Result<HttpResponse, Problem> {
    let now = state.now();
    let opened = state.store.opened_chats(browser.hash(), now).await.map_err(store_problem)?;
    let until = opened.iter().map(|opened| opened.expires_at).max().unwrap_or(link.expires_at);
    let seconds = i64::try_from(until.since(now).as_secs()).unwrap_or(i64::MAX);
    let cookie = SessionCookie::Chats.holding(&state.site, browser, Some(seconds));
    Ok(see_other_with(&destination(chats), cookie))
}
