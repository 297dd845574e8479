use deskbell_http::{BoundedBody, Problem};
use serde::de::DeserializeOwned;

pub(super) fn parse<T: DeserializeOwned>(body: &BoundedBody) -> Result<T, Problem> {
    serde_urlencoded::from_bytes(&body.0).map_err(|_| invalid())
}

pub(super) fn invalid() -> Problem {
    Problem::bad_request("invalid_form", "The form data is invalid. Reload the page and try again.")
}

/// Browsers submit line breaks as CR LF.
pub(super) fn normalize_newlines(text: &str) -> String {
    text.replace("\r\n", "\n")
}
