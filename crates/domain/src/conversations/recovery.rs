//! Texts and calls that Deskbell gets to late, after an outage or a restore.

use std::time::Duration;

use crate::business::local_time::BusinessClock;
use crate::time::Timestamp;

/// After this long, "On my way" may no longer be true.
const STALE_AFTER: Duration = Duration::from_hours(1);

/// How far back missed texts and calls are recovered.
pub const LOOK_BACK_MAX: Duration = Duration::from_hours(14 * 24);
/// Every poll covers this much, in case the provider lists something late.
const LOOK_BACK_MIN: Duration = Duration::from_hours(24);
/// An older message is no reason to wake anyone.
pub const URGENT_AGE_MAX: Duration = Duration::from_hours(24);
/// Ends in a no-break space, which tells it apart from the same word typed by a customer.
const DELAY_NOTE: &str = " (Received\u{a0}";

/// Why a text is neither forwarded nor given an auto-reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Staleness {
    /// It may have been handled already, in a chat that the backup doesn't have.
    BeforeRestore,
    Outage,
}

impl Staleness {
    pub fn of(received_at: Timestamp, restored_at: Option<Timestamp>, now: Timestamp) -> Option<Self> {
        if restored_at.is_some_and(|at| received_at < at) {
            Some(Self::BeforeRestore)
        } else {
            (now.since(received_at) > STALE_AFTER).then_some(Self::Outage)
        }
    }
}

/// What's known about earlier polls of the provider's lists. A start time may be `None` if it's too old to matter.
#[derive(Clone, Copy, Debug, Default)]
pub struct PollHistory {
    /// When this database began to record the IDs of texts.
    pub recorded_since: Option<Timestamp>,
    /// The first poll by a release that keeps IDs for longer than [`LOOK_BACK_MAX`], and records every call.
    pub upgraded_at: Option<Timestamp>,
    /// Everything before this time is stored. `None` before the first poll.
    pub complete_until: Option<Timestamp>,
}

impl PollHistory {
    /// Never reaches a text whose ID may be unknown, because that would store it twice.
    pub fn texts_since(self, now: Timestamp) -> Timestamp {
        let wanted = self.complete_until.unwrap_or(now).min(now.minus(LOOK_BACK_MIN));
        let limits = [
            Some(now.minus(LOOK_BACK_MAX)),
            self.recorded_since,
            self.upgraded_at.map(|at| at.min(now).minus(LOOK_BACK_MIN)),
        ];
        limits.into_iter().flatten().fold(wanted, Ord::max)
    }

    pub fn calls_since(self, now: Timestamp) -> Option<Timestamp> {
        self.complete_until?;
        self.upgraded_at.max(Some(self.texts_since(now)))
    }
}

/// Says when a message arrived, since the chat only shows when it was stored.
pub fn with_delay_note(body: &str, received_at: Timestamp, clock: &BusinessClock) -> String {
    format!("{body}{DELAY_NOTE}{})", clock.format_time(received_at))
}

pub fn without_delay_note(body: &str) -> &str {
    body.rsplit_once(DELAY_NOTE).map_or(body, |(words, _)| words)
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::from_micros(1_780_000_000_000_000);

    fn hours_ago(hours: u64) -> Timestamp {
        NOW.minus(Duration::from_hours(hours))
    }

    #[test]
    fn poll_covers_the_outage_between_one_and_fourteen_days() {
        for (outage, covered) in [(0, 24), (60, 60), (500, 336)] {
            let history = PollHistory { complete_until: Some(hours_ago(outage)), ..PollHistory::default() };
            assert_eq!(history.texts_since(NOW), hours_ago(covered));
            assert_eq!(history.calls_since(NOW), Some(hours_ago(covered)));
        }
    }

    #[test]
    fn poll_reaches_no_further_back_than_it_did_before_the_upgrade() {
        let first = PollHistory::default();
        assert_eq!(first.texts_since(NOW), hours_ago(24));
        assert_eq!(first.calls_since(NOW), None);

        let wrong_clock =
            PollHistory { upgraded_at: Some(hours_ago(2)), complete_until: Some(hours_ago(900)), ..first };
        assert_eq!(wrong_clock.texts_since(NOW), hours_ago(26));
        assert_eq!(wrong_clock.calls_since(NOW), Some(hours_ago(2)));
    }
}
