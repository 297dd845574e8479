use deskbell_http::{BoundedBody, Problem};
use serde::de::DeserializeOwned;

pub(super) fn read<T: DeserializeOwned>(body: &BoundedBody) -> Result<T, Problem> {
    serde_urlencoded::from_bytes(&body.0).map_err(|_| foreign())
}

pub(super) fn foreign() -> Problem {
    Problem::bad_request("invalid_form", "The form data is invalid. Reload the page and try again.")
}

/// Browsers submit line breaks as CR LF.
pub(super) fn lines(text: &str) -> String {
    text.replace("\r\n", "\n")
}
