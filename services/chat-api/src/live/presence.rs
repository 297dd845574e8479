//! Tracks which customers are on the website, so staff know whether a reply will be read right away.
//!
//! Even a brief visit is recorded promptly. Presence expires unless renewed, so a crash can't leave customers
//! marked online forever.

use std::collections::{BTreeMap, HashMap};
use std::mem;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_domain::conversations::VISIT_HOLDS;
use deskbell_domain::{Clock, ConversationId, Timestamp};
use deskbell_live::hint::ConversationActivity;
use deskbell_live::{Rooms, hint};
use deskbell_runtime::CancellationToken;
use deskbell_store::{Store, StoreResult};
use tokio::sync::Notify;
use tokio::time::{MissedTickBehavior, sleep};

/// Presence is renewed when it expires within this time.
const RENEWED_BEFORE: Duration = Duration::from_secs(120);
/// Arrivals within this time are written as one batch.
const TOGETHER: Duration = Duration::from_millis(300);
/// Missed polls before a customer counts as offline. One is tolerated for page navigation.
const LOOKS_MISSED: u32 = 2;
/// Hint limit per batch, since all clients reconnect after a restart. Admin panels fetch the rest themselves.
const HINTS_MAX: usize = 100;

/// Customers seen since the last check, through a message, a poll, or an open widget.
#[derive(Debug, Default)]
pub(crate) struct Visits {
    latest: Mutex<HashMap<ConversationId, Timestamp>>,
    begun: Notify,
}

impl Visits {
    pub(crate) fn note(&self, id: ConversationId, now: Timestamp) {
        self.latest.lock().unwrap_or_else(PoisonError::into_inner).insert(id, now);
        self.begun.notify_one();
    }

    fn take(&self) -> HashMap<ConversationId, Timestamp> {
        mem::take(&mut *self.latest.lock().unwrap_or_else(PoisonError::into_inner))
    }

    async fn some(&self) {
        self.begun.notified().await;
        sleep(TOGETHER).await;
    }
}

pub(crate) struct VisitorPresence {
    pub(crate) store: Store,
    pub(crate) bus: Bus,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) rooms: Arc<Rooms>,
    pub(crate) visits: Arc<Visits>,
    pub(crate) look_interval: Duration,
}

struct Sighting {
    seen_at: Timestamp,
    /// The expiry last written to the store.
    noted_until: Option<Timestamp>,
}

type Sightings = HashMap<ConversationId, Sighting>;

impl VisitorPresence {
    pub(crate) async fn run(self, stop: CancellationToken) {
        let mut looks = tokio::time::interval(self.look_interval);
        looks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut sightings = Sightings::new();
        let mut is_failing = false;
        while !stop.is_cancelled() {
            let noted = tokio::select! {
                _ = looks.tick() => self.look(&mut sightings).await,
                () = self.visits.some() => self.welcome(&mut sightings).await,
                // Flush the latest arrivals before stopping.
                () = stop.cancelled() => self.welcome(&mut sightings).await,
            };
            if let Err(error) = &noted
                && !is_failing
            {
                tracing::warn!(name: "retry", error = %error, "failed to record customer presence; retrying");
            }
            is_failing = noted.is_err();
        }
    }

    async fn welcome(&self, sightings: &mut Sightings) -> StoreResult<()> {
        let mut new = Vec::new();
        for (id, seen_at) in self.visits.take() {
            let sighting = sightings.entry(id).or_insert(Sighting { seen_at, noted_until: None });
            sighting.seen_at = seen_at;
            new.extend(sighting.noted_until.is_none_or(|until| until < seen_at).then_some(id));
        }
        self.hold(sightings, &new).await?;
        self.tell(&new);
        Ok(())
    }

    /// Renews presence for customers still online and records departures.
    async fn look(&self, sightings: &mut Sightings) -> StoreResult<()> {
        self.welcome(sightings).await?;
        let now = self.clock.now();
        for id in self.rooms.followed() {
            sightings.entry(id).or_insert(Sighting { seen_at: now, noted_until: None }).seen_at = now;
        }
        let (mut due, mut left) = (Vec::new(), BTreeMap::<_, Vec<_>>::new());
        for (id, sighting) in &mut *sightings {
            // The clock may have been set back.
            sighting.seen_at = sighting.seen_at.min(now);
            let is_here = now.since(sighting.seen_at) < self.look_interval * LOOKS_MISSED;
            match sighting.noted_until {
                Some(until) if !is_here => {
                    left.entry((until, second(sighting.seen_at))).or_default().push(*id);
                }
                Some(until) if until.within(VISIT_HOLDS, now) > now.plus(RENEWED_BEFORE) => {}
                _ => due.push(*id),
            }
        }
        self.hold(sightings, &due).await?;
        for ((noted_until, left_at), ids) in left {
            self.store.note_visitors_left(&ids, left_at, noted_until).await?;
            for id in &ids {
                sightings.remove(id);
            }
            self.tell(&ids);
        }
        Ok(())
    }

    async fn hold(&self, sightings: &mut Sightings, ids: &[ConversationId]) -> StoreResult<()> {
        let until = self.clock.now().plus(VISIT_HOLDS);
        self.store.set_visitors_online_until(ids, until).await?;
        for id in ids {
            if let Some(sighting) = sightings.get_mut(id) {
                sighting.noted_until = Some(until);
            }
        }
        Ok(())
    }

    fn tell(&self, ids: &[ConversationId]) {
        for id in ids.iter().take(HINTS_MAX) {
            hint::publish_activity(&self.bus, *id, ConversationActivity::VisitorPresence);
        }
    }
}

/// Truncates to the second, so that simultaneous departures share one write.
fn second(at: Timestamp) -> Timestamp {
    const SECOND: i64 = 1_000_000;
    Timestamp::from_micros(at.as_micros().div_euclid(SECOND) * SECOND)
}
