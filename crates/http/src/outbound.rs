//! SSRF protection for user-supplied URLs. Without it, any logged-in user could make the server call internal
//! hosts.
//!
//! The guard resolves hostnames itself and connects only to addresses that it has checked, which prevents DNS
//! rebinding.

mod networks;

use std::error::Error;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use url::{Host, Url};

const ADDRESS_MAX: usize = 1_000;
const ANSWER_MAX: usize = 4_096;
const LOOKUP_MAX: Duration = Duration::from_secs(8);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    #[error("Enter the full URL, starting with https://.")]
    NoAddress,
    #[error("The URL must start with https://.")]
    Unencrypted,
    #[error("Remove the username and password from the URL.")]
    Credentials,
    #[error("Couldn't find this host. Check the URL for typos.")]
    Unknown,
    #[error(
        "This URL points to a private network. Your server administrator can allow the host in \
         DESKBELL__OUTGOING__PRIVATE_HOSTS."
    )]
    Private,
    #[error("This URL isn't allowed. Enter a different one.")]
    Closed,
}

impl Refusal {
    /// The rejection that caused a request from [`SsrfGuard::client`] to fail, if any.
    pub fn behind(error: &reqwest::Error) -> Option<Self> {
        std::iter::successors(error.source(), |error| (*error).source())
            .find_map(|error| error.downcast_ref())
            .copied()
    }
}

#[derive(Clone, Debug)]
pub struct Guard {
    /// Hosts allowlisted by the operator, which may be private and use plain HTTP.
    named: Arc<[Host]>,
}

impl Guard {
    pub fn new(named: impl IntoIterator<Item = Host>) -> Self {
        Self { named: named.into_iter().collect() }
    }

    /// Checks everything except the addresses a hostname resolves to, which [`Self::client`] checks.
    pub fn admit(&self, address: &str) -> Result<Url, Refusal> {
        let url = Url::parse(address).ok().filter(|url| url.as_str().len() <= ADDRESS_MAX);
        let url = url.filter(|url| matches!(url.scheme(), "http" | "https")).ok_or(Refusal::NoAddress)?;
        let host = url.host().ok_or(Refusal::NoAddress)?.to_owned();
        match host {
            Host::Ipv4(ip) => self.allows(&host, ip.into())?,
            Host::Ipv6(ip) => self.allows(&host, ip.into())?,
            Host::Domain(_) => {}
        }
        if !url.username().is_empty() || url.password().is_some() {
            return Err(Refusal::Credentials);
        }
        if url.scheme() == "https" || self.named.contains(&host) {
            Ok(url)
        } else {
            Err(Refusal::Unencrypted)
        }
    }

    /// Runs every check, including DNS, without sending a request. A private host is reported ahead of
    /// missing TLS.
    pub async fn check(&self, address: &str) -> Result<Url, Refusal> {
        let admitted = self.admit(address);
        if matches!(admitted, Ok(_) | Err(Refusal::Unencrypted))
            && let Some(name) = Url::parse(address).ok().and_then(|url| url.domain().map(str::to_owned))
        {
            self.addresses(&name).await?;
        }
        admitted
    }

    /// Builds a client that ignores redirects, which could bypass the guard, and proxy environment variables.
    pub fn client(&self, timeout: Duration) -> reqwest::Result<reqwest::Client> {
        deskbell_runtime::tls::install_provider();
        let client = reqwest::Client::builder().timeout(timeout).redirect(reqwest::redirect::Policy::none());
        let client = client.dns_resolver(Arc::new(self.clone())).no_proxy();
        client.user_agent(concat!("deskbell/", env!("CARGO_PKG_VERSION"))).build()
    }

    fn allows(&self, host: &Host, ip: IpAddr) -> Result<(), Refusal> {
        if networks::is_closed(ip) {
            return Err(Refusal::Closed);
        }
        if networks::is_public(ip) || self.named.contains(host) { Ok(()) } else { Err(Refusal::Private) }
    }

    async fn addresses(&self, name: &str) -> Result<Vec<SocketAddr>, Refusal> {
        let found = tokio::time::timeout(LOOKUP_MAX, tokio::net::lookup_host((name, 0))).await;
        let (host, mut refusal) = (Host::Domain(name.to_owned()), Refusal::Unknown);
        let is_allowed =
            |address: &SocketAddr| self.allows(&host, address.ip()).map_err(|why| refusal = why).is_ok();
        let allowed: Vec<SocketAddr> = found.into_iter().flatten().flatten().filter(is_allowed).collect();
        if allowed.is_empty() { Err(refusal) } else { Ok(allowed) }
    }
}

impl Resolve for Guard {
    fn resolve(&self, name: Name) -> Resolving {
        let guard = self.clone();
        Box::pin(async move { Ok(Box::new(guard.addresses(name.as_str()).await?.into_iter()) as Addrs) })
    }
}

/// Reads up to `RESPONSE_MAX_BYTES` of the body. On an error, returns the bytes received so far.
pub async fn beginning(mut response: reqwest::Response) -> String {
    let mut read = Vec::new();
    while read.len() < ANSWER_MAX
        && let Ok(Some(piece)) = response.chunk().await
    {
        read.extend(piece.iter().take(ANSWER_MAX - read.len()));
    }
    String::from_utf8_lossy(&read).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn naming(hosts: &[&str]) -> Guard {
        Guard::new(hosts.iter().map(|host| Host::parse(host).unwrap()))
    }

    #[test]
    fn an_inner_address_is_refused_however_it_is_written() {
        let guard = naming(&["n8n.lan", "10.0.0.7", "169.254.0.1"]);
        for (address, refusal) in [
            ("https://example.com:8443/a?b", None),
            ("http://N8N.lan:5678/a", None),
            ("http://10.0.0.7/a", None),
            ("http://example.com/a", Some(Refusal::Unencrypted)),
            ("https://sam:x@example.com/a", Some(Refusal::Credentials)),
            ("example.com/a", Some(Refusal::NoAddress)),
            ("file:///etc/hosts", Some(Refusal::NoAddress)),
            ("https://10.0.0.8/", Some(Refusal::Private)),
            ("https://2130706433/", Some(Refusal::Private)),
            ("https://0x7f.1/", Some(Refusal::Private)),
            ("https://[::ffff:127.0.0.1]/", Some(Refusal::Private)),
            ("https://169.254.0.1/", Some(Refusal::Closed)),
        ] {
            assert_eq!(guard.admit(address).err(), refusal, "{address}");
        }
    }

    #[tokio::test]
    async fn a_name_is_refused_by_its_addresses_beforehand_and_when_it_is_called() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let address = format!("http://localhost:{}/", listener.local_addr().unwrap().port());
        assert_eq!(naming(&[]).check(&address).await, Err(Refusal::Private));
        assert!(naming(&["localhost"]).check(&address).await.is_ok());
        let called = naming(&[]).client(Duration::from_secs(5)).unwrap().post(&address).send().await;
        assert_eq!(Refusal::behind(&called.unwrap_err()), Some(Refusal::Private));
    }
}
