//! `GET /r/{token}`: a link's landing page. It has no side effects, because messaging apps and email scanners
//! prefetch links. Only its button redeems the link.

use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::people::token::{LinkToken, SessionToken, TokenError};
use deskbell_domain::{ConversationId, EventId};
use deskbell_http::Problem;
use deskbell_store::model::conversation::Conversation;
use deskbell_store::model::link::Link;
use maud::{Markup, html};

use super::icons::{BELL, icon};
use super::layout::{error_page, page, refusal, see_other};
use super::status_line::is_waiting;
use super::{LIST, address, company_clock};
use crate::login::cookies::SessionCookie;
use crate::problems::store_problem;
use crate::state::AppState;

pub(crate) async fn handle(state: Data<AppState>, request: HttpRequest, token: Path<String>) -> HttpResponse {
    answer(&state, &request, &token).await.unwrap_or_else(|problem| refusal(&problem))
}

async fn answer(state: &AppState, request: &HttpRequest, token: &str) -> Result<HttpResponse, Problem> {
    let Ok(token) = read_token(token) else { return Ok(unknown()) };
    let Some(link) = state.store.peek_link(token.hash()).await.map_err(store_problem)? else {
        return Ok(unknown());
    };
    let chats = chats_of(state, &token, &link).await?;
    let open = match SessionCookie::Chats.token(&state.site, request) {
        Some(browser) => count_open(state, &browser, &link, &chats).await?,
        None => 0,
    };
    let refusal = if link.revoked_at.is_some() {
        Some(revoked())
    } else if link.spent_at.is_some() {
        Some(spent(state, &token))
    } else {
        (link.expires_at <= state.now()).then(|| expired(state, &token))
    };
    if open == chats.len() || (open > 0 && refusal.is_some()) {
        return Ok(see_other(&destination(&chats)));
    }
    if let Some(refusal) = refusal {
        return Ok(refusal);
    }
    let settings = state.store.settings().await.map_err(store_problem)?.settings;
    Ok(invitation(&settings.business_name, since(state, &chats).await?, open, chats.len() - open))
}

/// For example, "Urgent, since 14:02". Omits chat content, since anyone with the link can see it. `None` if
/// no one is waiting.
async fn since(state: &AppState, chats: &[ConversationId]) -> Result<Option<Markup>, Problem> {
    let mut waiting = state.store.conversations_of(chats).await.map_err(store_problem)?;
    waiting.retain(is_waiting);
    let clock = company_clock(state).await?;
    let first = waiting.iter().filter_map(Conversation::needs_answer_since).min();
    let is_urgent = waiting.iter().any(|chat| chat.urgent_since.is_some());
    Ok(first.map(|at| {
        html! { @if is_urgent { strong.urgent { "Urgent" } ", since " } @else { "Since " } (clock.show(at)) }
    }))
}

/// Ignores trailing punctuation, which phones may include in the link.
pub(super) fn read_token(written: &str) -> Result<LinkToken, TokenError> {
    LinkToken::parse(written.trim_end_matches(['.', ',', ';', ':', '!', '?', ')', '>', '"', '\'', '*']))
}

/// All chats that a link opens, its own first.
pub(super) async fn chats_of(
    state: &AppState,
    token: &LinkToken,
    link: &Link,
) -> Result<Vec<ConversationId>, Problem> {
    let others = state.store.other_chats_of_link(token.hash()).await.map_err(store_problem)?;
    Ok(std::iter::once(link.conversation_id).chain(others).collect())
}

/// How many of a link's chats the browser has open, through any link to the same recipient.
pub(super) async fn count_open(
    state: &AppState,
    browser: &SessionToken,
    link: &Link,
    chats: &[ConversationId],
) -> Result<usize, Problem> {
    let open = state.store.count_opened_chats(browser.hash(), link.recipient_id, chats, state.now()).await;
    open.map_err(store_problem)
}

pub(super) fn destination(chats: &[ConversationId]) -> String {
    if let [chat] = chats { address(*chat) } else { LIST.to_owned() }
}

/// `open` counts the link's chats that this browser already has open, and `unopened` the rest.
fn invitation(business_name: &str, since: Option<Markup>, open: usize, closed: usize) -> HttpResponse {
    let (what, button) = if closed == 1 { ("the chat", "Open chat") } else { ("the chats", "Open chats") };
    let title = match (open, closed) {
        _ if since.is_none() => "No one is waiting right now".to_owned(),
        (0, 1) => "A customer is waiting".to_owned(),
        (0, several) => format!("{several} customers are waiting"),
        (_, 1) => "1 more customer is waiting".to_owned(),
        (_, several) => format!("{several} more customers are waiting"),
    };
    page(
        StatusCode::OK,
        button,
        &html! {
            p.business { (icon(BELL)) (business_name) }
            h1 { (title) }
            p { (since.unwrap_or_else(|| html! { "You can still read the messages and reply." })) }
            // Without an action, the form posts to the link itself.
            form method="post" {
                input type="hidden" name="session" value=(SessionToken::generate(&mut rand::rng()).reveal());
                button.big type="submit" { (button) }
            }
            p { "This single-use link opens " (what) " in this browser only." }
        },
    )
}

pub(crate) fn unknown() -> HttpResponse {
    error_page(
        StatusCode::NOT_FOUND,
        "Link not found",
        "The link may be incomplete, or the chat may have been deleted.",
        "Tap the link in the original text, or log in.",
    )
}

pub(super) fn spent(state: &AppState, token: &LinkToken) -> HttpResponse {
    renewable(
        state,
        token,
        "This link has already been used",
        "Each link works once, in one browser. If you didn't open it, log in and revoke this chat's links \
         in Live Chat.",
    )
}

pub(super) fn expired(state: &AppState, token: &LinkToken) -> HttpResponse {
    renewable(
        state,
        token,
        "This link has expired",
        "For your security, chat links only work for a limited time.",
    )
}

pub(super) fn revoked() -> HttpResponse {
    error_page(
        StatusCode::GONE,
        "This link was revoked",
        "Someone on your team revoked it, or your phone number or email address changed.",
        "Tap the link in your most recent text, or log in.",
    )
}

fn renewable(state: &AppState, token: &LinkToken, title: &str, why: &str) -> HttpResponse {
    page(
        StatusCode::GONE,
        title,
        &html! {
            h1 { (title) }
            p { (why) }
            form method="post" action=(format_args!("/r/{}/renew", token.reveal())) {
                input type="hidden" name="request_id" value=(EventId::mint(&*state.clock));
                button.big type="submit" { "Send me a new link" }
            }
            p { a href="/" { "Open full inbox" } " (login required)" }
        },
    )
}
