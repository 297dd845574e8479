//! Polls for work that another process leaves in the database.

use std::fmt::Display;
use std::time::Duration;

use crate::CancellationToken;

/// Short enough that a person waiting for a message does not notice.
const INTERVAL: Duration = Duration::from_millis(500);
const RETRY_DELAY: Duration = Duration::from_secs(5);

/// Calls `check` repeatedly until `stop`. `what` names the pending work in the error log.
pub async fn poll<E: Display, F: Future<Output = Result<(), E>>>(
    what: &str,
    stop: &CancellationToken,
    check: impl Fn() -> F,
) {
    poll_every(INTERVAL, what, stop, check).await;
}

/// Like [`poll`], with a longer interval after the first call.
pub async fn poll_every<E: Display, F: Future<Output = Result<(), E>>>(
    interval: Duration,
    what: &str,
    stop: &CancellationToken,
    check: impl Fn() -> F,
) {
    let mut pause = INTERVAL;
    while stop.run_until_cancelled(tokio::time::sleep(pause)).await.is_some() {
        pause = match check().await {
            Ok(()) => interval,
            Err(error) => {
                tracing::error!(name: "retry", error = %error, "failed to process {what}; retrying");
                RETRY_DELAY
            }
        };
    }
}
