//! One line per request: successes at `debug` (metrics count them), 4xx at `info`, 5xx at `error`.
//!
//! Logs the route pattern, never the path or query, which hold ids and possibly secrets.

use std::time::Duration;

use actix_web::dev::ServiceResponse;
use deskbell_runtime::exit::format_chain;

use crate::Problem;
use crate::trace::RequestTrace;

/// A reason may echo client input, which must not flood the log.
const REASON_MAX_CHARS: usize = 200;

pub(super) fn request(
    response: &ServiceResponse,
    method: &str,
    route: &str,
    trace: RequestTrace,
    duration: Duration,
) {
    let status = response.status();
    let duration_ms = duration.as_secs_f64() * 1000.0;

    // The probes are polled constantly and log their own failure once, with the reasons.
    let is_probe = matches!(route, "/readyz" | "/statusz");
    if status.is_server_error() && !is_probe {
        let error = cause(response);
        tracing::error!(
            http.method = method, http.route = route, http.status = status.as_u16(), request.id = %trace, duration_ms, error,
            "{method} {route} failed"
        );
    } else if status.is_client_error() {
        let reason = response.response().error().map_or_default(ToString::to_string);
        let reason: String = reason.chars().take(REASON_MAX_CHARS).collect();
        tracing::info!(
            http.method = method, http.route = route, http.status = status.as_u16(), request.id = %trace, duration_ms, reason,
            "{method} {route} rejected"
        );
    } else {
        tracing::debug!(
            http.method = method, http.route = route, http.status = status.as_u16(), request.id = %trace, duration_ms,
            "{method} {route}"
        );
    }
}

/// The internal cause, which the client does not see.
fn cause(response: &ServiceResponse) -> String {
    let Some(error) = response.response().error() else { return String::new() };
    match error.as_error::<Problem>().and_then(Problem::cause) {
        Some(cause) => format_chain(cause),
        None => error.to_string(),
    }
}
