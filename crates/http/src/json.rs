//! Strict JSON bodies: the right media type, valid UTF-8, known fields of the right types, then the type's own rules.
//!
//! Malformed JSON is a 400; well-formed but invalid JSON is a 422 that names the field.

use actix_web::dev::Payload;
use actix_web::http::{Method, header};
use actix_web::{FromRequest, HttpRequest};
use futures_util::future::LocalBoxFuture;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use serde_json::error::Category;
use serde_json::{Map, Value};
use validator::{Validate, ValidationErrors};

use crate::Problem;
use crate::body::{check_head, read};
use crate::validation::{check, json_pointer};

/// A parsed and validated JSON body. `T` should use `#[serde(deny_unknown_fields)]`.
#[derive(Debug)]
pub struct JsonBody<T>(pub T);

impl<T: DeserializeOwned + Validate + 'static> FromRequest for JsonBody<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let head = check_media_type(request).and_then(|()| check_head(request));
        let payload = payload.take();
        Box::pin(async move {
            let body = read(payload, head?).await?;
            parse(&body).map(Self)
        })
    }
}

/// A JSON merge patch (RFC 7396).
#[derive(Debug, Deserialize)]
pub struct MergePatch(Map<String, Value>);

impl MergePatch {
    pub fn has(&self, field: &str) -> bool {
        self.0.contains_key(field)
    }

    /// Applies the patch, then checks the result as if it had been sent whole.
    pub fn apply<T: Serialize + DeserializeOwned + Validate>(&self, document: &T) -> Result<T, Problem> {
        let mut document = serde_json::to_value(document).expect("documents are plain JSON");
        json_patch::merge(&mut document, &Value::Object(self.0.clone()));
        parse(document.to_string().as_bytes())
    }
}

impl Validate for MergePatch {
    fn validate(&self) -> Result<(), ValidationErrors> {
        // Only the patched document can be validated.
        Ok(())
    }
}

/// `application/json`, with or without parameters. A PATCH may also name the merge patch type.
fn check_media_type(request: &HttpRequest) -> Result<(), Problem> {
    let essence = request
        .headers()
        .get(header::CONTENT_TYPE)
        .and_then(|value| value.to_str().ok())
        .and_then(|value| value.split(';').next())
        .map(str::trim)
        .unwrap_or_default();
    let is_merge_patch =
        request.method() == Method::PATCH && essence.eq_ignore_ascii_case("application/merge-patch+json");
    if is_merge_patch || essence.eq_ignore_ascii_case("application/json") {
        return Ok(());
    }
    Err(Problem::unsupported_media_type("send JSON with Content-Type: application/json"))
}

fn parse<T: DeserializeOwned + Validate>(body: &[u8]) -> Result<T, Problem> {
    let text = std::str::from_utf8(body).map_err(|error| {
        let position = error.valid_up_to();
        Problem::bad_request("invalid_json", format!("the body is not UTF-8 (byte {position})"))
    })?;

    // serde would accept an array as a struct's fields in order, which is not part of the API.
    let starts_as_object = text.trim_ascii_start().starts_with('{');
    if !starts_as_object && serde_json::from_str::<IgnoredAny>(text).is_ok() {
        return Err(Problem::invalid_field("", "must be a JSON object"));
    }

    let value: T = serde_json::from_str(text).map_err(|error| parse_error_problem::<T>(text, &error))?;
    match check(&value) {
        Ok(()) => Ok(value),
        Err(fields) => Err(fields
            .into_iter()
            .fold(Problem::invalid("one or more fields are invalid"), |problem, field| {
                problem.with_field(field.pointer, field.message)
            })),
    }
}

/// Parses the body again with path tracking, which is slower, to find the invalid field.
fn parse_error_problem<T: DeserializeOwned>(text: &str, error: &serde_json::Error) -> Problem {
    match error.classify() {
        Category::Data => {
            let deserializer = &mut serde_json::Deserializer::from_str(text);
            match serde_path_to_error::deserialize::<_, T>(deserializer) {
                Err(error) => {
                    let message = without_position(&error.inner().to_string()).to_owned();
                    Problem::invalid(message.clone()).with_field(json_pointer(error.path()), message)
                }
                Ok(_) => Problem::invalid(error.to_string()),
            }
        }
        Category::Eof if text.trim().is_empty() => Problem::bad_request("invalid_json", "the body is empty"),
        Category::Eof | Category::Syntax | Category::Io => {
            Problem::bad_request("invalid_json", format!("the body is not valid JSON: {error}"))
        }
    }
}

/// Strips serde_json's ` at line 1 column 9`; the JSON pointer replaces it.
fn without_position(message: &str) -> &str {
    message.rfind(" at line ").map_or(message, |position| &message[..position])
}
