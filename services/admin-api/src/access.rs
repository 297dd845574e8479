//! Access control. The middleware runs before every route and denies by default: handlers can only extract a
//! user that it has authenticated.

pub(crate) mod api_token;
mod csrf;

pub(crate) use csrf::require_same_origin;

use std::time::Duration;

use actix_web::dev::ServiceRequest;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{FromRequest as _, HttpMessage as _};
use deskbell_domain::ConversationId;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::team::user::UserRole;
use deskbell_http::{ClientIp, Problem};
use deskbell_store::model::user::Session;

use crate::login::cookies::SessionCookie;
use crate::principal::{CurrentUser, LinkHolder};
use crate::state::AppState;

/// An active session is extended after this interval or this fraction of its TTL, whichever is shorter.
const EXTEND_INTERVAL: Duration = Duration::from_secs(60);
const EXTEND_TTL_DIVISOR: u32 = 24;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    Anyone,
    /// Any logged-in agent or admin, or any API token.
    User,
    Admin,
    /// Like `User`, but rejects API tokens. For managing the user's own login.
    UserSession,
    /// Like `Admin`, but rejects API tokens. For granting access that could outlive a token.
    AdminSession,
    /// A browser that opened the chat in the path through a link (any chat, if the path has no ID).
    Link,
}

pub(crate) async fn authorize(access: Access, request: &ServiceRequest) -> Result<(), Problem> {
    let state = request
        .app_data::<Data<AppState>>()
        .ok_or_else(|| Problem::internal("application state is missing"))?;

    let Ok(client) = ClientIp::extract(request.request()).await;
    state.limits.requests.check(client.network())?;
    if !request.method().is_safe() {
        csrf::check(request.headers(), &state.site)?;
    }

    match access {
        Access::Anyone => Ok(()),
        Access::User | Access::Admin | Access::UserSession | Access::AdminSession => {
            let user = match api_token::from_headers(request.headers()) {
                Some(_) if matches!(access, Access::UserSession | Access::AdminSession) => {
                    return Err(Problem::forbidden(
                        "API tokens can't perform this action. Log in to the admin panel.",
                    ));
                }
                Some(secret) => api_token::authenticate(state, secret, request.method()).await?,
                None => authenticate_session(state, request).await?,
            };

            if matches!(access, Access::Admin | Access::AdminSession) && user.role != UserRole::Admin {
                return Err(Problem::forbidden("only admins can do this"));
            }
            request.extensions_mut().insert(user);
            Ok(())
        }
        Access::Link => {
            let holder = authenticate_link(state, request).await?;
            request.extensions_mut().insert(holder);
            Ok(())
        }
    }
}

async fn authenticate_session(state: &AppState, request: &ServiceRequest) -> Result<CurrentUser, Problem> {
    let unauthorized = || {
        Problem::unauthorized("send an API token as `Authorization: Bearer deskbell_...`, or log in first")
    };
    let token = SessionCookie::Panel.token(&state.site, request.request()).ok_or_else(unauthorized)?.hash();
    match state.store.session(token, state.now()).await? {
        Some((session, _)) if state.now() >= session.created_at.plus(state.site.session_lifetime) => {
            state.store.end_session(token).await?;
            Err(unauthorized())
        }
        Some((session, user)) => {
            extend_session(state, token, &session).await;
            Ok(CurrentUser::new(user, token, &session))
        }
        None => Err(unauthorized()),
    }
}

/// A failure is only logged, so that users can still open the panel while the database rejects writes.
async fn extend_session(state: &AppState, token: TokenHash, session: &Session) {
    let ttl = state.site.session_ttl;
    let remaining: Duration = session.expires_at.since(state.now());
    if remaining < ttl - EXTEND_INTERVAL.min(ttl / EXTEND_TTL_DIVISOR)
        && let Err(error) = state.store.extend_session(token, state.now().plus(ttl)).await
    {
        tracing::debug!(error = %error, "failed to extend session; retrying on the next request");
    }
}

/// Uses the chat ID in the path, falling back to the browser's latest chat.
async fn authenticate_link(state: &AppState, request: &ServiceRequest) -> Result<LinkHolder, Problem> {
    let not_open = || Problem::unauthorized("open the link in your text first");
    let browser = SessionCookie::Chats.token(&state.site, request.request()).ok_or_else(not_open)?.hash();
    let id = match request.match_info().get("id") {
        Some(id) => id.parse().ok(),
        None => {
            let opened = state.store.opened_chats(browser, state.now()).await?;
            opened.first().map(|latest| latest.conversation_id)
        }
    };
    let id = id.ok_or_else(not_open)?;
    if let Some(holder) = find_link_holder(state, browser, id).await? {
        return Ok(holder);
    }

    // Deleting a chat also deletes the record of who opened it.
    let is_deleted = state.store.conversation(id).await?.is_none();
    Err(if is_deleted {
        Problem::new(StatusCode::UNAUTHORIZED, "chat_deleted", "Chat deleted")
    } else {
        not_open()
    })
}

/// `None` unless the chat is currently open in this browser.
pub(crate) async fn find_link_holder(
    state: &AppState,
    browser: TokenHash,
    id: ConversationId,
) -> Result<Option<LinkHolder>, Problem> {
    let opened = state.store.opened_chat(browser, id, state.now()).await?;
    Ok(opened.map(|opened| LinkHolder { browser, conversation_id: id, recipient_id: opened.recipient_id }))
}
