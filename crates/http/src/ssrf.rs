//! SSRF protection for user-supplied URLs. Without it, any logged-in user could make the server call internal
//! hosts.
//!
//! The guard resolves hostnames itself and connects only to addresses that it has checked, which prevents DNS
//! rebinding.

use std::error::Error;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use deskbell_runtime::networks;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use url::{Host, Url};

const URL_MAX_BYTES: usize = 1_000;
const RESPONSE_MAX_BYTES: usize = 4_096;
const DNS_TIMEOUT: Duration = Duration::from_secs(8);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UrlRejection {
    #[error("Enter the full URL, starting with https://.")]
    InvalidUrl,
    #[error("The URL must start with https://.")]
    Unencrypted,
    #[error("Remove the username and password from the URL.")]
    Credentials,
    #[error("Couldn't find this host. Check the URL for typos.")]
    UnknownHost,
    #[error(
        "This URL points to a private network. Your server administrator can allow the host in \
         DESKBELL__OUTGOING__PRIVATE_HOSTS."
    )]
    Private,
    #[error("This URL isn't allowed. Enter a different one.")]
    Blocked,
}

impl UrlRejection {
    /// The rejection that caused a request from [`SsrfGuard::client`] to fail, if any.
    pub fn from_request_error(error: &reqwest::Error) -> Option<Self> {
        std::iter::successors(error.source(), |error| (*error).source())
            .find_map(|error| error.downcast_ref())
            .copied()
    }
}

#[derive(Clone, Debug)]
pub struct SsrfGuard {
    /// Hosts allowlisted by the operator, which may be private and use plain HTTP.
    private_hosts: Arc<[Host]>,
}

impl SsrfGuard {
    pub fn new(private_hosts: impl IntoIterator<Item = Host>) -> Self {
        Self { private_hosts: private_hosts.into_iter().collect() }
    }

    /// Checks everything except the addresses a hostname resolves to, which [`Self::client`] checks.
    pub fn validate_url(&self, address: &str) -> Result<Url, UrlRejection> {
        let url = Url::parse(address).map_err(|_| UrlRejection::InvalidUrl)?;
        let is_http = matches!(url.scheme(), "http" | "https");
        if url.as_str().len() > URL_MAX_BYTES || !is_http {
            return Err(UrlRejection::InvalidUrl);
        }

        let host = url.host().ok_or(UrlRejection::InvalidUrl)?.to_owned();
        match host {
            Host::Ipv4(ip) => self.check_ip(&host, ip.into())?,
            Host::Ipv6(ip) => self.check_ip(&host, ip.into())?,
            Host::Domain(_) => {}
        }

        if !url.username().is_empty() || url.password().is_some() {
            return Err(UrlRejection::Credentials);
        }
        if url.scheme() == "https" || self.private_hosts.contains(&host) {
            Ok(url)
        } else {
            Err(UrlRejection::Unencrypted)
        }
    }

    /// Runs every check, including DNS, without sending a request. A private host is reported ahead of
    /// missing TLS.
    pub async fn check(&self, address: &str) -> Result<Url, UrlRejection> {
        let validated = self.validate_url(address);
        if matches!(validated, Ok(_) | Err(UrlRejection::Unencrypted))
            && let Some(name) = Url::parse(address).ok().and_then(|url| url.domain().map(str::to_owned))
        {
            self.resolve_allowed(&name).await?;
        }
        validated
    }

    /// Builds a client that ignores redirects, which could bypass the guard, and proxy environment variables.
    pub fn client(&self, timeout: Duration) -> reqwest::Result<reqwest::Client> {
        let client = reqwest::Client::builder().timeout(timeout).redirect(reqwest::redirect::Policy::none());
        let client = client.dns_resolver(Arc::new(self.clone())).no_proxy();
        client.user_agent(concat!("deskbell/", env!("CARGO_PKG_VERSION"))).build()
    }

    fn check_ip(&self, host: &Host, ip: IpAddr) -> Result<(), UrlRejection> {
        if networks::is_blocked(ip) {
            return Err(UrlRejection::Blocked);
        }
        if networks::is_public(ip) || self.private_hosts.contains(host) {
            Ok(())
        } else {
            Err(UrlRejection::Private)
        }
    }

    async fn resolve_allowed(&self, name: &str) -> Result<Vec<SocketAddr>, UrlRejection> {
        let found = tokio::time::timeout(DNS_TIMEOUT, tokio::net::lookup_host((name, 0))).await;
        let host = Host::Domain(name.to_owned());
        let mut rejection = UrlRejection::UnknownHost;
        let is_allowed = |address: &SocketAddr| {
            self.check_ip(&host, address.ip()).map_err(|reason| rejection = reason).is_ok()
        };
        let allowed: Vec<SocketAddr> = found.into_iter().flatten().flatten().filter(is_allowed).collect();
        if allowed.is_empty() { Err(rejection) } else { Ok(allowed) }
    }
}

impl Resolve for SsrfGuard {
    fn resolve(&self, name: Name) -> Resolving {
        let guard = self.clone();
        Box::pin(
            async move { Ok(Box::new(guard.resolve_allowed(name.as_str()).await?.into_iter()) as Addrs) },
        )
    }
}

/// Reads up to `RESPONSE_MAX_BYTES` of the body. On an error, returns the bytes received so far.
pub async fn read_body_prefix(mut response: reqwest::Response) -> String {
    let mut body = Vec::new();
    while body.len() < RESPONSE_MAX_BYTES
        && let Ok(Some(chunk)) = response.chunk().await
    {
        body.extend(chunk.iter().take(RESPONSE_MAX_BYTES - body.len()));
    }
    String::from_utf8_lossy_owned(body)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn guard_allowing(hosts: &[&str]) -> SsrfGuard {
        SsrfGuard::new(hosts.iter().map(|host| Host::parse(host).unwrap()))
    }

    #[test]
    fn rejects_private_address_in_any_notation() {
        let guard = guard_allowing(&["n8n.lan", "10.0.0.7", "169.254.0.1"]);
        for (address, rejection) in [
            ("https://example.com:8443/a?b", None),
            ("http://N8N.lan:5678/a", None),
            ("http://10.0.0.7/a", None),
            ("http://example.com/a", Some(UrlRejection::Unencrypted)),
            ("https://sam:x@example.com/a", Some(UrlRejection::Credentials)),
            ("example.com/a", Some(UrlRejection::InvalidUrl)),
            ("file:///etc/hosts", Some(UrlRejection::InvalidUrl)),
            ("https://10.0.0.8/", Some(UrlRejection::Private)),
            ("https://2130706433/", Some(UrlRejection::Private)),
            ("https://0x7f.1/", Some(UrlRejection::Private)),
            ("https://[::ffff:127.0.0.1]/", Some(UrlRejection::Private)),
            ("https://169.254.0.1/", Some(UrlRejection::Blocked)),
        ] {
            assert_eq!(guard.validate_url(address).err(), rejection, "{address}");
        }
    }

    #[tokio::test]
    async fn rejects_private_hostname_on_check_and_on_request() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let address = format!("http://localhost:{}/", listener.local_addr().unwrap().port());
        assert_eq!(guard_allowing(&[]).check(&address).await, Err(UrlRejection::Private));
        assert!(guard_allowing(&["localhost"]).check(&address).await.is_ok());
        let result = guard_allowing(&[]).client(Duration::from_secs(5)).unwrap().post(&address).send().await;
        assert_eq!(UrlRejection::from_request_error(&result.unwrap_err()), Some(UrlRejection::Private));
    }
}
