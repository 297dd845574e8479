//! Detects a proxy that rejects attachments for their size, as nginx does by default above 1 MB.

use std::time::Duration;

use deskbell_runtime::settings::PublicSettings;
use deskbell_twilio::http_client;
use url::Url;

use crate::{Check, Subject};

/// Over the usual default limits, but quick to send.
const PROBE_BYTES: usize = 2_000_000;
const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
/// Both APIs take uploads here. Without credentials, they refuse it with a 401.
const UPLOAD_PATH: &str =
    "api/v1/conversations/00000000-0000-0000-0000-000000000000/files/00000000-0000-0000-0000-000000000000";
const CONTENT_TOO_LARGE: u16 = 413;

pub(crate) async fn probe(public: &PublicSettings) -> Option<Check> {
    let (chat, admin) = tokio::join!(limited_url(&public.chat_url), limited_url(&public.admin_url));
    let url = chat.or(admin)?;

    let title = format!("the proxy for {url} rejects a 2 MB upload, so videos and large PDFs can't be sent");
    Some(Check::warning(Subject::Files, title).with_remedy(
        "Raise the proxy's request size limit to 100 MB. For nginx, set client_max_body_size (see the example in \
         docs/installation.md).",
    ))
}

/// A URL that doesn't respond at all is reported by another check.
async fn limited_url(url: &Url) -> Option<&str> {
    let url = url.as_str().trim_end_matches('/');
    let request = http_client(PROBE_TIMEOUT).ok()?.put(format!("{url}/{UPLOAD_PATH}"));

    let response = request.body(vec![0; PROBE_BYTES]).send().await.ok()?;
    (response.status() == CONTENT_TOO_LARGE).then_some(url)
}
