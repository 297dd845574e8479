//! Tells connected admin panels that notices changed, and background jobs that they have work. Hints are sent after
//! the commit, never block, and may be lost, so both also poll.

use std::collections::HashSet;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_domain::Timestamp;
use deskbell_live::hint::{self, NoticeHint, Work};
use deskbell_store::{AppliedChange, LeasedAttempt};

/// High enough to look live, and low enough not to slow down sending.
const HINTS_PER_SECOND_MAX: u32 = 50;
const SECOND: Duration = Duration::from_secs(1);

#[derive(Debug)]
pub(super) struct HintSender {
    bus: Bus,
    budget: Mutex<Budget>,
}

#[derive(Debug, Default)]
struct Budget {
    since: Timestamp,
    sent: u32,
}

impl HintSender {
    pub(super) fn new(bus: Bus) -> Self {
        Self { bus, budget: Mutex::default() }
    }

    /// Has no rate limit, because a person is waiting for the work.
    pub(super) fn announce(&self, work: Work) {
        hint::publish_work(&self.bus, work);
    }

    /// Skips duplicates and drops hints over the limit.
    pub(super) fn send_hints(&self, notices: impl IntoIterator<Item = NoticeHint>, now: Timestamp) {
        let mut sent = HashSet::new();
        for notice in notices {
            if sent.contains(&notice) {
                continue;
            }
            if !self.budget.lock().unwrap_or_else(PoisonError::into_inner).try_acquire(now) {
                return;
            }

            hint::publish_notice(&self.bus, notice);
            sent.insert(notice);
        }
    }
}

impl Budget {
    fn try_acquire(&mut self, now: Timestamp) -> bool {
        if now.since(self.since) >= SECOND {
            *self = Self { since: now, sent: 0 };
        }
        self.sent += 1;
        self.sent <= HINTS_PER_SECOND_MAX
    }
}

pub(super) fn hint_for_leased(leased: &LeasedAttempt) -> NoticeHint {
    let delivery = &leased.delivery;
    NoticeHint { conversation_id: delivery.conversation_id, event_id: delivery.event_id }
}

pub(super) fn hints_for_applied(applied: &[Option<AppliedChange>]) -> impl Iterator<Item = NoticeHint> {
    let moved = applied.iter().flatten().filter(|applied| applied.transitioned);
    moved.map(|applied| NoticeHint { conversation_id: applied.conversation_id, event_id: applied.event_id })
}

#[cfg(test)]
mod tests {
    use deskbell_bus::BusSettings;
    use deskbell_domain::{Clock as _, EventId, ManualClock};

    use super::*;

    #[tokio::test]
    async fn hints_are_deduplicated_and_rate_limited() {
        let bus = Bus::open(&BusSettings::new("memory:", "test")).unwrap();
        let mut received = bus.hints();
        let clock = ManualClock::new(Timestamp::from_micros(1_780_000_000_000_000));
        let hints = HintSender::new(bus);
        let notice = || NoticeHint { conversation_id: None, event_id: EventId::mint(&clock) };
        let mut received_count = || std::iter::from_fn(|| received.try_recv().ok()).count();
        let duplicate = notice();
        hints.send_hints([duplicate, duplicate], clock.now());
        assert_eq!(received_count(), 1);
        hints.send_hints(std::iter::repeat_with(notice).take(200), clock.now());
        assert_eq!(received_count(), 49);
        clock.advance(SECOND);
        hints.send_hints([duplicate], clock.now());
        assert_eq!(received_count(), 1);
    }
}
