//! Access control. The middleware runs before every route and denies by default: handlers can only extract a
//! user that it has authenticated.

mod origin;
mod principal;
pub(crate) mod token;

pub(crate) use origin::same_origin;
pub(crate) use principal::{AdminUser, CurrentUser, LinkHolder};

use std::time::Duration;

use actix_web::body::BoxBody;
use actix_web::dev::{ServiceRequest, ServiceResponse};
use actix_web::middleware::Next;
use actix_web::web::Data;
use actix_web::{Error, FromRequest as _, HttpMessage as _};
use deskbell_domain::ConversationId;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::people::user::UserRole;
use deskbell_http::{ClientIp, Problem};
use deskbell_store::model::user::Session;

use crate::link_pages;
use crate::login::cookies::SessionCookie;
use crate::problems::store_problem;
use crate::state::AppState;

/// An active session is extended after this interval or this fraction of its TTL, whichever is shorter.
const PROLONG_EVERY: Duration = Duration::from_secs(60);
const PROLONG_SHARE: u32 = 24;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    Anyone,
    /// Any logged-in agent or admin, or any API token.
    User,
    Admin,
    /// Like `User`, but rejects API tokens. For managing the user's own login.
    UserInPerson,
    /// Like `Admin`, but rejects API tokens. For granting access that could outlive a token.
    AdminInPerson,
    /// A browser that opened the chat in the path through a link (any chat, if the path has no ID).
    Link,
}

/// Rejects with a JSON problem under `/api/`, and with an HTML page elsewhere.
pub(crate) async fn gate(
    access: Access,
    request: ServiceRequest,
    next: Next<BoxBody>,
) -> Result<ServiceResponse, Error> {
    match admit(access, &request).await {
        Ok(()) => next.call(request).await,
        Err(problem) if request.path().starts_with("/api/") => Ok(request.error_response(problem)),
        Err(problem) => {
            let page = link_pages::refusal(&problem);
            Ok(request.into_response(page))
        }
    }
}

async fn admit(access: Access, request: &ServiceRequest) -> Result<(), Problem> {
    let state = request
        .app_data::<Data<AppState>>()
        .ok_or_else(|| Problem::internal("application state is missing"))?;
    let Ok(client) = ClientIp::extract(request.request()).await;
    state.limits.requests.check(client.network())?;
    if !request.method().is_safe() {
        origin::check(request.headers(), &state.site)?;
    }
    match access {
        Access::Anyone => Ok(()),
        Access::User | Access::Admin | Access::UserInPerson | Access::AdminInPerson => {
            let user = match token::given(request.headers()) {
                Some(_) if matches!(access, Access::UserInPerson | Access::AdminInPerson) => {
                    return Err(Problem::forbidden(
                        "API tokens can't perform this action. Log in to the admin panel.",
                    ));
                }
                Some(given) => token::holder(state, given).await?,
                None => logged_in(state, request).await?,
            };
            if matches!(access, Access::Admin | Access::AdminInPerson) && user.role != UserRole::Admin {
                return Err(Problem::forbidden("only admins can do this"));
            }
            request.extensions_mut().insert(user);
            Ok(())
        }
        Access::Link => {
            let holder = opened_by_link(state, request).await?;
            request.extensions_mut().insert(holder);
            Ok(())
        }
    }
}

async fn logged_in(state: &AppState, request: &ServiceRequest) -> Result<CurrentUser, Problem> {
    let nobody = || Problem::unauthorized("log in first: POST /api/v1/session");
    let token = SessionCookie::Panel.token(&state.site, request.request()).ok_or_else(nobody)?.hash();
    match state.store.session(token, state.now()).await.map_err(store_problem)? {
        Some((session, _)) if state.now() >= session.created_at.plus(state.site.session_lifetime) => {
            state.store.end_session(token).await.map_err(store_problem)?;
            Err(nobody())
        }
        Some((session, user)) => {
            prolong(state, token, &session).await;
            Ok(CurrentUser::new(user, token, &session))
        }
        None => Err(nobody()),
    }
}

/// A failure is only logged, so that users can still open the panel while the database rejects writes.
async fn prolong(state: &AppState, token: TokenHash, session: &Session) {
    let ttl = state.site.session_ttl;
    let left: Duration = session.expires_at.since(state.now());
    if left < ttl - PROLONG_EVERY.min(ttl / PROLONG_SHARE)
        && let Err(error) = state.store.extend_session(token, state.now().plus(ttl)).await
    {
        tracing::debug!(error = %error, "failed to extend session; retrying on the next request");
    }
}

/// Uses the chat ID in the path, falling back to the browser's latest chat.
async fn opened_by_link(state: &AppState, request: &ServiceRequest) -> Result<LinkHolder, Problem> {
    let not_open = || Problem::unauthorized("open the link in your text first");
    let browser = SessionCookie::Chats.token(&state.site, request.request()).ok_or_else(not_open)?.hash();
    let id = match request.match_info().get("id") {
        Some(id) => id.parse().ok(),
        None => {
            let opened = state.store.opened_chats(browser, state.now()).await.map_err(store_problem)?;
            opened.first().map(|latest| latest.conversation_id)
        }
    };
    holder_of(state, browser, id.ok_or_else(not_open)?).await?.ok_or_else(not_open)
}

/// `None` unless the chat is currently open in this browser.
pub(crate) async fn holder_of(
    state: &AppState,
    browser: TokenHash,
    id: ConversationId,
) -> Result<Option<LinkHolder>, Problem> {
    let opened = state.store.opened_chat(browser, id, state.now()).await.map_err(store_problem)?;
    Ok(opened.map(|opened| LinkHolder { browser, conversation_id: id, recipient_id: opened.recipient_id }))
}
