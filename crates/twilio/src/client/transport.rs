//! The HTTP client for Twilio. It never retries a request that may have been even partly sent.

use std::time::Duration;

#[derive(Debug, thiserror::Error)]
#[error("failed to build the Twilio HTTP client")]
pub struct BuildError(#[from] reqwest::Error);

/// Shorter than any sensible total timeout, so that an unreachable peer counts as not sent, not as ambiguous.
const CONNECT_TIMEOUT_MAX: Duration = Duration::from_secs(5);

/// Shorter than the usual idle timeout of load balancers, so that a request rarely races with a closing
/// connection.
const POOL_IDLE_TIMEOUT: Duration = Duration::from_secs(30);

/// `timeout` covers a whole request: connecting, sending and reading the response.
///
/// HTTP/1.1 only, without redirects, environment proxies or reqwest's retries. One harmless retry remains in
/// the pool: if a pooled connection turns out to be closed, hyper hands back a request that it has not started
/// to write, and that request goes to a new connection.
///
/// Fails if the platform's root certificates cannot be used.
pub fn http_client(timeout: Duration) -> Result<reqwest::Client, BuildError> {
    Ok(reqwest::Client::builder()
        .timeout(timeout)
        .connect_timeout(CONNECT_TIMEOUT_MAX.min(timeout / 2))
        .pool_idle_timeout(POOL_IDLE_TIMEOUT)
        .http1_only()
        .redirect(reqwest::redirect::Policy::none())
        .retry(reqwest::retry::never())
        .no_proxy()
        .user_agent(concat!("deskbell/", env!("CARGO_PKG_VERSION")))
        .build()?)
}
