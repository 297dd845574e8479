use std::time::Duration;

use tokio::time::{Instant, interval};

const POLL_INTERVAL: Duration = Duration::from_millis(10);
const POLL_INTERVAL_MAX: Duration = Duration::from_millis(200);

/// Polls `check` until it returns a value. Panics on timeout, naming `what`.
pub async fn eventually<T>(what: &str, within: Duration, mut check: impl AsyncFnMut() -> Option<T>) -> T {
    let deadline = Instant::now() + within;
    let mut polls = interval(POLL_INTERVAL);
    loop {
        polls.tick().await;
        let started = Instant::now();
        if let Some(value) = check().await {
            return value;
        }
        assert!(Instant::now() < deadline, "timed out after {within:?} waiting until {what}");
        // Back off after an expensive check, such as opening a database, so it doesn't starve the work under
        // test.
        polls.reset_after((started.elapsed() * 3).clamp(POLL_INTERVAL, POLL_INTERVAL_MAX));
    }
}
