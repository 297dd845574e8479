//! Tells connected admin panels that notices changed. Hints are sent after the commit and are non-blocking,
//! rate-limited, and lossy; panels also poll.

use std::collections::HashSet;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_domain::Timestamp;
use deskbell_live::hint::{self, NoticeHint};
use deskbell_store::{AppliedChange, ClaimedAttempt};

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
    told: u32,
}

impl HintSender {
    pub(super) fn new(bus: Bus) -> Self {
        Self { bus, budget: Mutex::default() }
    }

    /// Skips duplicates and drops hints over the limit.
    pub(super) fn send_hints(&self, notices: impl IntoIterator<Item = NoticeHint>, now: Timestamp) {
        let mut told = HashSet::new();
        for notice in notices {
            if told.contains(&notice) {
                continue;
            }
            if !self.budget.lock().unwrap_or_else(PoisonError::into_inner).take(now) {
                return;
            }
            hint::publish_notice(&self.bus, notice);
            told.insert(notice);
        }
    }
}

impl Budget {
    fn take(&mut self, now: Timestamp) -> bool {
        if now.since(self.since) >= SECOND {
            *self = Self { since: now, told: 0 };
        }
        self.told += 1;
        self.told <= HINTS_PER_SECOND_MAX
    }
}

pub(super) fn of_claimed(claimed: &ClaimedAttempt) -> NoticeHint {
    let delivery = &claimed.delivery;
    NoticeHint { conversation_id: delivery.conversation_id, event_id: delivery.event_id }
}

pub(super) fn of_applied(applied: &[Option<AppliedChange>]) -> impl Iterator<Item = NoticeHint> {
    let moved = applied.iter().flatten().filter(|applied| applied.moved);
    moved.map(|applied| NoticeHint { conversation_id: applied.conversation_id, event_id: applied.event_id })
}

#[cfg(test)]
mod tests {
    use deskbell_bus::BusSettings;
    use deskbell_domain::{Clock as _, EventId, ManualClock};

    use super::*;

    #[tokio::test]
    async fn each_is_told_once_and_no_more_than_so_many_in_a_second() {
        let bus = Bus::open(&BusSettings::new("memory:", "test")).unwrap();
        let mut received = bus.hints();
        let clock = ManualClock::new(Timestamp::from_micros(1_780_000_000_000_000));
        let hints = HintSender::new(bus);
        let notice = || NoticeHint { conversation_id: None, event_id: EventId::mint(&clock) };
        let mut heard = || std::iter::from_fn(|| received.try_recv().ok()).count();
        let twice = notice();
        hints.send_hints([twice, twice], clock.now());
        assert_eq!(heard(), 1);
        hints.send_hints(std::iter::repeat_with(notice).take(200), clock.now());
        assert_eq!(heard(), 49);
        clock.advance(SECOND);
        hints.send_hints([twice], clock.now());
        assert_eq!(heard(), 1);
    }
}
