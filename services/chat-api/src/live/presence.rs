//! Tracks which customers are on the website, so staff know whether a reply will be read right away.
//!
//! Even a brief visit is recorded promptly. Presence expires unless renewed, so a crash can't leave customers
//! marked online forever.

use std::collections::{BTreeMap, HashMap};
use std::mem;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_domain::conversations::PRESENCE_TTL;
use deskbell_domain::{Clock, ConversationId, Timestamp};
use deskbell_live::hint::ConversationActivity;
use deskbell_live::{Rooms, hint};
use deskbell_runtime::CancellationToken;
use deskbell_store::{Store, StoreResult};
use tokio::sync::Notify;
use tokio::time::{MissedTickBehavior, sleep};

/// Presence is renewed when it expires within this time.
const RENEWAL_MARGIN: Duration = Duration::from_secs(120);
/// Arrivals within this time are written as one batch.
const BATCH_WINDOW: Duration = Duration::from_millis(300);
/// Missed polls before a customer counts as offline. One is tolerated for page navigation.
const MAX_MISSED_POLLS: u32 = 2;
/// Hint limit per batch, since all clients reconnect after a restart. Admin panels fetch the rest themselves.
const MAX_HINTS: usize = 100;

/// Customers seen since the last check, through a message, a poll, or an open widget.
#[derive(Debug, Default)]
pub(crate) struct Visits {
    latest: Mutex<HashMap<ConversationId, Timestamp>>,
    arrived: Notify,
}

impl Visits {
    pub(crate) fn record(&self, id: ConversationId, now: Timestamp) {
        self.latest.lock().unwrap_or_else(PoisonError::into_inner).insert(id, now);
        self.arrived.notify_one();
    }

    fn take(&self) -> HashMap<ConversationId, Timestamp> {
        mem::take(&mut *self.latest.lock().unwrap_or_else(PoisonError::into_inner))
    }

    async fn wait_for_batch(&self) {
        self.arrived.notified().await;
        sleep(BATCH_WINDOW).await;
    }
}

pub(crate) struct VisitorPresence {
    pub(crate) store: Store,
    pub(crate) bus: Bus,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) rooms: Arc<Rooms>,
    pub(crate) visits: Arc<Visits>,
    pub(crate) poll_interval: Duration,
}

struct PresenceEntry {
    seen_at: Timestamp,
    /// The expiry last written to the store.
    online_until: Option<Timestamp>,
}

type PresenceMap = HashMap<ConversationId, PresenceEntry>;

impl VisitorPresence {
    pub(crate) async fn run(self, stop: CancellationToken) {
        let mut interval = tokio::time::interval(self.poll_interval);
        interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut entries = PresenceMap::new();
        let mut is_failing = false;

        while !stop.is_cancelled() {
            let result = tokio::select! {
                _ = interval.tick() => self.poll(&mut entries).await,
                () = self.visits.wait_for_batch() => self.record_arrivals(&mut entries).await,
                // Flush the latest arrivals before stopping.
                () = stop.cancelled() => self.record_arrivals(&mut entries).await,
            };

            if let Err(error) = &result
                && !is_failing
            {
                tracing::warn!(name: "retry", error = %error, "failed to record customer presence; retrying");
            }
            is_failing = result.is_err();
        }
    }

    async fn record_arrivals(&self, entries: &mut PresenceMap) -> StoreResult<()> {
        let mut new = Vec::new();
        for (id, seen_at) in self.visits.take() {
            let entry = entries.entry(id).or_insert(PresenceEntry { seen_at, online_until: None });
            entry.seen_at = seen_at;
            new.extend(entry.online_until.is_none_or(|until| until < seen_at).then_some(id));
        }
        self.extend_presence(entries, &new).await?;
        self.publish_hints(&new);
        Ok(())
    }

    /// Renews presence for customers still online and records departures.
    async fn poll(&self, entries: &mut PresenceMap) -> StoreResult<()> {
        self.record_arrivals(entries).await?;

        let now = self.clock.now();
        for id in self.rooms.subscribed_ids() {
            entries.entry(id).or_insert(PresenceEntry { seen_at: now, online_until: None }).seen_at = now;
        }

        let mut due = Vec::new();
        let mut left = BTreeMap::<_, Vec<_>>::new();
        for (id, entry) in &mut *entries {
            // The clock may have been set back.
            entry.seen_at = entry.seen_at.min(now);
            let is_online = now.since(entry.seen_at) < self.poll_interval * MAX_MISSED_POLLS;
            match entry.online_until {
                Some(until) if !is_online => {
                    left.entry((until, truncate_to_second(entry.seen_at))).or_default().push(*id);
                }
                Some(until) if until.reset_if_beyond(PRESENCE_TTL, now) > now.plus(RENEWAL_MARGIN) => {}
                _ => due.push(*id),
            }
        }

        self.extend_presence(entries, &due).await?;
        for ((online_until, left_at), ids) in left {
            self.store.record_visitors_left(&ids, left_at, online_until).await?;
            for id in &ids {
                entries.remove(id);
            }
            self.publish_hints(&ids);
        }
        Ok(())
    }

    async fn extend_presence(&self, entries: &mut PresenceMap, ids: &[ConversationId]) -> StoreResult<()> {
        let until = self.clock.now().plus(PRESENCE_TTL);
        self.store.set_visitors_online_until(ids, until).await?;
        for id in ids {
            if let Some(entry) = entries.get_mut(id) {
                entry.online_until = Some(until);
            }
        }
        Ok(())
    }

    fn publish_hints(&self, ids: &[ConversationId]) {
        for id in ids.iter().take(MAX_HINTS) {
            hint::publish_activity(&self.bus, *id, ConversationActivity::VisitorPresence);
        }
    }
}

/// Truncates to the second, so that simultaneous departures share one write.
fn truncate_to_second(at: Timestamp) -> Timestamp {
    const SECOND: i64 = 1_000_000;
    Timestamp::from_micros(at.as_micros().div_euclid(SECOND) * SECOND)
}
