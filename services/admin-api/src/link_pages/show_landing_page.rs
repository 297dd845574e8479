//! `GET /r/{token}`: a link's landing page. It has no side effects, because messaging apps and email scanners
//! prefetch links. Only its form redeems the link. A browser that the recipient already uses submits that by itself.

use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::business::local_time::BusinessClock;
use deskbell_domain::team::bearer_token::{LinkToken, SessionToken, TokenError};
use deskbell_domain::{ConversationId, EventId};
use deskbell_http::Problem;
use deskbell_store::model::conversation::Conversation;
use deskbell_store::model::link::Link;
use maud::{Html, html};

use super::icons::{BELL, icon};
use super::layout::{error_page, page, problem_page, see_other, self_submitting_page};
use super::status_line::is_waiting;
use super::{CHAT_LIST_PATH, business_clock, chat_path};
use crate::login::cookies::SessionCookie;
use crate::state::AppState;

pub(crate) async fn handle(state: Data<AppState>, request: HttpRequest, token: Path<String>) -> HttpResponse {
    respond(&state, &request, &token).await.unwrap_or_else(|problem| problem_page(&problem))
}

async fn respond(state: &AppState, request: &HttpRequest, token: &str) -> Result<HttpResponse, Problem> {
    let Ok(token) = parse_token(token) else { return Ok(not_found_page()) };
    let Some(link) = state.store.peek_link(token.hash()).await? else {
        return Ok(not_found_page());
    };

    let chats = chats_of(state, &token, &link).await?;
    let browser = SessionCookie::Chats.token(&state.site, request);
    let open = match &browser {
        Some(browser) => count_open(state, browser, &link, &chats).await?,
        None => 0,
    };

    let rejection = if link.revoked_at.is_some() {
        Some(revoked_page())
    } else if link.expires_at <= state.now() {
        Some(expired_page(state, &token))
    } else if link.spent_at.is_some() {
        Some(used_page(state, &token))
    } else {
        None
    };
    if open == chats.len() || (open > 0 && rejection.is_some()) {
        return Ok(see_other(&destination(&chats)));
    }
    if let Some(rejection) = rejection {
        return Ok(rejection);
    }

    let settings = state.store.settings().await?.settings;
    let mut waiting = state.store.conversations_by_ids(&chats).await?;
    let has_blocked_hazard = waiting.iter().any(|chat| chat.state().has_blocked_hazard(state.now()));
    waiting.retain(is_waiting);
    let since = waiting_label(&waiting, &business_clock(state).await?);
    let (button, content) = landing_content(
        &settings.business_name,
        &title(waiting.len(), chats.len(), has_blocked_hazard),
        since,
        chats.len() - open,
    );

    if is_recipients_browser(state, browser.as_ref(), &link).await? {
        return Ok(self_submitting_page(button, &content));
    }
    Ok(page(StatusCode::OK, button, &content))
}

/// Whether the browser has opened another link to the same recipient. A link preview or scanner hasn't.
async fn is_recipients_browser(
    state: &AppState,
    browser: Option<&SessionToken>,
    link: &Link,
) -> Result<bool, Problem> {
    let Some(browser) = browser else { return Ok(false) };
    let opened = state.store.opened_chats(browser.hash(), state.now()).await?;
    Ok(opened.iter().any(|chat| chat.recipient_id == link.recipient_id))
}

/// For example, "Urgent, since 14:02". Omits chat content, since anyone with the link can see it. `None` if
/// no one is waiting.
fn waiting_label(waiting: &[Conversation], clock: &BusinessClock) -> Option<Html> {
    let first = waiting.iter().filter_map(Conversation::needs_reply_since).min();
    let is_urgent = waiting.iter().any(|chat| chat.urgent_since.is_some());
    first.map(|at| {
        html! { @if is_urgent { strong.urgent { "Urgent" } ", since " } @else { "Since " } (clock.format_time(at)) }
})
}

/// Ignores trailing punctuation, which phones may include in the link.
pub(super) fn parse_token(raw: &str) -> Result<LinkToken, TokenError> {
    LinkToken::parse(raw.trim_end_matches(['.', ',', ';', ':', '!', '?', ')', '>', '"', '\'', '*']))
}

/// All chats that a link opens, its own first.
pub(super) async fn chats_of(
    state: &AppState,
    token: &LinkToken,
    link: &Link,
) -> Result<Vec<ConversationId>, Problem> {
    let others = state.store.other_linked_chats(token.hash()).await?;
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
    Ok(open?)
}

pub(super) fn destination(chats: &[ConversationId]) -> String {
    if let [chat] = chats { chat_path(*chat) } else { CHAT_LIST_PATH.to_owned() }
}

/// Speaks only of the link's own chats, since others may be waiting too.
fn title(waiting: usize, total: usize, has_blocked_hazard: bool) -> String {
    match (waiting, total) {
        (0, _) if has_blocked_hazard => "A blocked chat reported a safety hazard".to_owned(),
        (0, 1) => "This chat isn't waiting for a reply".to_owned(),
        (0, _) => "These chats aren't waiting for a reply".to_owned(),
        (1, _) => "A customer is waiting".to_owned(),
        _ => format!("{waiting} customers are waiting"),
    }
}

/// Returns the button's label and the page. `unopened` counts the link's chats that this browser doesn't have open yet.
fn landing_content(
    business_name: &str,
    title: &str,
    since: Option<Html>,
    unopened: usize,
) -> (&'static str, Html) {
    let (noun, button) = if unopened == 1 { ("the chat", "Open chat") } else { ("the chats", "Open chats") };
    let content = html! {
        p.business { (icon(BELL)) (business_name) }
        h1 { (title) }
        p { (since.unwrap_or_else(|| html! { "You can still read the messages and reply." })) }
        // Without an action, the form posts to the link itself.
        form method="post" {
            input type="hidden" name="session" value=(SessionToken::generate(&mut rand::rng()).reveal());
            button.big type="submit" { (button) }
        }
        p { "This single-use link opens " (noun) " in this browser only." }
    };
    (button, content)
}

pub(crate) fn not_found_page() -> HttpResponse {
    error_page(
        StatusCode::NOT_FOUND,
        "Link not found",
        "The link may be incomplete, or the chat may have been deleted.",
        "Tap the link in the original text, or log in.",
    )
}

pub(super) fn used_page(state: &AppState, token: &LinkToken) -> HttpResponse {
    renewal_page(
        state,
        token,
        "This link has already been used",
        "Each link works once, in one browser. If you didn't open it, log in and revoke this chat's links \
         in Live Chat.",
    )
}

pub(super) fn expired_page(state: &AppState, token: &LinkToken) -> HttpResponse {
    renewal_page(
        state,
        token,
        "This link has expired",
        "For your security, chat links only work for a limited time.",
    )
}

pub(super) fn revoked_page() -> HttpResponse {
    error_page(
        StatusCode::GONE,
        "This link was revoked",
        "Someone on your team revoked it, or your phone number or email address changed.",
        "Log in to open the chat. The next text about it will have a new link.",
    )
}

fn renewal_page(state: &AppState, token: &LinkToken, title: &str, reason: &str) -> HttpResponse {
    page(
        StatusCode::GONE,
        title,
        &html! {
            h1 { (title) }
            p { (reason) }
            form method="post" action=(format_args!("/r/{}/renew", token.reveal())) {
                input type="hidden" name="request_id" value=(EventId::mint(&*state.clock));
                button.big type="submit" { "Send me a new link" }
            }
            p { a href="/" { "Open full inbox" } " (login required)" }
        },
    )
}
