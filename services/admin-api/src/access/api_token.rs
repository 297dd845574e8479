//! API token authentication. A token acts as its creator, with the lower of the token's and the user's roles.

use std::time::Duration;

use actix_web::http::Method;
use actix_web::http::header::{AUTHORIZATION, HeaderMap};
use deskbell_domain::team::bearer_token::ApiSecret;
use deskbell_http::Problem;

use crate::principal::CurrentUser;
use crate::state::AppState;

/// Lets secret scanners detect leaked tokens, and distinguishes them from an auth proxy's bearer tokens.
pub(crate) const PREFIX: &str = "deskbell_";
const LAST_USED_UPDATE_INTERVAL: Duration = Duration::from_secs(60);

pub(super) fn from_headers(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) = headers.get(AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    token.trim().strip_prefix(PREFIX).filter(|_| scheme.eq_ignore_ascii_case("bearer"))
}

pub(super) async fn authenticate(
    state: &AppState,
    secret: &str,
    method: &Method,
) -> Result<CurrentUser, Problem> {
    let reject = |why| {
        Problem::unauthorized(format!(
            "{why}; create a new token in Settings > Integrations > API tokens, or with `deskbell admin token create NAME`"
        ))
    };
    let unknown = || reject("this token is invalid or was revoked");

    let hash = ApiSecret::parse(secret).map_err(|_| unknown())?.hash();
    let now = state.now();
    let token = state.store.api_token(hash).await?.ok_or_else(unknown)?;
    if now >= token.expires_at {
        return Err(reject("this token has expired"));
    }

    let user = state.store.user(token.user_id).await?;
    let user = user
        .filter(|user| user.disabled_at.is_none())
        .ok_or_else(|| reject("the user who created this token was disabled"))?;
    if token.is_read_only && !method.is_safe() {
        return Err(Problem::forbidden("This API token is read-only."));
    }

    let is_update_due = token.last_used_at.is_none_or(|at| now.since(at) >= LAST_USED_UPDATE_INTERVAL);
    if is_update_due && let Err(error) = state.store.record_api_token_use(token.id, now).await {
        tracing::debug!(error = %error, "failed to record API token use; retrying on the next request");
    }

    Ok(CurrentUser::from_api_token(user, token, hash, now))
}
