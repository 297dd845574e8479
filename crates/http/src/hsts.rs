//! HTTP Strict Transport Security (RFC 6797).

use actix_web::http::header::HeaderValue;
use url::Url;

/// Half a year.
const HSTS_VALUE: HeaderValue = HeaderValue::from_static("max-age=15552000");

/// App data that enables the header.
#[derive(Clone, Debug)]
pub struct StrictTransport(Option<HeaderValue>);

impl StrictTransport {
    /// Takes the service's public URL. HSTS covers all ports of a host, so it is not sent for a URL with its own port:
    /// another site on that host may not support https.
    pub fn for_url(url: &Url) -> Self {
        Self((url.scheme() == "https" && url.port().is_none()).then_some(HSTS_VALUE))
    }

    pub(crate) fn header(&self) -> Option<HeaderValue> {
        self.0.clone()
    }
}
