//! Ensures that no inbound SMS is lost. Twilio posts each one once, so storing it is retried for as long as
//! Twilio waits for the response. Anything missed is read from Twilio's list.

use std::error::Error;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use backon::{ExponentialBuilder, Retryable as _};
use tokio::sync::{Notify, Semaphore};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use crate::engine::{Engine, StepError};

/// Twilio's timeout is 15 s, including the time to connect.
const WEBHOOK_TIMEOUT: Duration = Duration::from_secs(12);
const BACKOFF: ExponentialBuilder = ExponentialBuilder::new()
    .with_min_delay(Duration::from_millis(100))
    .with_max_delay(Duration::from_secs(1))
    .without_max_times();
const CATCH_UP_MAX: Duration = Duration::from_secs(2);
const CONCURRENCY_MAX: usize = 100;

/// Listing messages is free, and about 300 requests a day is far below Twilio's limits.
const POLL_INTERVAL: Duration = Duration::from_secs(5 * 60);
const POLL_RETRY_DELAY: Duration = Duration::from_secs(15);

/// State shared by the inbound webhook and the list poller.
pub(crate) struct InboundSmsReceiver {
    slots: Semaphore,
    webhook_failed: Notify,
    /// Whether Twilio's list may hold an unprocessed SMS.
    is_behind: AtomicBool,
}

impl InboundSmsReceiver {
    pub(crate) fn new() -> Self {
        Self {
            slots: Semaphore::new(CONCURRENCY_MAX),
            webhook_failed: Notify::new(),
            is_behind: AtomicBool::new(true),
        }
    }

    /// Retries for as long as Twilio waits. On failure or overload, triggers a read of the list.
    pub(crate) async fn persist<T, Attempt: Future<Output = Result<T, StepError>>>(
        &self,
        attempt: impl FnMut() -> Attempt,
    ) -> Result<T, Box<dyn Error + Send + Sync>> {
        let done = async {
            let _slot = self.slots.try_acquire()?;
            let attempts = attempt.retry(BACKOFF).when(StepError::is_transient);
            Ok(timeout(WEBHOOK_TIMEOUT, attempts).await??)
        };
        done.await.inspect_err(|_| {
            self.is_behind.store(true, Ordering::Relaxed);
            self.webhook_failed.notify_one();
        })
    }

    /// Processes missed SMS before a new one, to keep them in order. Gives up after `CATCH_UP_MAX`.
    pub(crate) async fn catch_up(&self, engine: &Engine) {
        if self.is_behind.load(Ordering::Relaxed) {
            let _best_effort = timeout(CATCH_UP_MAX, self.recover_missed(engine)).await;
        }
    }

    async fn recover_missed(&self, engine: &Engine) -> Result<bool, StepError> {
        let is_caught_up = engine.recover_missed_inbound().await?;
        self.is_behind.fetch_and(!is_caught_up, Ordering::Relaxed);
        Ok(is_caught_up)
    }

    /// Polls Twilio's message list at startup, after a failed webhook, and periodically.
    pub(crate) async fn run_poller(self: Arc<Self>, engine: Engine, stop: CancellationToken) {
        let mut delay = Duration::ZERO;
        while stop.run_until_cancelled(timeout(delay, self.webhook_failed.notified())).await.is_some() {
            delay = match stop.run_until_cancelled(self.recover_missed(&engine)).await {
                Some(Ok(true)) => POLL_INTERVAL,
                Some(Ok(false)) => POLL_RETRY_DELAY,
                Some(Err(error)) => {
                    tracing::warn!(
                        name: "retry", error = %error,
                        "failed to recover missed inbound texts; retrying"
                    );
                    POLL_RETRY_DELAY
                }
                None => return,
            };
        }
    }
}
