use std::future::{Ready, ready};

use actix_web::dev::Payload;
use actix_web::http::header;
use actix_web::{FromRequest, HttpRequest};
use deskbell_domain::ConversationId;
use deskbell_domain::team::bearer_token::{TokenHash, VisitorToken};
use deskbell_http::Problem;

use crate::problems::{conversation_not_found, run_query};
use crate::state::AppState;

/// The hash of a well-formed bearer token, not yet checked against any conversation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct VisitorAuth(pub(crate) TokenHash);

impl VisitorAuth {
    /// Fails with 404 if the token doesn't grant access to this conversation.
    pub(crate) async fn check(self, state: &AppState, id: ConversationId) -> Result<(), Problem> {
        run_query(state.store.visitor_may_read(id, self.0, state.clock.now()))
            .await?
            .ok_or_else(conversation_not_found)
    }
}

impl FromRequest for VisitorAuth {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let header = request.headers().get(header::AUTHORIZATION).and_then(|value| value.to_str().ok());
        let token = header.and_then(bearer).and_then(|token| VisitorToken::parse(token).ok());
        ready(match token {
            Some(token) => Ok(Self(token.hash())),
            None => Err(Problem::unauthorized("send the visitor_token in an Authorization: Bearer header")),
        })
    }
}

/// RFC 6750 §2.1; the scheme is case-insensitive.
fn bearer(header: &str) -> Option<&str> {
    let (scheme, token) = header.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then_some(token)
}
