//! The sender's rate limit and daily cap. Checked before each request, under a lock on the sender's row.
//!
//! Rate: each segment occupies the sender for `1 / segments_per_second` and delays the next message, so the
//! rate holds in every time window across all processes (GCRA with no burst). Above 20 segments per second,
//! the sender may run up to 50 ms ahead to allow batching.
//!
//! Cap: segments are reserved on admission and refunded only if the message definitely wasn't sent. Days
//! follow the business's time zone; notices over the cap wait for the next day, except new emergencies.

mod spacing;

use std::time::Duration;

use crate::business::local_time::LocalDay;
use crate::delivery::CIRCUIT_MAX;
use crate::ids::AttemptId;
use crate::notice_kinds::Reserve;
use crate::time::Timestamp;

pub use spacing::{SpacedText, SpacedTexts, Spacing};

/// How far a fast sender may run ahead of its rate.
const BURST_ALLOWANCE: Duration = Duration::from_millis(50);
const TEXT_SEGMENTS_MAX: u32 = 10;
/// Applies to customers and to recipients separately. Ordinary mailboxes may send about 500 a day.
pub const EMAILS_PER_DAY: u32 = 200;
const URGENT_RESERVE_MIN: u32 = 5;

/// One row in the database per sender.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SenderBudget {
    /// When the sender may start the next message.
    pub next_free_at: Timestamp,
    /// The day that `segments` counts, as [`LocalDay::number`].
    pub day: i64,
    /// Segments reserved on that day.
    pub segments: u32,
    /// Those that were sent over the cap don't count toward `segments`.
    pub spaced_texts: SpacedTexts,
    /// The highest usage threshold the owner has been warned about that day.
    pub warned_segments: u32,
    /// Nothing is sent before this instant, because of a configuration or account error.
    pub circuit_until: Option<Timestamp>,
}

#[derive(Clone, Copy, Debug)]
pub struct SpendRules {
    /// Send time per segment. On Twilio, a US long code sends one segment per second.
    pub segment_time: Duration,
    pub daily_cap: u32,
    pub today: LocalDay,
}

impl SpendRules {
    /// How far ahead of its rate the sender may be; zero if one segment exceeds the burst allowance.
    fn slack(&self) -> Duration {
        BURST_ALLOWANCE.saturating_sub(self.segment_time)
    }

    /// The longest that one text can keep the sender busy.
    fn max_busy_time(&self) -> Duration {
        self.slack() + self.segment_time.saturating_mul(TEXT_SEGMENTS_MAX)
    }

    /// The part of the cap reserved for emergencies: a tenth, or enough for one emergency to notify several
    /// phones repeatedly, but never more than half.
    fn urgent_reserve(&self) -> u32 {
        (self.daily_cap / 10).max(URGENT_RESERVE_MIN).min(self.daily_cap / 2)
    }

    fn cap(&self, reserve: Reserve) -> u32 {
        let whole = self.urgent_reserve();
        let allowed = match reserve {
            Reserve::None => 0,
            Reserve::Half => whole / 2,
            Reserve::ThreeQuarters => whole * 3 / 4,
            Reserve::Unlimited if self.daily_cap > 0 => return u32::MAX,
            Reserve::All | Reserve::Unlimited => whole,
        };
        self.daily_cap - whole + allowed
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// The segments and the sender's time are now reserved.
    Granted,
    Wait(Timestamp),
    CapReached,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CapWarning {
    /// 80% of the cap is used.
    Near,
    /// Notices wait for the next day.
    Reached,
    /// 80% of the separate cap on texts to customers is used.
    CustomersNear,
}

impl SenderBudget {
    pub const fn unused() -> Self {
        Self {
            next_free_at: Timestamp::from_micros(0),
            day: 0,
            segments: 0,
            spaced_texts: SpacedTexts::NONE,
            warned_segments: 0,
            circuit_until: None,
        }
    }

    /// Whether a text of this length would go beyond half of the daily cap.
    pub(crate) fn would_pass_half(&self, segments: u32, rules: &SpendRules) -> bool {
        let spent = if self.day == rules.today.number { self.segments } else { 0 };
        spent.saturating_add(segments) > rules.daily_cap / 2
    }

    /// Reserves the segments if granted.
    pub fn admit(
        &mut self,
        segments: u32,
        reserve: Reserve,
        rules: &SpendRules,
        now: Timestamp,
    ) -> Admission {
        if let Some(until) = self.open_circuit(now) {
            return Admission::Wait(until);
        }

        self.roll_over(rules.today);
        let total = self.segments.saturating_add(segments);
        if total > rules.cap(reserve) {
            return Admission::CapReached;
        }

        let admission = self.admit_uncapped(segments, rules, now);
        if admission == Admission::Granted {
            self.segments = total;
        }
        admission
    }

    /// Applies only the rate limit and the circuit, for texts that have their own cap.
    pub fn admit_uncapped(&mut self, segments: u32, rules: &SpendRules, now: Timestamp) -> Admission {
        self.next_free_at = self.next_free_at.reset_if_beyond(rules.max_busy_time(), now);
        let admitted_from = self.open_circuit(now).unwrap_or(self.next_free_at.minus(rules.slack()));
        if admitted_from > now {
            return Admission::Wait(admitted_from);
        }

        self.next_free_at = self.next_free_at.max(now).plus(rules.segment_time.saturating_mul(segments));
        Admission::Granted
    }

    fn open_circuit(&mut self, now: Timestamp) -> Option<Timestamp> {
        self.circuit_until = self.circuit_until.map(|until| until.reset_if_beyond(CIRCUIT_MAX, now));
        self.circuit_until.filter(|until| *until > now)
    }

    /// Refunds a message that definitely wasn't sent. `day` is the day of the reservation.
    pub fn refund(&mut self, attempt: AttemptId, segments: u32, day: LocalDay) {
        if day.number == self.day && !self.spaced_texts.was_over_cap(attempt) {
            self.segments = self.segments.saturating_sub(segments);
        }
        self.spaced_texts.remove(attempt);
    }

    /// The cap warning to send the owner now, if any. Each is sent once a day.
    pub fn cap_warning(&mut self, was_rejected: bool, rules: &SpendRules) -> Option<CapWarning> {
        let near = rules.daily_cap - rules.daily_cap / 5;
        let (warning, threshold) = if was_rejected {
            (CapWarning::Reached, rules.daily_cap)
        } else if self.segments >= near {
            (CapWarning::Near, near)
        } else {
            return None;
        };

        let is_new = self.warned_segments < threshold;
        self.warned_segments = self.warned_segments.max(threshold);
        is_new.then_some(warning)
    }

    fn roll_over(&mut self, today: LocalDay) {
        // A stored day beyond tomorrow means that the clock has since been set back.
        if today.number > self.day || today.number + 1 < self.day {
            self.day = today.number;
            self.segments = 0;
            self.warned_segments = 0;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use proptest::prelude::*;

    use super::*;
    use crate::ids::RecipientId;
    use crate::notice_facts::NoticeFacts;
    use crate::notice_kinds::NoticeKind;
    use crate::priority::Priority::Emergency;
    use crate::time::ManualClock;

    const START: Timestamp = Timestamp::from_micros(1_780_000_000_000_000);
    const TODAY: LocalDay = LocalDay { number: 20_601, ends_at: START };
    const TOMORROW: LocalDay = LocalDay { number: 20_602, ..TODAY };
    const RULES: SpendRules =
        SpendRules { segment_time: Duration::from_millis(500), daily_cap: 20, today: TODAY };

    fn admit_many(
        budget: &mut SenderBudget,
        reserve: Reserve,
        count: usize,
        daily_cap: u32,
    ) -> Vec<Admission> {
        let rules = SpendRules { segment_time: Duration::ZERO, daily_cap, ..RULES };
        let admissions = (0..count).map(|_| budget.admit(1, reserve, &rules, START)).collect::<Vec<_>>();
        admissions.into_iter().filter(|admission| *admission == Admission::Granted).collect()
    }

    #[test]
    fn part_of_cap_is_reserved_for_emergencies() {
        for (daily_cap, parts) in
            [(500, [450, 25, 12, 13]), (20, [15, 2, 1, 2]), (3, [2, 0, 0, 1]), (1, [1, 0, 0, 0])]
        {
            let mut budget = SenderBudget::unused();
            let found = [Reserve::None, Reserve::Half, Reserve::ThreeQuarters, Reserve::All]
                .map(|reserve| admit_many(&mut budget, reserve, 1_000, daily_cap).len());
            assert_eq!(found, parts, "of {daily_cap}");
        }
    }

    #[test]
    fn refunding_a_text_over_the_limit_frees_its_phone_but_no_segments() {
        let clock = ManualClock::new(START);
        let to = RecipientId::mint(&clock);
        let attempt = AttemptId::mint(&clock);
        let mut budget = SenderBudget { day: TODAY.number, segments: 20, ..SenderBudget::unused() };
        let spacing = Spacing::OverCap(Emergency);
        let waits_until = |budget: &SenderBudget| budget.spaced_texts.waits_until(to, spacing, START);

        budget.spaced_texts.record(SpacedText { to, spacing, attempt, at: START });
        assert_eq!(waits_until(&budget), Some(START.plus(Duration::from_mins(10))));

        budget.refund(attempt, 1, TODAY);
        assert_eq!((waits_until(&budget), budget.segments), (None, 20));
    }

    #[test]
    fn zero_cap_admits_nothing() {
        let rules = SpendRules { daily_cap: 0, ..RULES };
        for reserve in [Reserve::All, Reserve::Unlimited] {
            assert_eq!(SenderBudget::unused().admit(1, reserve, &rules, START), Admission::CapReached);
        }
    }

    #[test]
    fn response_to_a_teammate_exceeds_the_cap() {
        let mut budget = SenderBudget { day: TODAY.number, segments: 20, ..SenderBudget::unused() };
        let reserve = NoticeKind::ReplyReceipt.reserve(&NoticeFacts::default());

        assert_eq!(budget.admit(2, reserve, &RULES, START), Admission::Granted);
        assert_eq!(budget.segments, 22);
    }

    #[test]
    fn each_cap_warning_fires_once_per_day() {
        let rules = SpendRules { daily_cap: 100, ..RULES };
        let mut budget = SenderBudget { segments: 79, ..SenderBudget::unused() };
        let mut at = |segments, was_rejected, rules: &SpendRules| {
            budget.segments = segments;
            budget.cap_warning(was_rejected, rules)
        };
        assert_eq!(at(79, false, &rules), None);
        assert_eq!(at(80, false, &rules), Some(CapWarning::Near));
        assert_eq!((at(79, false, &rules), at(81, false, &rules)), (None, None));
        assert_eq!([at(90, true, &rules), at(90, true, &rules)], [Some(CapWarning::Reached), None]);
        let raised = SpendRules { daily_cap: 200, ..rules };
        assert_eq!([at(120, false, &raised), at(160, false, &raised)], [None, Some(CapWarning::Near)]);
        budget.roll_over(TOMORROW);
        assert_eq!((budget.segments, budget.cap_warning(true, &rules)), (0, Some(CapWarning::Reached)));
    }

    #[test]
    fn refund_applies_only_to_reservation_day() {
        let mut budget = SenderBudget::unused();
        budget.admit(3, Reserve::All, &RULES, START);
        let attempt = AttemptId::mint(&ManualClock::new(START));
        budget.refund(attempt, 3, TOMORROW);
        assert_eq!(budget.segments, 3);
        budget.refund(attempt, 3, TODAY);
        assert_eq!(budget.segments, 0);
        budget.admit(3, Reserve::All, &RULES, START);
        budget.admit(
            1,
            Reserve::All,
            &SpendRules { today: TOMORROW, ..RULES },
            START.plus(Duration::from_secs(60)),
        );
        assert_eq!(budget.segments, 1);
    }

    #[test]
    fn open_circuit_blocks_sends_until_it_closes() {
        let until = START.plus(Duration::from_secs(60));
        let mut budget = SenderBudget { circuit_until: Some(until), ..SenderBudget::unused() };
        assert_eq!(budget.admit(1, Reserve::All, &RULES, START), Admission::Wait(until));
        assert_eq!(budget.admit(1, Reserve::All, &RULES, until), Admission::Granted);
    }

    #[test]
    fn clock_rollback_does_not_block_sends() {
        for ahead_s in [20, 5 * 3_600, 3 * 86_400] {
            let ahead = START.plus(Duration::from_secs(ahead_s));
            let mut budget =
                SenderBudget { circuit_until: Some(ahead.plus(CIRCUIT_MAX)), ..SenderBudget::unused() };
            assert_eq!(budget.admit(1, Reserve::All, &RULES, ahead.plus(CIRCUIT_MAX)), Admission::Granted);
            assert_eq!(budget.admit(1, Reserve::All, &RULES, START), Admission::Granted, "{ahead_s} s ahead");
            assert_matches!(
                budget.admit(1, Reserve::All, &RULES, START),
                Admission::Wait(_),
                "rate limit still applies"
            );
        }
    }

    #[test]
    fn future_day_usage_does_not_count_today() {
        let in_three_days = SpendRules { today: LocalDay { number: TODAY.number + 3, ..TODAY }, ..RULES };
        let mut budget = SenderBudget::unused();
        for _ in 0..2 {
            budget.admit(10, Reserve::All, &in_three_days, START);
            budget.next_free_at = START;
        }
        assert_eq!(budget.admit(1, Reserve::All, &in_three_days, START), Admission::CapReached);
        assert_eq!(budget.admit(1, Reserve::All, &RULES, START), Admission::Granted);
    }

    #[test]
    fn fast_sender_bursts_then_follows_rate() {
        let rules = SpendRules { segment_time: Duration::from_millis(10), daily_cap: 1_000, ..RULES };
        let mut budget = SenderBudget::unused();
        let mut granted_at = |now| {
            (0..100).take_while(|_| budget.admit(1, Reserve::None, &rules, now) == Admission::Granted).count()
        };
        assert_eq!(granted_at(START), 5);
        let later =
            (1..=100).map(|step| granted_at(START.plus(Duration::from_millis(10) * step))).sum::<usize>();
        assert_eq!(later, 100);
    }

    proptest! {
        #[test]
        fn rate_and_cap_hold_for_any_sequence(requests in prop::collection::vec((1u32..4, any::<bool>(), 0u64..900_000), 1..200)) {
            let mut budget = SenderBudget::unused();
            let mut now = START;
            let mut granted = Vec::new();
            for (segments, urgent, gap_us) in requests {
                now = now.plus(Duration::from_micros(gap_us));
                let reserve = if urgent { Reserve::All } else { Reserve::None };
                if budget.admit(segments, reserve, &RULES, now) == Admission::Granted {
                    granted.push((now, segments));
                }
            }
            prop_assert!(granted.iter().map(|(_, segments)| segments).sum::<u32>() <= RULES.daily_cap * 2);
            for pair in granted.windows(2) {
                prop_assert!(pair[1].0.since(pair[0].0) >= RULES.segment_time * pair[0].1);
            }
        }
    }
}
