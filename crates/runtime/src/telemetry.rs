//! Logging to standard error, as text or JSON.

mod retry_throttle;

use std::io::IsTerminal as _;

use tracing_subscriber::EnvFilter;
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;

use crate::settings::{LogFormat, TelemetrySettings};
use retry_throttle::RetryThrottle;

/// Library logs that are sensitive or noisy.
const SILENCED_TARGETS: [&str; 4] = [
    // Logs the body of a returned message, which contains customer data. The bus reports returns itself.
    "lapin::returned_messages=off",
    // Logs a closed channel as an error even when the bus only probes what it may declare. The bus reports real errors.
    "lapin::channel=off",
    // Logs that it gave up connecting, although the bus retries and logs the cause.
    "lapin::io_loop=off",
    // Logs malformed HTTP, which gets a 400, as an error; that would let anyone trigger the operator's alerts.
    "actix_http::h1::dispatcher=off",
];

/// Does nothing if a subscriber is already set, as in tests.
pub fn init(settings: &TelemetrySettings) {
    let filter = SILENCED_TARGETS.iter().fold(EnvFilter::new(&settings.filter), |filter, directive| {
        filter.add_directive(directive.parse().expect("built-in directives are valid"))
    });
    let builder = tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr);
    // By default, a failed write is reported with `eprintln!`, which panics. A full log disk mustn't stop texts.
    let builder = builder.log_internal_errors(false);
    // On a terminal the library enables colors, unless NO_COLOR is set.
    let builder = if std::io::stderr().is_terminal() { builder } else { builder.with_ansi(false) };
    // Fails if a subscriber is already set; that one stays.
    let _already_set = match settings.format {
        LogFormat::Text => builder.with_target(false).finish().with(RetryThrottle::default()).try_init(),
        LogFormat::Json => {
            builder.json().flatten_event(true).finish().with(RetryThrottle::default()).try_init()
        }
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn silenced_targets_are_valid_directives() {
        for directive in SILENCED_TARGETS {
            directive.parse::<tracing_subscriber::filter::Directive>().unwrap();
        }
    }
}
