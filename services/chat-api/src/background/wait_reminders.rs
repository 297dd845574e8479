//! Raises events for customers waiting for a reply. The rules are in [`deskbell_domain::notices::policy`].
//!
//! The next check time is stored on the conversation, so it survives restarts. Concurrent instances skip each
//! other's locked rows.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::Clock;
use deskbell_domain::phone::Country;
use deskbell_runtime::Schedule;
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::{Store, StoreResult};
use tokio::sync::mpsc;

pub(crate) const SCHEDULE: Schedule = Schedule::every(Duration::from_secs(1)).starting_now();
/// Maximum conversations per transaction. Each takes a dozen queries, and its customer can't write until all are done.
const BATCH_SIZE: u8 = 8;

pub(crate) struct WaitReminders {
    pub(crate) store: Store,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) events: mpsc::Sender<OutboxEvent>,
    /// How long the relay holds events before a sweeper may take them.
    pub(crate) publish_lease: Duration,
    pub(crate) default_country: Country,
}

impl WaitReminders {
    /// Processes batches until one is not full.
    pub(crate) async fn poll(&self) -> StoreResult<()> {
        loop {
            let now = self.clock.now();
            let lease_until = now.plus(self.publish_lease);
            let checked = self
                .store
                .check_waits(now, lease_until, BATCH_SIZE.into(), self.default_country, &*self.clock)
                .await?;

            for event in checked.events {
                if self.events.try_send(event).is_err() {
                    metrics::counter!("outbox_left_to_sweeper_total").increment(1);
                }
            }

            if checked.chats < usize::from(BATCH_SIZE) {
                return Ok(());
            }
        }
    }
}
