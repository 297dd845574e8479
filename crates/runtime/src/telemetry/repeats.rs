//! Loops say "…; retrying" after each failure. While a server is away, the same line is logged once a minute.

use std::collections::HashMap;
use std::fmt::{Debug, Write as _};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use tracing::field::Field;
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::layer::{Context, Layer};

const AGAIN_AFTER: Duration = Duration::from_secs(60);
const REMEMBERED_MAX: usize = 256;

/// When each line was last logged.
#[derive(Default)]
pub(super) struct Repeats(Mutex<HashMap<String, Instant>>);

impl Repeats {
    fn lets_pass(&self, line: String, now: Instant) -> bool {
        if !line.contains("retrying") {
            return true;
        }
        let mut logged = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        logged.retain(|_, at| now - *at < AGAIN_AFTER);
        let is_new = !logged.contains_key(&line);
        if is_new && logged.len() < REMEMBERED_MAX {
            logged.insert(line, now);
        }
        is_new
    }
}

impl<S: Subscriber> Layer<S> for Repeats {
    fn event_enabled(&self, event: &Event<'_>, _: Context<'_, S>) -> bool {
        if !matches!(*event.metadata().level(), Level::WARN | Level::ERROR) {
            return true;
        }
        let mut line = String::new();
        event.record(&mut |_: &Field, value: &dyn Debug| {
            let _cannot_fail = write!(line, "{value:?} ");
        });
        self.lets_pass(line, Instant::now())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_failure_is_logged_once_a_minute() {
        let (repeats, start) = (Repeats::default(), Instant::now());
        let passes =
            |line: &str, second| repeats.lets_pass(line.to_owned(), start + Duration::from_secs(second));
        let passed: Vec<u64> = (0..130).filter(|second| passes("refused; retrying", *second)).collect();
        assert_eq!(passed, [0, 60, 120]);
        assert!(passes("disk full; retrying", 130));
        assert!(passes("a chat is lost", 130) && passes("a chat is lost", 130));
    }
}
