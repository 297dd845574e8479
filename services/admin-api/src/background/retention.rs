//! Deletes expired data, and indexes customers' contact details so that all of a customer's data can be erased.
//! Safe to run in several processes at once.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::people::device::FAILING_MAX;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, Timestamp};
use deskbell_runtime::settings::RetentionSettings;
use deskbell_runtime::{CancellationToken, Settings};
use deskbell_store::{Store, StoreResult};
use tokio::time::MissedTickBehavior;

use crate::conversations::same_customer::index_customers;

const DAY: Duration = Duration::from_secs(86_400);
const DEAD_LETTERS_KEPT: Duration = Duration::from_secs(90 * 86_400);
/// How long an expired link or invitation is reported as expired rather than unknown.
const LINKS_KEPT: Duration = Duration::from_secs(30 * 86_400);
const OUTGOING_KEPT: Duration = Duration::from_secs(30 * 86_400);
/// Longer than the one-day lookback for missed inbound texts.
const INBOUND_NOTED: Duration = Duration::from_secs(3 * 86_400);
/// How long to keep a customer's last-seen time.
const PRESENCE_KEPT: Duration = Duration::from_secs(7 * 86_400);

pub(crate) struct RetentionSweeper {
    store: Store,
    clock: Arc<dyn Clock>,
    retention: RetentionSettings,
    default_country: Country,
}

impl RetentionSweeper {
    pub(crate) fn new(store: Store, clock: Arc<dyn Clock>, settings: &Settings) -> Self {
        let default_country = settings.notifications.default_country();
        Self { store, clock, retention: settings.retention.clone(), default_country }
    }

    /// The first sweep runs immediately.
    pub(crate) async fn run(self, stop: CancellationToken) {
        let mut interval = tokio::time::interval(Duration::from_millis(self.retention.sweep_interval_ms));
        interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
        while stop.run_until_cancelled(interval.tick()).await.is_some() {
            match stop.run_until_cancelled(self.sweep()).await {
                None => return,
                Some(Ok(0)) => {}
                Some(Ok(forgotten)) => {
                    tracing::info!(forgotten, "deleted data past its retention period");
                }
                Some(Err(error)) => {
                    tracing::warn!(
                        name: "retry", error = %error,
                        "failed to delete expired data; retrying later"
                    );
                }
            }
        }
    }

    /// Returns the count deleted under the retention settings; expired sessions, links and the like do not count.
    async fn sweep(&self) -> StoreResult<usize> {
        let now = self.clock.now();
        self.store.forget_sessions(now).await?;
        self.store.forget_failing_devices(now.minus(FAILING_MAX)).await?;
        self.store.forget_absences(now).await?;
        self.store.forget_links(now.minus(LINKS_KEPT)).await?;
        self.store.forget_invitations(now.minus(LINKS_KEPT)).await?;
        self.store.forget_challenges(now).await?;
        self.store.forget_sms_answers(now.minus(DAY)).await?;
        self.store.forget_inbound_sms(now.minus(INBOUND_NOTED)).await?;
        self.store.forget_presence(now.minus(PRESENCE_KEPT)).await?;
        self.store.forget_daily_secrets(now).await?;
        self.store.forget_emergencies(now.minus(DAY)).await?;
        self.store.forget_outgoing(now.minus(OUTGOING_KEPT)).await?;
        let country = self.store.settings().await?.settings.country;
        index_customers(&self.store, country.unwrap_or(self.default_country)).await?;
        let mut forgotten = 0;
        let conversations = limit(now, self.retention.conversations_days);
        if let Some(before) = conversations {
            forgotten += self.store.forget_conversations(before).await?;
        }
        // Dead letters hold customers' messages, so they are kept no longer than chats. Old ones are never replayed.
        let too_old = now.minus(DEAD_LETTERS_KEPT);
        let dead_letters = conversations.map_or(too_old, |before| before.max(too_old));
        forgotten += self.store.forget_dead_letters(dead_letters).await?;
        if let Some(before) = limit(now, self.retention.deliveries_days) {
            forgotten += self.store.forget_deliveries(before).await?;
        }
        if let Some(before) = limit(now, self.retention.audit_days) {
            forgotten += self.store.forget_audit(before).await?;
        }
        if let Some(before) = limit(now, self.retention.events_days) {
            forgotten += self.store.forget_replayed(before).await?;
        }
        Ok(forgotten)
    }
}

/// 0 days means keep forever.
fn limit(now: Timestamp, days: u32) -> Option<Timestamp> {
    (days > 0).then(|| now.minus(DAY * days))
}
