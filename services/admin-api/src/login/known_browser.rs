//! Browsers in which a user has logged in before. They have their own login rate limit, so that an attacker who
//! exhausts the account's shared limit cannot lock the user out.
//!
//! The cookie is a nonce with its HMAC (RFC 2104) under a per-user key. The key survives password changes, so a
//! user who changes their password during an attack is still recognized.

use actix_web::HttpRequest;
use actix_web::cookie::Cookie;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use deskbell_domain::UserId;
use deskbell_http::Problem;
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

use crate::login::cookies;
use crate::problems::no_such_user;
use crate::rate_limits::BrowserNonce;
use crate::state::AppState;

const NONCE_BYTES: usize = size_of::<BrowserNonce>();

pub(crate) async fn new_cookie(state: &AppState, user: UserId) -> Result<Cookie<'static>, Problem> {
    let nonce: BrowserNonce = rand::random();
    let mut proof = nonce.to_vec();
    proof.extend_from_slice(&mac(state, user, &nonce).await?.finalize().into_bytes());
    Ok(cookies::known_browser(&state.site, user, URL_SAFE_NO_PAD.encode(proof)))
}

/// `None` unless the user has logged in with this browser before.
pub(crate) async fn recognize(
    state: &AppState,
    request: &HttpRequest,
    user: UserId,
) -> Result<Option<BrowserNonce>, Problem> {
    let cookie = request.cookie(&cookies::known_browser_name(&state.site, user));
    let proof = cookie.and_then(|cookie| URL_SAFE_NO_PAD.decode(cookie.value()).ok()).unwrap_or_default();
    let Some((nonce, code)) = proof.split_first_chunk::<NONCE_BYTES>() else { return Ok(None) };
    let is_valid = mac(state, user, nonce).await?.verify_slice(code).is_ok();
    Ok(is_valid.then_some(*nonce))
}

async fn mac(state: &AppState, user: UserId, nonce: &BrowserNonce) -> Result<Hmac<Sha256>, Problem> {
    let key = state.store.browser_key(user).await?.ok_or_else(no_such_user)?;
    let mut mac = Hmac::<Sha256>::new_from_slice(key.as_bytes()).expect("HMAC accepts keys of any length");
    mac.update(b"known browser");
    mac.update(nonce);
    Ok(mac)
}
