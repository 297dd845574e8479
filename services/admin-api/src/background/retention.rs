//! Deletes expired data, and indexes customers' contact details so that all of a customer's data can be erased.
//! Safe to run in several processes at once.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::phone::Country;
use deskbell_domain::team::device::FAILING_MAX;
use deskbell_domain::{Clock, Timestamp};
use deskbell_runtime::settings::RetentionSettings;
use deskbell_runtime::{CancellationToken, Settings};
use deskbell_store::{Store, StoreResult};
use tokio::time::MissedTickBehavior;

use crate::conversations::customer_matching::index_customers;

const DAY: Duration = Duration::from_secs(86_400);
const DEAD_LETTER_RETENTION: Duration = Duration::from_secs(90 * 86_400);
/// How long an expired link or invitation is reported as expired rather than unknown.
const LINK_RETENTION: Duration = Duration::from_secs(30 * 86_400);
const OUTBOUND_JOB_RETENTION: Duration = Duration::from_secs(30 * 86_400);
/// Longer than the one-day lookback for missed inbound texts.
const INBOUND_SMS_RETENTION: Duration = Duration::from_secs(3 * 86_400);
/// How long to keep a customer's last-seen time.
const PRESENCE_RETENTION: Duration = Duration::from_secs(7 * 86_400);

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
        self.store.purge_sessions(now).await?;
        self.store.purge_failing_devices(now.minus(FAILING_MAX)).await?;
        self.store.purge_time_off(now).await?;
        self.store.purge_links(now.minus(LINK_RETENTION)).await?;
        self.store.purge_invitations(now.minus(LINK_RETENTION)).await?;
        self.store.purge_challenges(now).await?;
        self.store.purge_sms_replies(now.minus(DAY)).await?;
        self.store.purge_inbound_sms(now.minus(INBOUND_SMS_RETENTION)).await?;
        self.store.purge_presence(now.minus(PRESENCE_RETENTION)).await?;
        self.store.purge_daily_secrets(now).await?;
        self.store.purge_urgent_marks(now.minus(DAY)).await?;
        self.store.purge_outbound_jobs(now.minus(OUTBOUND_JOB_RETENTION)).await?;
        let country = self.store.settings().await?.settings.country;
        index_customers(&self.store, country.unwrap_or(self.default_country)).await?;
        let mut purged = 0;
        let conversations = cutoff(now, self.retention.conversations_days);
        if let Some(before) = conversations {
            purged += self.store.purge_conversations(before).await?;
        }
        // Dead letters hold customers' messages, so they are kept no longer than chats. Old ones are never replayed.
        let too_old = now.minus(DEAD_LETTER_RETENTION);
        let dead_letters = conversations.map_or(too_old, |before| before.max(too_old));
        purged += self.store.purge_dead_letters(dead_letters).await?;
        if let Some(before) = cutoff(now, self.retention.deliveries_days) {
            purged += self.store.purge_deliveries(before).await?;
        }
        if let Some(before) = cutoff(now, self.retention.audit_days) {
            purged += self.store.purge_audit_log(before).await?;
        }
        if let Some(before) = cutoff(now, self.retention.events_days) {
            purged += self.store.purge_replayed_dead_letters(before).await?;
        }
        Ok(purged)
    }
}

/// 0 days means keep forever.
fn cutoff(now: Timestamp, days: u32) -> Option<Timestamp> {
    (days > 0).then(|| now.minus(DAY * days))
}
