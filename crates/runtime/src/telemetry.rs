//! Logging to standard error, as text or JSON.

mod repeats;

use std::io::IsTerminal as _;

use tracing_subscriber::EnvFilter;
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;

use crate::settings::{LogFormat, TelemetrySettings};
use repeats::Repeats;

/// Library logs that are sensitive or noisy.
const SILENT: [&str; 4] = [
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
    let filter = SILENT.iter().fold(EnvFilter::new(&settings.filter), |filter, directive| {
        filter.add_directive(directive.parse().expect("built-in directives are valid"))
    });
    let lines = tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr);
    // On a terminal the library enables colors, unless NO_COLOR is set.
    let lines = if std::io::stderr().is_terminal() { lines } else { lines.with_ansi(false) };
    // Fails if a subscriber is already set; that one stays.
    let _already_set = match settings.format {
        LogFormat::Text => lines.with_target(false).finish().with(Repeats::default()).try_init(),
        LogFormat::Json => lines.json().flatten_event(true).finish().with(Repeats::default()).try_init(),
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_directives_that_silence_libraries_are_well_formed() {
        for directive in SILENT {
            directive.parse::<tracing_subscriber::filter::Directive>().unwrap();
        }
    }
}
