use std::time::Duration;

use tokio::time::{Instant, interval};

const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Polls `look` until it returns a value. Panics on timeout, naming `what`.
pub async fn eventually<T>(what: &str, within: Duration, mut look: impl AsyncFnMut() -> Option<T>) -> T {
    let deadline = Instant::now() + within;
    let mut polls = interval(POLL_INTERVAL);
    loop {
        polls.tick().await;
        if let Some(seen) = look().await {
            return seen;
        }
        assert!(Instant::now() < deadline, "waited {within:?} in vain: {what}");
    }
}
