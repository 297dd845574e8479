use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::business::business_hours;
use deskbell_domain::conversations::emergency::stays_urgent;
use deskbell_domain::{Clock, Timestamp};
use deskbell_live::Rooms;
use deskbell_runtime::CancellationToken;
use tokio::time::MissedTickBehavior;

use crate::background::settings_watch::SettingsWatch;

const POLL_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Availability {
    pub(crate) open: bool,
    pub(crate) can_notify: bool,
    /// `None` while open, or if unknown.
    pub(crate) open_again_at: Option<Timestamp>,
}

#[derive(Clone)]
pub(crate) struct BusinessHours {
    settings: SettingsWatch,
    clock: Arc<dyn Clock>,
}

impl BusinessHours {
    pub(crate) fn new(settings: SettingsWatch, clock: Arc<dyn Clock>) -> Self {
        Self { settings, clock }
    }

    pub(crate) fn availability(&self) -> Availability {
        let settings = self.settings.current();
        let now = self.clock.now();
        let hours = settings.opening_hours.as_ref();
        let open = business_hours::is_open(hours, now);
        let open_again_at = hours.filter(|_| !open).and_then(|hours| hours.next_change(now));
        Availability { open, open_again_at, can_notify: self.settings.capabilities().can_notify }
    }

    /// Whether the conversation is still urgent, so staff are notified regardless of business hours.
    pub(crate) fn is_still_urgent(&self, urgent_since: Option<Timestamp>) -> bool {
        urgent_since.is_some_and(|at| stays_urgent(at, self.clock.now()))
    }

    /// Pushes the status to all rooms whenever availability changes.
    pub(crate) async fn broadcast_changes(self, rooms: Arc<Rooms>, stop: CancellationToken) {
        let mut interval = tokio::time::interval(POLL_INTERVAL);
        interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut last_sent = self.availability();
        while stop.run_until_cancelled(interval.tick()).await.is_some() {
            let now = self.availability();
            if now != last_sent {
                last_sent = now;
                rooms.broadcast_states();
            }
        }
    }
}
