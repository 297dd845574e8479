//! No SMS to us is lost. Twilio posts each one once, so it is taken in for as long as Twilio waits for the answer; what did not
//! get in by then, or never reached this service, is read from Twilio's list.

use std::error::Error;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::sync::{Notify, Semaphore};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use crate::engine::{Engine, StepError};

/// Twilio waits for 15 s, in which it also has to connect.
const TWILIO_WAITS: Duration = Duration::from_secs(12);
/// The first pause between two attempts; each is twice as long as the one before it.
const PAUSE_MIN: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_secs(1);
const CATCH_UP_MAX: Duration = Duration::from_secs(2);
/// Most SMS that are being taken in at once.
const AT_ONCE_MAX: usize = 100;

/// How often Twilio's list is read. That costs nothing, and some 300 requests a day are far from any limit.
const INTERVAL: Duration = Duration::from_secs(5 * 60);
/// How long after a failure.
const AFTER_FAILURE: Duration = Duration::from_secs(15);

/// What webhooks that bring an SMS share with who reads the list.
pub(crate) struct Reception {
    slots: Semaphore,
    turned_away: Notify,
    /// Whether Twilio's list may hold something that is not taken in yet.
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

    /// Makes attempts until one succeeds, for as long as Twilio waits.
    ///
    /// # Errors
    /// When none did, or too many wait already: the list will soon be read.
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

    /// Takes in what was missed before what has just come, so that "At ten" does not follow "No, eleven". A list that is slow or
    /// does not answer holds nothing up for long.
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

    /// Reads the list at the start, when something was turned away, and now and then.
    pub(crate) async fn read_list(self: Arc<Self>, engine: Engine, stop: CancellationToken) {
        let mut pause = Duration::ZERO;
        while stop.run_until_cancelled(timeout(pause, self.turned_away.notified())).await.is_some() {
            pause = match stop.run_until_cancelled(self.take_in_missed(&engine)).await {
                Some(Ok(true)) => INTERVAL,
                Some(Ok(false)) => AFTER_FAILURE,
                Some(Err(error)) => {
                    tracing::warn!(error = %error, "SMS that did not reach this service wait, trying again");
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
