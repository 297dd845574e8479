//! Extractors for the caller authenticated by the access middleware.

use std::future::{Ready, ready};
use std::time::Duration;

use actix_web::dev::Payload;
use actix_web::http::StatusCode;
use actix_web::{FromRequest, HttpMessage as _, HttpRequest};
use deskbell_domain::conversations::ReplySource;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::team::push_device::Device;
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ConversationId, RecipientId, Timestamp, UserId};
use deskbell_http::Problem;
use deskbell_store::model::integration::ApiToken;
use deskbell_store::model::user::{Session, User};

use crate::audit::Actor;

/// How long sensitive actions stay allowed after a login or identity confirmation.
const RECENT_AUTH_WINDOW: Duration = Duration::from_secs(600);

#[derive(Clone, Debug)]
pub(crate) struct CurrentUser {
    pub(crate) id: UserId,
    pub(crate) email: String,
    pub(crate) name: String,
    pub(crate) role: UserRole,
    pub(crate) session: TokenHash,
    pub(crate) reply_source: ReplySource,
    /// When the user last logged in or confirmed their identity.
    authenticated_at: Timestamp,
    /// Set if the request authenticated with an API token.
    token_name: Option<String>,
}

#[derive(Clone, Debug)]
pub(crate) struct AdminUser(pub(crate) CurrentUser);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LinkHolder {
    /// Identifies the browser, which may have other chats open too.
    pub(crate) browser: TokenHash,
    pub(crate) conversation_id: ConversationId,
    pub(crate) recipient_id: RecipientId,
}

impl CurrentUser {
    pub(crate) fn new(user: User, token: TokenHash, session: &Session) -> Self {
        let authenticated_at = session.confirmed_at.unwrap_or(session.created_at);
        Self {
            id: user.id,
            email: user.email,
            name: user.name,
            role: user.role,
            session: token,
            reply_source: ReplySource::Person,
            authenticated_at,
            token_name: None,
        }
    }

    /// `session` is set to the token's hash, which never matches a real session.
    pub(crate) fn from_api_token(user: User, token: ApiToken, hash: TokenHash, now: Timestamp) -> Self {
        let User { id, email, name, role, .. } = user;
        Self {
            id,
            email,
            name,
            role: role.min(token.role),
            session: hash,
            reply_source: if token.has_automatic_replies {
                ReplySource::AutomaticToken
            } else {
                ReplySource::Token
            },
            authenticated_at: now,
            token_name: Some(token.name),
        }
    }

    /// Protects actions that grant or revoke access from misuse of an unattended browser. Fails with 403
    /// unless the user authenticated within [`RECENT_AUTH_WINDOW`].
    pub(crate) fn require_recent_auth(&self, now: Timestamp) -> Result<(), Problem> {
        if now.since(self.authenticated_at) <= RECENT_AUTH_WINDOW {
            return Ok(());
        }
        let problem = Problem::new(StatusCode::FORBIDDEN, "confirm_first", "Confirm your identity");
        Err(problem.with_detail(
            "log in again, or confirm with your password or a passkey: POST /api/v1/session/confirm",
        ))
    }

    /// Whether the device belongs to this session.
    pub(crate) fn is_current_device(&self, device: &Device) -> bool {
        device.session == self.session.as_bytes()
    }

    pub(crate) const fn is_api_token(&self) -> bool {
        self.token_name.is_some()
    }

    pub(crate) fn is_admin(&self) -> bool {
        self.role == UserRole::Admin
    }

    pub(crate) fn actor(&self) -> Actor {
        match &self.token_name {
            Some(token_name) => Actor::user(self.id, &format!("{token_name} (token of {})", self.email)),
            None => Actor::user(self.id, &self.email),
        }
    }
}

impl FromRequest for CurrentUser {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let user = request.extensions().get::<Self>().cloned();
        ready(user.ok_or_else(|| Problem::unauthorized("log in first: POST /api/v1/session")))
    }
}

impl FromRequest for AdminUser {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let user = CurrentUser::from_request(request, payload).into_inner();
        ready(match user {
            Ok(user) if user.is_admin() => Ok(Self(user)),
            Ok(_) => Err(Problem::forbidden("only admins can do this")),
            Err(problem) => Err(problem),
        })
    }
}

impl FromRequest for LinkHolder {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let holder = request.extensions().get::<Self>().copied();
        ready(holder.ok_or_else(|| Problem::unauthorized("open the link in your text first")))
    }
}
