//! Error responses: RFC 9457 `application/problem+json` with a stable `code`.
//!
//! A handler returns `Result<_, Problem>`. Errors that a client can act on get their own code; unexpected
//! ones go through [`Problem::internal`], which returns a bare 500 and logs the cause.

use std::borrow::Cow;
use std::error::Error;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use actix_web::http::StatusCode;
use actix_web::http::header::{self, HeaderValue};
use actix_web::{HttpResponse, ResponseError};
use deskbell_store::StoreError;
use serde::Serialize;
use utoipa::ToSchema;

pub const PROBLEM_JSON: &str = "application/problem+json";

/// A problem's text may echo client input, and it is logged.
const TEXT_MAX_CHARS: usize = 1_000;

const TYPE_PREFIX: &str = "urn:deskbell:problem:";

#[derive(Debug, Clone)]
pub struct Problem(Box<Inner>);

#[derive(Debug, Clone)]
struct Inner {
    status: StatusCode,
    code: &'static str,
    title: &'static str,
    detail: Option<Cow<'static, str>>,
    errors: Vec<FieldProblem>,
    retry_after_s: Option<u64>,
    allow: Option<String>,
    cause: Option<Arc<dyn Error + Send + Sync>>,
}

/// A validation error for one request field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct FieldProblem {
    /// The field's location: a JSON pointer (RFC 6901) into the body, or a parameter name.
    #[schema(example = "/body")]
    pub pointer: String,
    /// The requirement the field failed.
    #[schema(example = "must have 1 to 4000 characters")]
    pub message: Cow<'static, str>,
}

/// An error response (RFC 9457).
#[derive(Serialize, ToSchema)]
#[schema(as = Problem)]
pub struct ProblemBody<'a> {
    /// The error type: `urn:deskbell:problem:` followed by the code.
    #[serde(rename = "type")]
    #[schema(value_type = String, example = "urn:deskbell:problem:invalid_body")]
    kind: ProblemType<'a>,
    /// A human-readable summary, the same for all errors of this type.
    #[schema(example = "Invalid request body")]
    title: &'a str,
    /// The HTTP status code.
    #[schema(example = 422)]
    status: u16,
    /// A stable, machine-readable error code.
    #[schema(example = "invalid_body")]
    code: &'a str,
    /// Details about this specific error.
    #[serde(skip_serializing_if = "Option::is_none")]
    detail: Option<&'a str>,
    /// The fields that failed validation.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    errors: &'a [FieldProblem],
}

struct ProblemType<'a>(&'a str);

impl Serialize for ProblemType<'_> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&format_args!("{TYPE_PREFIX}{}", self.0))
    }
}

impl Problem {
    /// `title` describes the kind of problem; [`Self::with_detail`] describes this occurrence.
    pub fn new(status: StatusCode, code: &'static str, title: &'static str) -> Self {
        Self(Box::new(Inner {
            status,
            code,
            title,
            detail: None,
            errors: Vec::new(),
            retry_after_s: None,
            allow: None,
            cause: None,
        }))
    }

    pub fn bad_request(code: &'static str, detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(StatusCode::BAD_REQUEST, code, "Bad request").with_detail(detail)
    }

    pub(crate) fn request_timeout() -> Self {
        Self::new(StatusCode::REQUEST_TIMEOUT, "request_timeout", "Request timeout")
    }

    pub fn unauthorized(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(StatusCode::UNAUTHORIZED, "unauthorized", "Authentication required").with_detail(detail)
    }

    pub fn forbidden(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(StatusCode::FORBIDDEN, "forbidden", "Forbidden").with_detail(detail)
    }

    /// Also for a resource that the caller may not see.
    pub fn not_found(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(StatusCode::NOT_FOUND, "not_found", "Not found").with_detail(detail)
    }

    pub fn method_not_allowed(allow: &str) -> Self {
        let mut problem =
            Self::new(StatusCode::METHOD_NOT_ALLOWED, "method_not_allowed", "Method not allowed")
                .with_detail(format!("use {allow}"));
        problem.0.allow = Some(allow.to_owned());
        problem
    }

    pub fn conflict(code: &'static str, detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(StatusCode::CONFLICT, code, "Conflict").with_detail(detail)
    }

    pub fn too_large(limit_bytes: usize) -> Self {
        Self::new(StatusCode::PAYLOAD_TOO_LARGE, "body_too_large", "Request body too large")
            .with_detail(format!("the limit is {limit_bytes} bytes"))
    }

    pub fn unsupported_media_type(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, "unsupported_media_type", "Unsupported media type")
            .with_detail(detail)
    }

    /// 422; name the fields with [`Self::with_field`].
    pub fn invalid(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(StatusCode::UNPROCESSABLE_ENTITY, "invalid_body", "Invalid request body")
            .with_detail(detail)
    }

    pub fn invalid_field(pointer: impl Into<String>, message: impl Into<Cow<'static, str>>) -> Self {
        let message = message.into();
        let pointer = pointer.into();
        let detail =
            if pointer.is_empty() { format!("the body {message}") } else { format!("{pointer} {message}") };
        Self::invalid(detail).with_field(pointer, message)
    }

    pub fn too_many_requests(retry_after: Duration) -> Self {
        let problem = Self::new(StatusCode::TOO_MANY_REQUESTS, "too_many_requests", "Too many requests");
        let problem = problem.with_retry_after(retry_after);
        let seconds = problem.0.retry_after_s.unwrap_or(1);
        problem.with_detail(format!("try again in {seconds} s"))
    }

    /// 503: a dependency is down. The cause is logged, the detail is shown.
    pub fn unavailable(
        detail: impl Into<Cow<'static, str>>,
        cause: impl Into<Box<dyn Error + Send + Sync>>,
    ) -> Self {
        let problem = Self::new(StatusCode::SERVICE_UNAVAILABLE, "unavailable", "Service unavailable");
        problem.with_detail(detail).with_retry_after(Duration::from_secs(1)).with_cause(cause)
    }

    /// 500. The cause is logged and never shown to the client.
    pub fn internal(cause: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::new(StatusCode::INTERNAL_SERVER_ERROR, "internal", "Internal server error").with_cause(cause)
    }

    #[must_use]
    pub fn with_detail(mut self, detail: impl Into<Cow<'static, str>>) -> Self {
        self.0.detail = Some(truncate(detail.into()));
        self
    }

    /// Adds a field error, identified by JSON pointer or parameter name.
    #[must_use]
    pub fn with_field(mut self, pointer: impl Into<String>, message: impl Into<Cow<'static, str>>) -> Self {
        let pointer = truncate(pointer.into().into()).into_owned();
        self.0.errors.push(FieldProblem { pointer, message: truncate(message.into()) });
        self
    }

    /// Sets `Retry-After`, rounded up to whole seconds.
    #[must_use]
    pub fn with_retry_after(mut self, wait: Duration) -> Self {
        let seconds = wait.as_secs() + u64::from(wait.subsec_nanos() > 0);
        self.0.retry_after_s = Some(seconds.max(1));
        self
    }

    /// The cause of a 5xx is logged and never shown to the client.
    #[must_use]
    pub fn with_cause(mut self, cause: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        self.0.cause = Some(Arc::from(cause.into()));
        self
    }

    pub fn code(&self) -> &'static str {
        self.0.code
    }

    /// Falls back to the title.
    pub fn detail(&self) -> &str {
        self.0.detail.as_deref().unwrap_or(self.0.title)
    }

    pub fn errors(&self) -> &[FieldProblem] {
        &self.0.errors
    }

    pub fn cause(&self) -> Option<&(dyn Error + Send + Sync + 'static)> {
        self.0.cause.as_deref()
    }

    pub fn body(&self) -> ProblemBody<'_> {
        ProblemBody {
            kind: ProblemType(self.0.code),
            title: self.0.title,
            status: self.0.status.as_u16(),
            code: self.0.code,
            detail: self.0.detail.as_deref(),
            errors: &self.0.errors,
        }
    }
}

fn truncate(text: Cow<'static, str>) -> Cow<'static, str> {
    match text.char_indices().nth(TEXT_MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]).into(),
        None => text,
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.0.code, self.detail())
    }
}

impl Error for Problem {}

impl From<StoreError> for Problem {
    fn from(error: StoreError) -> Self {
        if error.is_transient() {
            return Self::unavailable("the database is unavailable; try again in a moment", error);
        }
        Self::internal(error)
    }
}

impl ResponseError for Problem {
    fn status_code(&self) -> StatusCode {
        self.0.status
    }

    fn error_response(&self) -> HttpResponse {
        let json = serde_json::to_vec(&self.body()).expect("a problem serializes to JSON");
        let mut response = HttpResponse::build(self.0.status);
        response.insert_header((header::CONTENT_TYPE, HeaderValue::from_static(PROBLEM_JSON)));
        response.insert_header((header::CACHE_CONTROL, HeaderValue::from_static("no-store")));
        if let Some(seconds) = self.0.retry_after_s {
            response.insert_header((header::RETRY_AFTER, seconds));
        }
        if let Some(allow) = &self.0.allow {
            response.insert_header((header::ALLOW, allow.as_str()));
        }
        if self.0.status == StatusCode::UNAUTHORIZED {
            response.insert_header((header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer")));
        }
        response.body(json)
    }
}
