//! Middleware for every request: a trace id, problem bodies for bare errors, security headers, metrics, a log line.

mod disconnect;
mod log;
mod metrics;
mod unread_body;

use std::future::{Ready, ready};
use std::rc::Rc;
use std::time::Instant;

use actix_web::body::{BoxBody, MessageBody};
use actix_web::dev::{Service, ServiceRequest, ServiceResponse, Transform, forward_ready};
use actix_web::http::header::{self, HeaderMap, HeaderName, HeaderValue};
use actix_web::http::{Method, StatusCode};
use actix_web::{Error, HttpMessage};
use futures_util::future::LocalBoxFuture;

use crate::trace::RequestTrace;
use crate::{PROBLEM_JSON, Problem, StrictTransport};
use metrics::RouteMetrics;
use unread_body::UnreadBody;

const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");

/// Added unless the response sets its own. An HTML page needs its own content security policy.
const SECURITY_HEADERS: [(HeaderName, HeaderValue); 4] = [
    (header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
    (header::REFERRER_POLICY, HeaderValue::from_static("no-referrer")),
    (header::CONTENT_SECURITY_POLICY, HeaderValue::from_static("default-src 'none'; frame-ancestors 'none'")),
    (header::CACHE_CONTROL, HeaderValue::from_static("no-store")),
];

/// The outermost middleware of every service.
pub(crate) struct CommonMiddleware;

impl<S, B> Transform<S, ServiceRequest> for CommonMiddleware
where
    S: Service<ServiceRequest, Response = ServiceResponse<B>, Error = Error>,
    S::Future: 'static,
    B: MessageBody + 'static,
{
    type Response = ServiceResponse<BoxBody>;
    type Error = Error;
    type InitError = ();
    type Transform = CommonMiddlewareService<S>;
    type Future = Ready<Result<Self::Transform, ()>>;

    fn new_transform(&self, service: S) -> Self::Future {
        ready(Ok(CommonMiddlewareService { service, metrics: Rc::new(RouteMetrics::default()) }))
    }
}

/// One per worker.
pub(crate) struct CommonMiddlewareService<S> {
    service: S,
    metrics: Rc<RouteMetrics>,
}

impl<S, B> Service<ServiceRequest> for CommonMiddlewareService<S>
where
    S: Service<ServiceRequest, Response = ServiceResponse<B>, Error = Error>,
    S::Future: 'static,
    B: MessageBody + 'static,
{
    type Response = ServiceResponse<BoxBody>;
    type Error = Error;
    type Future = LocalBoxFuture<'static, Result<Self::Response, Error>>;

    forward_ready!(service);

    fn call(&self, mut request: ServiceRequest) -> Self::Future {
        let started = Instant::now();
        let trace = RequestTrace::from_headers(request.headers());
        request.extensions_mut().insert(trace);

        let metrics = Rc::clone(&self.metrics);
        let held = UnreadBody::hold(&mut request);
        let must_finish = disconnect::must_finish(&request);
        let pending = self.service.call(request);

        let handled = async move {
            let mut response = pending.await?.map_into_boxed_body();
            let status = response.status();
            if status.is_client_error() || status.is_server_error() {
                response = as_problem(response);
                let id =
                    HeaderValue::try_from(trace.to_string()).expect("hex digits are a valid header value");
                response.headers_mut().insert(REQUEST_ID, id);
            }

            if let Some(strict) = response.request().app_data().and_then(StrictTransport::header) {
                response.headers_mut().insert(header::STRICT_TRANSPORT_SECURITY, strict);
            }
            add_security_headers(response.headers_mut());

            let route = response.request().match_pattern();
            let route = route.as_deref().unwrap_or("unmatched");
            let method = method_label(response.request().method());
            let duration = started.elapsed();
            metrics.record(method, route, status, duration);
            log::request(&response, method, route, trace, duration);

            Ok(match held {
                Some(held) => response.map_body(|_, body| held.attach_to(body)),
                None => response,
            })
        };

        if must_finish { disconnect::detach(handled) } else { Box::pin(handled) }
    }
}

/// The method's label in logs and metrics. Clients can send arbitrary methods of any length.
fn method_label(method: &Method) -> &'static str {
    match method.as_str() {
        "GET" => "GET",
        "POST" => "POST",
        "PUT" => "PUT",
        "PATCH" => "PATCH",
        "DELETE" => "DELETE",
        "HEAD" => "HEAD",
        "OPTIONS" => "OPTIONS",
        _ => "other",
    }
}

fn add_security_headers(headers: &mut HeaderMap) {
    for (name, value) in SECURITY_HEADERS {
        if !headers.contains_key(&name) {
            headers.insert(name, value);
        }
    }
}

/// Turns the framework's own errors (unknown route, wrong method) into problems. A response with its own body, such
/// as a page, is left alone.
fn as_problem(response: ServiceResponse) -> ServiceResponse {
    let inner = response.response();
    let is_ours = inner.error().is_some_and(|error| error.as_error::<Problem>().is_some());
    let is_bare = inner.error().is_some() || !inner.headers().contains_key(header::CONTENT_TYPE);
    if is_ours || !is_bare {
        return response;
    }
    let allow = inner.headers().get(header::ALLOW).and_then(|allow| allow.to_str().ok());
    let problem = problem_for_status(response.status(), allow);
    let json = serde_json::to_vec(&problem.body()).expect("a problem serializes to JSON");
    let mut response = response.map_body(|_, _| BoxBody::new(json));
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(PROBLEM_JSON));
    response
}

fn problem_for_status(status: StatusCode, allow: Option<&str>) -> Problem {
    match status {
        StatusCode::NOT_FOUND => Problem::not_found("no resource exists at this URL"),
        StatusCode::METHOD_NOT_ALLOWED => Problem::method_not_allowed(allow.unwrap_or("another method")),
        StatusCode::REQUEST_TIMEOUT => Problem::request_timeout(),
        status if status.is_server_error() => Problem::new(status, "internal", "Internal server error"),
        status => Problem::new(status, "bad_request", "Bad request"),
    }
}
