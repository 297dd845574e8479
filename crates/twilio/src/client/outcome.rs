//! Classifies request outcomes, so that a message is neither lost nor sent twice.

use std::time::Duration;

use jiff::fmt::rfc2822::DateTimeParser;
use reqwest::header::{DATE, HeaderMap, RETRY_AFTER};
use reqwest::{Response, StatusCode};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::errors::{ErrorClass, Phase, explain_in};

/// Size limit for a response about one message.
pub(super) const BODY_BYTES_MAX: usize = 64 * 1024;

/// Longer `Retry-After` values are capped to this.
const RETRY_AFTER_MAX: Duration = Duration::from_hours(1);

/// Why a message or call was not, or may not have been, accepted.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SendError {
    /// No byte of the request was sent: DNS, connection or TLS failure. Safe to retry.
    #[error("couldn't connect to Twilio: {reason}")]
    NotSent { reason: String },
    /// HTTP 429: nothing was accepted. Safe to retry later.
    #[error("rate limited by Twilio (code {})", format_code(*.code))]
    RateLimited {
        /// At most an hour.
        retry_after: Option<Duration>,
        /// 63038 means that the account has reached its limit for the last 24 hours.
        code: Option<u32>,
        /// [`ErrorClass::Backoff`], or [`ErrorClass::Later`] where a short pause does not help.
        class: ErrorClass,
    },
    /// Twilio rejected the request (4xx). Nothing was sent, and an identical retry would also be rejected.
    #[error("Twilio rejected the request (HTTP {status}, code {})", format_code(*.code))]
    Rejected {
        status: u16,
        /// `None` if the response did not come from Twilio.
        code: Option<u32>,
        /// Twilio's message, with phone numbers masked.
        message: String,
        class: ErrorClass,
    },
    /// The message may have been accepted: look it up before retrying.
    #[error("Twilio request outcome unknown: {reason}")]
    Ambiguous {
        /// `None` if there was no response.
        status: Option<u16>,
        reason: String,
    },
}

impl SendError {
    pub fn class(&self) -> ErrorClass {
        match self {
            Self::NotSent { .. } => ErrorClass::Backoff,
            Self::RateLimited { class, .. } | Self::Rejected { class, .. } => *class,
            Self::Ambiguous { .. } => ErrorClass::Ambiguous,
        }
    }

    pub fn code(&self) -> Option<u32> {
        match self {
            Self::RateLimited { code, .. } | Self::Rejected { code, .. } => *code,
            Self::NotSent { .. } | Self::Ambiguous { .. } => None,
        }
    }
}

/// Reads have no side effects, so any of these is safe to retry.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    #[error("Twilio returned HTTP {status} (code {})", format_code(*.code))]
    Api {
        status: u16,
        /// `None` if the response did not come from Twilio.
        code: Option<u32>,
        /// At most an hour.
        retry_after: Option<Duration>,
    },
    #[error("no response from Twilio: {0}")]
    Transport(String),
    #[error("invalid response from Twilio: {0}")]
    InvalidResponse(String),
}

impl ReadError {
    /// Whether an API key may lack a permission. A suspended account gets the same errors.
    pub const fn is_forbidden(&self) -> bool {
        matches!(self, Self::Api { status: 403, .. } | Self::Api { code: Some(70_051), .. })
    }
}

#[derive(Default, Deserialize)]
pub(super) struct ApiError {
    pub(super) code: Option<u32>,
    #[serde(default)]
    message: Option<String>,
}

pub(super) async fn parse_create_response<T: DeserializeOwned>(
    sent: reqwest::Result<Response>,
) -> Result<T, SendError> {
    let response = sent.map_err(|error| {
        let reason = describe_error(&error);
        if error.is_connect() || error.is_builder() {
            SendError::NotSent { reason }
        } else {
            SendError::Ambiguous { status: None, reason }
        }
    })?;

    let status = response.status();
    let retry_after = retry_after(response.headers());
    let body = read_body(response, BODY_BYTES_MAX).await;
    match status.as_u16() {
        200..=299 => parse_accepted(status, body),
        429 => Err(rate_limited(retry_after, &api_error(body))),
        400..=499 if status != StatusCode::REQUEST_TIMEOUT => Err(rejected(status, api_error(body))),
        status => Err(SendError::Ambiguous { status: Some(status), reason: format!("HTTP {status}") }),
    }
}

fn parse_accepted<T: DeserializeOwned>(
    status: StatusCode,
    body: Result<Vec<u8>, String>,
) -> Result<T, SendError> {
    let status = status.as_u16();
    let ambiguous = |why: String| SendError::Ambiguous {
        status: Some(status),
        reason: format!("HTTP {status}, but {why}"),
    };
    let body = body.map_err(ambiguous)?;
    serde_json::from_slice(&body)
        .map_err(|error| ambiguous(format!("the body is not a valid message or call: {error}")))
}

fn rate_limited(retry_after: Option<Duration>, error: &ApiError) -> SendError {
    let class = explain_in(error.code, Phase::Create { status: 429 }).class;
    SendError::RateLimited { retry_after, code: error.code, class }
}

fn rejected(status: StatusCode, error: ApiError) -> SendError {
    let status = status.as_u16();
    let class = explain_in(error.code, Phase::Create { status }).class;
    let message = mask_numbers(&error.message.unwrap_or_default());
    SendError::Rejected { status, code: error.code, message, class }
}

/// Empty if the body is not a Twilio error; the status alone then decides.
pub(super) fn api_error(body: Result<Vec<u8>, String>) -> ApiError {
    body.ok().and_then(|body| serde_json::from_slice(&body).ok()).unwrap_or_default()
}

/// Fails if the body is longer than `limit` bytes.
pub(super) async fn read_body(mut response: Response, limit: usize) -> Result<Vec<u8>, String> {
    let mut body = Vec::new();
    while let Some(chunk) = response.chunk().await.map_err(|error| describe_error(&error))? {
        if body.len() + chunk.len() > limit {
            return Err(format!("the body is longer than {limit} bytes"));
        }
        body.extend_from_slice(&chunk);
    }
    Ok(body)
}

/// Parses `Retry-After` as seconds or as a date, which is measured against the response's `Date`.
pub(super) fn retry_after(headers: &HeaderMap) -> Option<Duration> {
    let text = |name| headers.get(name).and_then(|value| value.to_str().ok()).map(str::trim);
    let value = text(RETRY_AFTER)?;
    let wait = if let Ok(seconds) = value.parse() {
        Duration::from_secs(seconds)
    } else {
        let parser = DateTimeParser::new();
        let until = parser.parse_timestamp(value).ok()?;
        let now = parser.parse_timestamp(text(DATE)?).ok()?;
        Duration::try_from(until.duration_since(now)).unwrap_or(Duration::ZERO)
    };
    Some(wait.min(RETRY_AFTER_MAX))
}

/// An error and its causes in one line, without the URL.
pub(super) fn describe_error(error: &reqwest::Error) -> String {
    let kind = if error.is_timeout() { "timed out" } else { "failed" };
    let mut text = format!("request {kind}");
    let mut source = std::error::Error::source(error);
    while let Some(cause) = source {
        text.push_str(": ");
        text.push_str(&cause.to_string());
        source = cause.source();
    }
    text
}

/// Twilio quotes phone numbers in its messages; all but their last two digits are hidden.
fn mask_numbers(text: &str) -> String {
    /// A run of digits this long may be a phone number.
    const NUMBER_DIGITS_MIN: usize = 7;
    let characters: Vec<char> = text.chars().collect();
    let mut masked = String::with_capacity(text.len());
    for run in characters.chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit()) {
        let hidden =
            if run[0].is_ascii_digit() && run.len() >= NUMBER_DIGITS_MIN { run.len() - 2 } else { 0 };
        masked.extend(std::iter::repeat_n('*', hidden));
        masked.extend(&run[hidden..]);
    }
    masked
}

fn format_code(code: Option<u32>) -> String {
    code.map_or_else(|| "none".to_owned(), |code| code.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(pairs: &[(&'static str, &str)]) -> HeaderMap {
        pairs.iter().map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap())).collect()
    }

    #[test]
    fn retry_after_parses_seconds_and_dates_with_cap() {
        let seconds = |text: &str| retry_after(&headers(&[("retry-after", text)]));
        assert_eq!(seconds(" 7 "), Some(Duration::from_secs(7)));
        assert_eq!(seconds("999999999"), Some(RETRY_AFTER_MAX));
        assert_eq!(seconds("soon"), None);
        assert_eq!(seconds("-1"), None);

        let date = ("date", "Mon, 23 Nov 2026 09:46:00 GMT");
        let later = |text: &str| retry_after(&headers(&[date, ("retry-after", text)]));
        assert_eq!(later("Mon, 23 Nov 2026 09:46:30 GMT"), Some(Duration::from_secs(30)));
        assert_eq!(later("Mon, 23 Nov 2026 09:45:00 GMT"), Some(Duration::ZERO));
        assert_eq!(later("Tue, 24 Nov 2026 09:45:00 GMT"), Some(RETRY_AFTER_MAX));
    }

    #[test]
    fn masks_phone_numbers_but_not_error_codes() {
        assert_eq!(
            mask_numbers("The 'To' number +15558675310 is not valid"),
            "The 'To' number +*********10 is not valid"
        );
        assert_eq!(mask_numbers("error 21211, see 2010-04-01"), "error 21211, see 2010-04-01");
        assert_eq!(mask_numbers("né 1234567"), "né *****67");
    }
}
