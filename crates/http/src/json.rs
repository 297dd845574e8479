//! Strict JSON bodies: the right media type, valid UTF-8, known fields of the right types, then the type's own rules.
//!
//! Malformed JSON is a 400; well-formed but invalid JSON is a 422 that names the field.

use actix_web::dev::Payload;
use actix_web::http::{Method, header};
use actix_web::web::Bytes;
use actix_web::{FromRequest, HttpRequest};
use futures_util::future::LocalBoxFuture;
use serde::de::{DeserializeOwned, IgnoredAny};
use utoipa::ToSchema;
use validator::Validate;

use crate::Problem;
use crate::body::{check_head, read};
use crate::body_schema::BodySchema;
use crate::validation::{check, json_pointer};

/// Otherwise, a long array of empty objects would get a response many times its size.
const MISSING_FIELDS_MAX: usize = 50;

/// A parsed and validated JSON body. `T` should use `#[serde(deny_unknown_fields)]`.
#[derive(Debug)]
pub struct JsonBody<T>(pub T);

impl<T: DeserializeOwned + ToSchema + Validate + 'static> FromRequest for JsonBody<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let body = read_json(request, payload);
        Box::pin(async move { parse(&body.await?).map(Self) })
    }
}

/// Like [`JsonBody`], for a `T` with parts that serde reads leniently. Its schema decides which names are known.
#[derive(Debug)]
pub struct StrictJsonBody<T>(pub T);

impl<T: DeserializeOwned + ToSchema + Validate + 'static> FromRequest for StrictJsonBody<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let body = read_json(request, payload);
        Box::pin(async move {
            let body = body.await?;
            // Names come first, so that a misspelled field isn't reported as a missing one. `parse` reports
            // a body that isn't an object.
            if let Ok(object) = serde_json::from_slice(&body) {
                BodySchema::of::<T>().check(&object)?;
            }
            parse(&body).map(Self)
        })
    }
}

fn read_json(
    request: &HttpRequest,
    payload: &mut Payload,
) -> impl Future<Output = Result<Bytes, Problem>> + use<> {
    let head = check_media_type(request).and_then(|()| check_head(request));
    let payload = payload.take();
    async move { read(payload, head?).await }
}

/// `application/json`, with or without parameters. A PATCH may also name the merge patch type.
fn check_media_type(request: &HttpRequest) -> Result<(), Problem> {
    let essence = request
        .headers()
        .get(header::CONTENT_TYPE)
        .and_then(|value| value.to_str().ok())
        .and_then(|value| value.split(';').next())
        .map_or_default(str::trim);
    let is_merge_patch =
        request.method() == Method::PATCH && essence.eq_ignore_ascii_case("application/merge-patch+json");
    if is_merge_patch || essence.eq_ignore_ascii_case("application/json") {
        return Ok(());
    }
    Err(Problem::unsupported_media_type("send JSON with Content-Type: application/json"))
}

pub(crate) fn parse<T: DeserializeOwned + ToSchema + Validate>(body: &[u8]) -> Result<T, Problem> {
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
fn parse_error_problem<T: DeserializeOwned + ToSchema>(text: &str, error: &serde_json::Error) -> Problem {
    if text.trim().is_empty() {
        return Problem::bad_request("invalid_json", "the body is empty");
    }
    // serde_json reports a syntax error where an enum gets a number, so its category isn't enough.
    if !error.is_data() && serde_json::from_str::<serde_json::Value>(text).is_err() {
        return Problem::bad_request("invalid_json", format!("the body is not valid JSON: {error}"));
    }

    let deserializer = &mut serde_json::Deserializer::from_str(text);
    match serde_path_to_error::deserialize::<_, T>(deserializer) {
        Err(error) => fields_problem(text, &error, &BodySchema::of::<T>()),
        Ok(_) => Problem::invalid(error.to_string()),
    }
}

/// Lists serde's error, which is only the first one, and every missing field.
fn fields_problem(
    text: &str,
    error: &serde_path_to_error::Error<serde_json::Error>,
    schema: &BodySchema,
) -> Problem {
    let mut missing = serde_json::from_str(text).map_or_default(|body| schema.missing_fields(&body));
    missing.truncate(MISSING_FIELDS_MAX);

    let message = if error.inner().is_data() {
        without_position(&error.inner().to_string()).to_owned()
    } else {
        "must be a string".to_owned()
    };
    let is_listed = message.starts_with("missing field") && !missing.is_empty();
    let problem = if is_listed {
        Problem::invalid(format!("required fields are missing: {}", missing.join(", ")))
    } else {
        Problem::invalid(message.clone()).with_field(json_pointer(error.path()), message)
    };
    missing.into_iter().fold(problem, |problem, pointer| problem.with_field(pointer, "is required"))
}

/// Strips serde_json's ` at line 1 column 9`; the JSON pointer replaces it.
fn without_position(message: &str) -> &str {
    message.rfind(" at line ").map_or(message, |position| &message[..position])
}
