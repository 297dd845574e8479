//! Starts a panel session, for every login method.
//!
//! Each login gets a new token, which prevents session fixation, and ends the browser's previous session. Only
//! the token's hash is stored.

use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::team::bearer_token::SessionToken;
use deskbell_http::{ClientIp, Problem};
use deskbell_store::model::user::{Session, User};
use serde_json::json;

use crate::audit;
use crate::audit::Actor;
use crate::login::cookies::SessionCookie;
use crate::login::known_browser;
use crate::state::AppState;

/// Recorded in the audit log.
#[derive(Clone, Copy)]
pub(crate) enum LoginMethod {
    Password,
    Passkey,
    /// A setup code or an invitation link.
    Link,
}

impl LoginMethod {
    const fn as_str(self) -> &'static str {
        match self {
            Self::Password => "password",
            Self::Passkey => "passkey",
            Self::Link => "link",
        }
    }
}

/// Responds 204 with the session cookie and the known-browser cookie.
pub(crate) async fn begin(
    state: &AppState,
    request: &HttpRequest,
    client: ClientIp,
    user: &User,
    method: LoginMethod,
) -> Result<HttpResponse, Problem> {
    if let Some(previous) = SessionCookie::Panel.token(&state.site, request) {
        state.store.end_session(previous.hash()).await?;
    }

    let token = SessionToken::generate(&mut rand::rng());
    let now = state.now();
    let session = Session {
        user_id: user.id,
        created_at: now,
        expires_at: now.plus(state.site.session_ttl),
        confirmed_at: None,
    };

    let detail = json!({ "with": method.as_str(), "address": client.0 });
    let actor = Actor::user(user.id, &user.email);
    let entry = state.audit_entry(&actor, "user.log_in", audit::user_target(user.id), detail);
    state.store.add_session(token.hash(), &session, &entry).await?;

    Ok(HttpResponse::NoContent()
        .cookie(SessionCookie::Panel.with_token(&state.site, &token, None))
        .cookie(known_browser::new_cookie(state, user.id).await?)
        .finish())
}

/// Audits a failed login in the background, so that the response time does not reveal whether the user exists.
pub(crate) fn record_failed_login(
    state: &AppState,
    client: ClientIp,
    user: &User,
    failed_factor: &'static str,
) {
    let detail = json!({ "wrong": failed_factor, "address": client.0 });
    let actor = Actor::system(&user.email);
    let entry = state.audit_entry(&actor, "user.log_in_refused", audit::user_target(user.id), detail);
    let store = state.store.clone();
    tokio::spawn(async move {
        if let Err(error) = store.write_audit(&entry).await {
            tracing::warn!(error = %error, "failed to record rejected login in the audit log");
        }
    });
}
