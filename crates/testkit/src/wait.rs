use std::time::{Duration, Instant};

const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Polls until `condition` is true. On timeout, panics with the description `what`.
#[track_caller]
pub fn wait_until<C, F>(what: &str, within: Duration, mut condition: C) -> impl Future<Output = ()>
where
    C: FnMut() -> F,
    F: Future<Output = bool>,
{
    let caller = std::panic::Location::caller();
    async move {
        let deadline = tokio::time::Instant::now() + within;
        while !condition().await {
            assert!(
                tokio::time::Instant::now() < deadline,
                "timed out after {within:?} waiting for: {what} (at {caller})"
            );
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

/// Blocking version of [`wait_until`].
#[track_caller]
pub fn wait_until_blocking(what: &str, within: Duration, condition: impl FnMut() -> bool) {
    assert!(poll_until(within, condition), "timed out after {within:?} waiting for: {what}");
}

#[expect(clippy::disallowed_methods, reason = "sleeps between polls of the condition")]
pub(crate) fn poll_until(within: Duration, mut condition: impl FnMut() -> bool) -> bool {
    let deadline = Instant::now() + within;
    loop {
        if condition() {
            return true;
        }
        if Instant::now() >= deadline {
            return false;
        }
        std::thread::sleep(POLL_INTERVAL);
    }
}
