use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{Clock, SystemClock, Timestamp};
use deskbell_store::Store;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

const SYNC_INTERVAL: Duration = Duration::from_secs(10);

/// The system clock, corrected to the database's if they are too far apart. A machine that is a day ahead would
/// send reminders for every chat at once.
#[derive(Debug, Default)]
pub struct SharedClock {
    /// Added to the system time, in microseconds.
    correction: AtomicI64,
}

impl SharedClock {
    /// Compares the clocks now, and then periodically until `stop`.
    pub async fn sync_with_database(store: &Store, stop: CancellationToken) -> Arc<Self> {
        let clock = Arc::new(Self::default());
        clock.sync(store).await;
        let store = store.clone();
        let shared = Arc::clone(&clock);
        tokio::spawn(async move {
            while stop.run_until_cancelled(sleep(SYNC_INTERVAL)).await.is_some() {
                shared.sync(&store).await;
            }
        });
        clock
    }

    /// Keeps the current correction if the database fails or is slow.
    async fn sync(&self, store: &Store) {
        let started_at = SystemClock.now();
        let Ok(database_time) = store.time().await else { return };
        let round_trip = SystemClock.now().since(started_at);
        if round_trip < CLOCK_SKEW_MAX {
            self.correct(database_time.as_micros() - started_at.plus(round_trip / 2).as_micros());
        }
    }

    fn correct(&self, behind_us: i64) {
        let behind = Duration::from_micros(behind_us.unsigned_abs());
        let is_in_sync = behind <= CLOCK_SKEW_MAX;
        let before = self.correction.swap(if is_in_sync { 0 } else { behind_us }, Ordering::Relaxed);
        match (before == 0, is_in_sync) {
            (true, false) => tracing::warn!(
                "system clock is {} s {} the database clock; using database time. Sync both clocks, for \
                 example with NTP",
                behind.as_secs(),
                if behind_us > 0 { "behind" } else { "ahead of" },
            ),
            (false, true) => tracing::info!("system clock is back in sync with the database"),
            _ => {}
        }
    }
}

impl Clock for SharedClock {
    fn now(&self) -> Timestamp {
        Timestamp::from_micros(SystemClock.now().as_micros() + self.correction.load(Ordering::Relaxed))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_skew_is_corrected_until_clocks_agree() {
        let clock = SharedClock::default();
        let day_us = 86_400_000_000;
        let offset_s = |clock: &SharedClock| {
            let seconds = (clock.now().as_micros() - SystemClock.now().as_micros()) / 1_000_000;
            (seconds + 30).div_euclid(60) * 60
        };
        for (behind_us, corrected_s) in [(-day_us, -86_400), (day_us, 86_400), (4_000_000, 0), (0, 0)] {
            clock.correct(behind_us);
            assert_eq!(offset_s(&clock), corrected_s);
        }
    }
}
