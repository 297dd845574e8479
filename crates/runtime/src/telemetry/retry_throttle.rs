//! Logs identical events named `retry` at most once a minute, so an outage doesn't flood the log.

use std::collections::HashMap;
use std::fmt::{Debug, Write as _};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use tracing::field::Field;
use tracing::{Event, Subscriber};
use tracing_subscriber::layer::{Context, Layer};

const THROTTLE_WINDOW: Duration = Duration::from_secs(60);
const TRACKED_MAX: usize = 256;

/// When each line was last logged.
#[derive(Default)]
pub(super) struct RetryThrottle(Mutex<HashMap<String, Instant>>);

impl RetryThrottle {
    fn should_log(&self, line: String, now: Instant) -> bool {
        let mut logged = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        logged.retain(|_, at| now - *at < THROTTLE_WINDOW);
        let is_new = !logged.contains_key(&line);
        if is_new && logged.len() < TRACKED_MAX {
            logged.insert(line, now);
        }
        is_new
    }
}

impl<S: Subscriber> Layer<S> for RetryThrottle {
    fn event_enabled(&self, event: &Event<'_>, _: Context<'_, S>) -> bool {
        if event.metadata().name() != "retry" {
            return true;
        }
        let mut line = String::new();
        event.record(&mut |_: &Field, value: &dyn Debug| {
            let _cannot_fail = write!(line, "{value:?} ");
        });
        self.should_log(line, Instant::now())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn identical_failure_is_logged_once_per_minute() {
        let throttle = RetryThrottle::default();
        let start = Instant::now();
        let passes =
            |line: &str, second| throttle.should_log(line.to_owned(), start + Duration::from_secs(second));
        let passed: Vec<u64> = (0..130).filter(|second| passes("refused; retrying", *second)).collect();
        assert_eq!(passed, [0, 60, 120]);
        assert!(passes("disk full; retrying", 130));
    }

    #[test]
    fn only_retry_events_are_throttled() {
        use tracing_subscriber::layer::SubscriberExt as _;

        let log = tempfile::NamedTempFile::new().unwrap();
        let subscriber = tracing_subscriber::fmt().with_writer(log.reopen().unwrap()).finish();
        tracing::subscriber::with_default(subscriber.with(RetryThrottle::default()), || {
            for _ in 0..3 {
                tracing::warn!(name: "retry", "connection refused");
                tracing::warn!("invalid event");
            }
        });
        let log = std::fs::read_to_string(log).unwrap();
        assert_eq!(["connection refused", "invalid event"].map(|line| log.matches(line).count()), [1, 3]);
    }
}
