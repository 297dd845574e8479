use std::time::Duration;

use deskbell_bus::{Event, PublishError};
use deskbell_domain::{Clock, Timestamp};
use deskbell_store::{Store, StoreResult};

use crate::{RelaySettings, publish_batch};

/// Finds outbox events that are due to be published or republished.
#[derive(Debug)]
pub struct Sweeper {
    settings: RelaySettings,
    checked_at: Option<Timestamp>,
    purged_at: Option<Timestamp>,
}

impl Sweeper {
    pub const fn new(settings: RelaySettings) -> Self {
        Self { settings, checked_at: None, purged_at: None }
    }

    /// Publishes unleased events. Periodically also requeues events that no consumer has recorded and deletes recorded
    /// ones. A database error loses nothing.
    pub async fn sweep<F, Fut>(&mut self, store: &Store, clock: &dyn Clock, publish: F) -> StoreResult<()>
    where
        F: Fn(Event) -> Fut,
        Fut: Future<Output = Result<(), PublishError>>,
    {
        self.republish_unrecorded(store, clock.now()).await?;
        self.purge(store, clock.now()).await?;

        let limit = self.settings.batch_max;
        loop {
            let now = clock.now();
            let page = i64::try_from(limit).unwrap_or(i64::MAX);
            let batch = store.lease_outbox(now, now.plus(self.settings.lease), page).await?;
            let found = batch.len();
            let confirmed = publish_batch(store, clock, batch, &publish).await;

            let is_last_page = found < limit;
            if is_last_page || confirmed == 0 {
                return Ok(());
            }
        }
    }

    async fn republish_unrecorded(&mut self, store: &Store, now: Timestamp) -> StoreResult<()> {
        let interval = self.settings.republish_after / 4;
        if self.checked_at.is_some_and(|at| at <= now && now.since(at) < interval) {
            return Ok(());
        }
        self.checked_at = Some(now);

        let overdue_before = now.minus(self.settings.republish_after);
        let oldest = store.oldest_unrecorded(overdue_before).await?;
        let age = oldest.map_or(Duration::ZERO, |written_at| now.since(written_at));
        metrics::gauge!("events_oldest_unrecorded_seconds").set(age.as_secs_f64());

        if oldest.is_some()
            && let events @ 1.. = store.discard_unreadable(overdue_before).await?
        {
            tracing::warn!(events, "dropped replayed events that have no event ID");
        }

        let requeued = store.republish_unrecorded(self.settings.republish_after, now).await?;
        if requeued > 0 {
            metrics::counter!("outbox_republished_total")
                .increment(u64::try_from(requeued).unwrap_or(u64::MAX));
            tracing::warn!(events = requeued, "republishing events that no consumer has recorded");
        }
        Ok(())
    }

    async fn purge(&mut self, store: &Store, now: Timestamp) -> StoreResult<()> {
        if self.purged_at.is_some_and(|at| at <= now && now.since(at) < self.settings.republish_after) {
            return Ok(());
        }
        self.purged_at = Some(now);
        store
            .purge_events(now.minus(self.settings.republish_after), now.minus(self.settings.retention))
            .await?;
        Ok(())
    }
}
