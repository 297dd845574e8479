use reqwest::Response;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use url::Url;

use super::outcome::{ReadError, api_error, describe_error, read_body, retry_after};
use crate::message::Message;

/// Fits a thousand messages of 1,600 characters, with room to spare.
const PAGE_BYTES_MAX: usize = 8 * 1024 * 1024;

#[derive(Deserialize)]
pub(super) struct MessagePage {
    pub(super) messages: Vec<Message>,
    #[serde(default)]
    pub(super) next_page_uri: Option<String>,
}

pub(super) async fn parse_read_response<T: DeserializeOwned>(
    sent: reqwest::Result<Response>,
) -> Result<T, ReadError> {
    let response = sent.map_err(|error| ReadError::Transport(describe_error(&error)))?;
    let status = response.status();
    let retry_after = retry_after(response.headers());
    let body = read_body(response, PAGE_BYTES_MAX).await;
    if !status.is_success() {
        return Err(ReadError::Api { status: status.as_u16(), code: api_error(body).code, retry_after });
    }
    let body = body.map_err(ReadError::Transport)?;
    serde_json::from_slice(&body).map_err(|error| ReadError::InvalidResponse(error.to_string()))
}

/// The next page must have the same origin, because the request carries the credentials.
pub(super) fn next_page(base: &Url, uri: &str) -> Result<Url, ReadError> {
    let origin_error = || ReadError::InvalidResponse("the next page URL has a different origin".to_owned());
    let prefix = base.path().trim_end_matches('/');
    let url = if uri.starts_with('/') { base.join(&format!("{prefix}{uri}")) } else { base.join(uri) };
    let url = url.map_err(|_| origin_error())?;
    if url.origin() == base.origin() { Ok(url) } else { Err(origin_error()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn next_page_keeps_prefix_and_rejects_other_origins() {
        let base: Url = "http://127.0.0.1:8090/twilio/".parse().unwrap();
        let next = next_page(&base, "/2010-04-01/Accounts/AC1/Messages.json?Page=1").unwrap();
        assert_eq!(
            next.as_str(),
            "http://127.0.0.1:8090/twilio/2010-04-01/Accounts/AC1/Messages.json?Page=1"
        );

        let base: Url = "https://api.twilio.com".parse().unwrap();
        for elsewhere in ["https://evil.example/x", "//evil.example/x", "http://api.twilio.com/x"] {
            assert!(next_page(&base, elsewhere).is_err(), "{elsewhere}");
        }
    }
}
