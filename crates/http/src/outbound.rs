//! The guard for addresses that users give and the server calls. Without it, whoever is logged in could reach inner ones.

use std::time::Duration;

use url::{Origin, Url};

const ADDRESS_MAX: usize = 1_000;
/// How much of an answer is read.
const ANSWER_MAX: usize = 4_096;

#[derive(Clone, Debug)]
pub struct Guard {
    /// Named by the operator, so allowed on any port and without TLS.
    trusted: Vec<Origin>,
}

impl Guard {
    pub fn new(trusted: &[Url]) -> Self {
        Self { trusted: trusted.iter().map(Url::origin).collect() }
    }

    /// `None` unless the address is trusted, or is https on port 443 at a host and path that `is_known` accepts.
    pub fn admit(&self, address: &str, is_known: impl Fn(&str, &str) -> bool) -> Option<Url> {
        let url = Url::parse(address).ok().filter(|url| url.as_str().len() <= ADDRESS_MAX)?;
        let is_plain = url.scheme() == "https" && url.port().is_none();
        let is_allowed = self.trusted.contains(&url.origin())
            || (is_plain && url.domain().is_some_and(|host| is_known(host, url.path())));
        (is_allowed && url.username().is_empty() && url.password().is_none()).then_some(url)
    }
}

/// Follows no redirect, which would lead past the guard, and takes no proxy from the environment.
pub fn client(timeout: Duration) -> reqwest::Result<reqwest::Client> {
    deskbell_runtime::tls::install_provider();
    let client = reqwest::Client::builder().timeout(timeout).redirect(reqwest::redirect::Policy::none());
    client.no_proxy().user_agent(concat!("deskbell/", env!("CARGO_PKG_VERSION"))).build()
}

/// The beginning of an answer's body, as far as it comes.
pub async fn beginning(mut response: reqwest::Response) -> String {
    let mut read = Vec::new();
    while read.len() < ANSWER_MAX
        && let Ok(Some(piece)) = response.chunk().await
    {
        read.extend(piece.iter().take(ANSWER_MAX - read.len()));
    }
    String::from_utf8_lossy(&read).into_owned()
}
