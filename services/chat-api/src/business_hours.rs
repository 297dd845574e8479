use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::company::opening_hours;
use deskbell_domain::notices::reminders::stays_urgent;
use deskbell_domain::{Clock, Timestamp};
use deskbell_live::Rooms;
use deskbell_runtime::CancellationToken;
use tokio::time::MissedTickBehavior;

use crate::settings_watch::SettingsWatch;

const LOOK_INTERVAL: Duration = Duration::from_secs(1);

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

    pub(crate) fn now(&self) -> Availability {
        let (settings, now) = (self.settings.current(), self.clock.now());
        let hours = settings.opening_hours.as_ref();
        let open = opening_hours::is_open(hours, now);
        let open_again_at = hours.filter(|_| !open).and_then(|hours| hours.next_change(now));
        Availability { open, open_again_at, can_notify: self.settings.senders().can_notify }
    }

    /// Whether the conversation is still urgent, so staff are notified regardless of business hours.
    pub(crate) fn are_alerted(&self, urgent_since: Option<Timestamp>) -> bool {
        urgent_since.is_some_and(|at| stays_urgent(at, self.clock.now()))
    }

    /// Pushes the status to all rooms whenever availability changes.
    pub(crate) async fn announce(self, rooms: Arc<Rooms>, stop: CancellationToken) {
        let mut interval = tokio::time::interval(LOOK_INTERVAL);
        interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut told = self.now();
        while stop.run_until_cancelled(interval.tick()).await.is_some() {
            let now = self.now();
            if now != told {
                told = now;
                rooms.tell_states();
            }
        }
    }
}
