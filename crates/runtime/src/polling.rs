//! Work that another process leaves in the database, and that is looked for again and again.

use std::fmt::Display;
use std::time::Duration;

use crate::CancellationToken;

/// Nobody who waits for a message notices less.
const INTERVAL: Duration = Duration::from_millis(500);
const AFTER_FAILURE: Duration = Duration::from_secs(5);

/// Looks until it is told to stop. `what` waits if a look fails, as the log says then.
pub async fn poll<E: Display, F: Future<Output = Result<(), E>>>(
    what: &str,
    stop: &CancellationToken,
    look: impl Fn() -> F,
) {
    let mut pause = INTERVAL;
    while stop.run_until_cancelled(tokio::time::sleep(pause)).await.is_some() {
        pause = match look().await {
            Ok(()) => INTERVAL,
            Err(error) => {
                tracing::error!(error = %error, "{what} wait, trying again");
                AFTER_FAILURE
            }
        };
    }
}
