//! The push services that may be called.

use deskbell_http::ssrf::SsrfGuard;
use url::{Origin, Url};

use crate::expo;

/// Vendor, host (or host suffix) and path prefix.
const KNOWN_SERVICES: [(&str, &str, &str); 5] = [
    ("Google", "fcm.googleapis.com", "/"),
    ("Google", ".google.com", "/fcm/send/"),
    ("Apple", ".push.apple.com", "/"),
    ("Mozilla", ".push.services.mozilla.com", "/"),
    ("Microsoft", ".notify.windows.com", "/"),
];

fn find_vendor(host: &str, path: &str) -> Option<&'static str> {
    let matches_host =
        |pattern: &str| if pattern.starts_with('.') { host.ends_with(pattern) } else { host == pattern };
    KNOWN_SERVICES
        .into_iter()
        .find(|(_, pattern, prefix)| matches_host(pattern) && path.starts_with(prefix))
        .map(|(name, ..)| name)
}

/// The vendor's name, capitalized to start a sentence.
pub fn service_name(endpoint: &str) -> &'static str {
    if expo::is_expo_token(endpoint) {
        return expo::NAME;
    }
    let name = Url::parse(endpoint).ok().and_then(|url| find_vendor(url.host_str()?, url.path()));
    name.unwrap_or("The push service")
}

#[derive(Clone, Debug)]
pub struct ServiceAllowlist {
    pub(crate) guard: SsrfGuard,
    additional: Vec<Origin>,
}

impl ServiceAllowlist {
    /// Allows the browser vendors' services plus `additional`.
    pub fn new(additional: &[Url]) -> Self {
        let hosts = additional.iter().filter_map(|url| Some(url.host()?.to_owned()));
        Self { guard: SsrfGuard::new(hosts), additional: additional.iter().map(Url::origin).collect() }
    }

    pub fn validate_endpoint(&self, endpoint: &str) -> Option<Url> {
        let url = self.guard.validate_url(endpoint).ok()?;
        let is_known =
            url.port().is_none() && url.domain().is_some_and(|host| find_vendor(host, url.path()).is_some());
        (is_known || self.additional.contains(&url.origin())).then_some(url)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn allows_only_known_push_services() {
        let services = ServiceAllowlist::new(&["http://127.0.0.1:8090".parse().unwrap()]);
        for endpoint in [
            "https://fcm.googleapis.com/fcm/send/a",
            "https://jmt17.google.com/fcm/send/a",
            "https://web.push.apple.com:443/a",
            "https://updates.push.services.mozilla.com/wpush/v2/a",
            "https://wns2-par02p.notify.windows.com/w/?token=a",
            "http://127.0.0.1:8090/push/1",
        ] {
            assert!(services.validate_endpoint(endpoint).is_some(), "{endpoint}");
        }
        for endpoint in [
            "http://fcm.googleapis.com/a",
            "https://fcm.googleapis.com:8443/a",
            "https://sam@fcm.googleapis.com/a",
            "https://fcm.googleapis.com@example.com/a",
            "https://notfcm.googleapis.com/a",
            "https://script.google.com/macros/a",
            "https://script.google.com/fcm/send/../../macros/a",
            "https://web.push.apple.com.example.com/a",
            "https://127.0.0.1/a",
            "http://127.0.0.1:8091/push/1",
            &format!("https://web.push.apple.com/{}", "a".repeat(1_000)),
            "",
        ] {
            assert_eq!(services.validate_endpoint(endpoint), None, "{endpoint}");
        }
    }
}
