//! Ensures that no inbound SMS is lost. Twilio posts each one once, so storing it is retried for as long as
//! Twilio waits for the response. Anything missed is read from Twilio's list.

use std::error::Error;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::sync::{Notify, Semaphore};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use crate::engine::{Engine, StepError};

/// Twilio's timeout is 15 s, including the time to connect.
const TWILIO_WAITS: Duration = Duration::from_secs(12);
/// The first retry delay; it doubles each time.
const PAUSE_MIN: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_secs(1);
const CATCH_UP_MAX: Duration = Duration::from_secs(2);
const AT_ONCE_MAX: usize = 100;

/// Listing messages is free, and about 300 requests a day is far below Twilio's limits.
const INTERVAL: Duration = Duration::from_secs(5 * 60);
const AFTER_FAILURE: Duration = Duration::from_secs(15);

/// State shared by the inbound webhook and the list poller.
pub(crate) struct Reception {
    slots: Semaphore,
    turned_away: Notify,
    /// Whether Twilio's list may hold an unprocessed SMS.
    is_behind: AtomicBool,
}

impl Reception {
    pub(crate) fn new() -> Self {
        Self {
            slots: Semaphore::new(AT_ONCE_MAX),
            turned_away: Notify::new(),
            is_behind: AtomicBool::new(true),
        }
    }

    /// Retries for as long as Twilio waits. On failure or overload, triggers a read of the list.
    pub(crate) async fn persist<T>(
        &self,
        attempt: impl AsyncFn() -> Result<T, StepError>,
    ) -> Result<T, Box<dyn Error + Send + Sync>> {
        let done = async {
            let _slot = self.slots.try_acquire()?;
            Ok(timeout(TWILIO_WAITS, repeat(attempt)).await??)
        };
        done.await.inspect_err(|_| {
            self.is_behind.store(true, Ordering::Relaxed);
            self.turned_away.notify_one();
        })
    }

    /// Processes missed SMS before a new one, to keep them in order. Gives up after `CATCH_UP_MAX`.
    pub(crate) async fn catch_up(&self, engine: &Engine) {
        if self.is_behind.load(Ordering::Relaxed) {
            let _read_again_soon = timeout(CATCH_UP_MAX, self.take_in_missed(engine)).await;
        }
    }

    async fn take_in_missed(&self, engine: &Engine) -> Result<bool, StepError> {
        let is_read = engine.take_in_missed().await?;
        self.is_behind.fetch_and(!is_read, Ordering::Relaxed);
        Ok(is_read)
    }

    /// Polls Twilio's message list at startup, after a failed webhook, and periodically.
    pub(crate) async fn read_list(self: Arc<Self>, engine: Engine, stop: CancellationToken) {
        let mut pause = Duration::ZERO;
        while stop.run_until_cancelled(timeout(pause, self.turned_away.notified())).await.is_some() {
            pause = match stop.run_until_cancelled(self.take_in_missed(&engine)).await {
                Some(Ok(true)) => INTERVAL,
                Some(Ok(false)) => AFTER_FAILURE,
                Some(Err(error)) => {
                    tracing::warn!(
                        name: "retry", error = %error,
                        "failed to recover missed inbound texts; retrying"
                    );
                    AFTER_FAILURE
                }
                None => return,
            };
        }
    }
}

async fn repeat<T>(attempt: impl AsyncFn() -> Result<T, StepError>) -> Result<T, StepError> {
    let mut pause = PAUSE_MIN;
    loop {
        match attempt().await {
            Err(error) if error.is_transient() => sleep(pause).await,
            done => return done,
        }
        pause = (pause * 2).min(PAUSE_MAX);
    }
}
