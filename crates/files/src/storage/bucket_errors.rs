//! Explains a storage server's errors, and retries the temporary ones.

use std::io;
use std::time::Duration;

use backon::{ExponentialBuilder, Retryable as _};
use reqwest::{RequestBuilder, Response, StatusCode};

/// Marks the errors that are worth a retry.
const TEMPORARY: io::ErrorKind = io::ErrorKind::ResourceBusy;
/// Waits under eight seconds in all.
const BACKOFF: ExponentialBuilder =
    ExponentialBuilder::new().with_min_delay(Duration::from_millis(250)).with_max_times(5);
const ERROR_BYTES_MAX: usize = 4_000;
const MESSAGE_CHARS_MAX: usize = 300;

/// Providers expect clients to retry after a 5xx or a lost connection.
pub async fn with_retries<T, Attempt>(attempt: impl FnMut() -> Attempt) -> io::Result<T>
where
    Attempt: Future<Output = io::Result<T>>,
{
    attempt.retry(BACKOFF).when(|error| error.kind() == TEMPORARY).await
}

pub(super) async fn send(request: RequestBuilder) -> io::Result<Response> {
    let mut response = request.send().await.map_err(transport_error)?;
    let status = response.status();
    if status.is_success() {
        return Ok(response);
    }

    let mut body = Vec::new();
    while body.len() < ERROR_BYTES_MAX
        && let Ok(Some(chunk)) = response.chunk().await
    {
        body.extend(chunk);
    }
    let body = String::from_utf8_lossy(&body);
    let code = element(&body, "<Code>").unwrap_or_default();
    let message = element(&body, "<Message>").map_or_default(|text| format!(" ({text})"));

    let kind = match status {
        // A missing bucket also returns 404, and must not look like a deleted file.
        StatusCode::NOT_FOUND if code == "NoSuchKey" => io::ErrorKind::NotFound,
        // An archived object. A download cap also returns 403, but it passes.
        _ if code == "InvalidObjectState" => io::ErrorKind::InvalidData,
        StatusCode::RANGE_NOT_SATISFIABLE => io::ErrorKind::UnexpectedEof,
        StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_MANY_REQUESTS => TEMPORARY,
        _ if status.is_server_error() || code == "RequestTimeout" => TEMPORARY,
        _ => io::ErrorKind::Other,
    };

    let hint = match code.as_str() {
        "SignatureDoesNotMatch" => "; check the secret key and the region",
        "InvalidAccessKeyId" => "; check the access key",
        "NoSuchBucket" | "AccessDenied" => "; check the bucket's name and the key's permissions",
        _ => "",
    };
    Err(io::Error::new(
        kind,
        format!("the storage server returned {status} {code}{message}{hint}").trim_end(),
    ))
}

pub(super) fn transport_error(error: reqwest::Error) -> io::Error {
    io::Error::new(TEMPORARY, deskbell_runtime::exit::format_chain(&error.without_url()))
}

/// The element's text, made safe to print.
fn element(xml: &str, opening_tag: &str) -> Option<String> {
    let (_, rest) = xml.split_once(opening_tag)?;
    let (text, _) = rest.split_once('<')?;
    Some(text.chars().filter(|c| !c.is_control()).take(MESSAGE_CHARS_MAX).collect())
}
