//! Rate limits for urgent phone calls. Carriers block numbers that call too often.
//!
//! Each priority is counted separately, and so are first calls and later repeats. A chat's first repeat is never
//! refused, since the limit on first calls bounds those too. A quarter of each limit is kept for a source's first
//! urgent chat of the day.

use std::collections::HashMap;
use std::time::Duration;

use crate::delivery::{Delivery, DeliveryReason};
use crate::ids::{ConversationId, RecipientId};
use crate::priority::Priority;
use crate::time::Timestamp;

const GAP: Duration = Duration::from_mins(3);
/// A shorter gap after another chat's call puts a first call ahead of queued ones.
const FIRST_CALL_GAP: Duration = Duration::from_mins(1);
const HOUR: Duration = Duration::from_hours(1);
pub const CALL_LIMIT_WINDOW: Duration = Duration::from_hours(24);

/// Per phone.
const FIRST_CALLS_PER_HOUR: usize = 12;
/// Per phone.
const LATER_REPEATS_PER_HOUR: usize = 4;
/// Across all phones, within [`CALL_LIMIT_WINDOW`].
const LATER_REPEATS_PER_DAY: usize = 30;

/// Which of a chat's calls to one phone this is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Round {
    FirstCall,
    FirstRepeat,
    LaterRepeat,
}

impl Round {
    const fn after(earlier_calls: usize) -> Self {
        match earlier_calls {
            0 => Self::FirstCall,
            1 => Self::FirstRepeat,
            _ => Self::LaterRepeat,
        }
    }
}

/// The call features this deployment supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum CallCapability {
    /// Twilio can't reach this server to report key presses.
    WithoutKeypad,
    WithKeypad,
}

crate::stable_names!(CallCapability { WithoutKeypad = "calls_without_keys", WithKeypad = "calls_with_keys" });

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct UrgentCall {
    pub to: RecipientId,
    pub chat: Option<ConversationId>,
    pub priority: Priority,
}

impl UrgentCall {
    /// `None` for other channels and for test calls.
    pub fn from_delivery(call: &Delivery) -> Option<Self> {
        if !call.is_call() || !call.kind.is_urgent() {
            return None;
        }

        let to = call.recipient_id?;
        Some(Self { to, chat: call.conversation_id, priority: call.kind.priority(&call.facts) })
    }
}

/// Calls within [`CALL_LIMIT_WINDOW`], oldest first.
#[derive(Clone, Debug, Default)]
pub struct RecentCalls(pub Vec<(UrgentCall, Timestamp)>);

impl RecentCalls {
    /// The earliest time to make the call.
    pub(crate) fn next_at(
        &self,
        call: UrgentCall,
        is_first_chat: bool,
        now: Timestamp,
    ) -> Result<Timestamp, DeliveryReason> {
        let round = Round::after(self.0.iter().filter(|(earlier, _)| *earlier == call).count());
        if !self.has_room(call, round, is_first_chat, now) {
            return Err(DeliveryReason::CallLimit);
        }

        let free_at = self.0.iter().filter(|(earlier, _)| earlier.to == call.to).map(|(earlier, at)| {
            let outranks_earlier = earlier.priority < call.priority;
            let gap = match round {
                Round::FirstCall if outranks_earlier || is_first_chat => FIRST_CALL_GAP,
                Round::FirstCall => FIRST_CALL_GAP * 2,
                Round::FirstRepeat | Round::LaterRepeat if outranks_earlier => FIRST_CALL_GAP,
                Round::FirstRepeat | Round::LaterRepeat => GAP,
            };
            at.plus(gap).reset_if_beyond(gap, now)
        });
        Ok(free_at.fold(now, Ord::max))
    }

    fn has_room(&self, call: UrgentCall, round: Round, is_first_chat: bool, now: Timestamp) -> bool {
        let mut calls_so_far = HashMap::new();
        let mut today = 0;
        let mut this_hour = 0;
        for (earlier, at) in self.0.iter().filter(|(earlier, _)| earlier.priority == call.priority) {
            let count = calls_so_far.entry(earlier).or_insert(0);
            if Round::after(*count) == round {
                today += 1;
                this_hour += usize::from(earlier.to == call.to && now.since(*at) < HOUR);
            }
            *count += 1;
        }

        let share = |limit: usize| if is_first_chat { limit } else { limit * 3 / 4 };
        match round {
            Round::FirstCall => this_hour < share(FIRST_CALLS_PER_HOUR),
            Round::FirstRepeat => true,
            Round::LaterRepeat => {
                this_hour < share(LATER_REPEATS_PER_HOUR) && today < share(LATER_REPEATS_PER_DAY)
            }
        }
    }

    /// Like [`Self::next_at`], and counts the call if it can be made now.
    pub(crate) fn admit(
        &mut self,
        call: UrgentCall,
        is_first_chat: bool,
        now: Timestamp,
    ) -> Result<Timestamp, DeliveryReason> {
        let at = self.next_at(call, is_first_chat, now)?;
        if at == now {
            self.0.push((call, now));
        }
        Ok(at)
    }
}

#[cfg(test)]
mod tests {
    use super::Priority::{Emergency, Hazard};
    use super::*;
    use crate::notices::recipients::tests::NOW;
    use crate::time::ManualClock;

    #[test]
    fn chat_repeats_at_most_every_three_minutes_within_hourly_and_daily_limits() {
        let mut calls = RecentCalls::default();
        let to = RecipientId::mint(&ManualClock::new(NOW));
        let mut is_admitted = |minute: &u64| {
            let now = NOW.plus(Duration::from_mins(*minute));
            calls.admit(UrgentCall { to, chat: None, priority: Emergency }, true, now) == Ok(now)
        };
        assert_eq!((0..70).filter(&mut is_admitted).collect::<Vec<_>>(), [0, 3, 6, 9, 12, 15, 66, 69]);
        assert_eq!((70..1_400).filter(is_admitted).count(), 32 - 8);
    }

    #[test]
    fn all_day_flood_delays_another_source_or_a_higher_priority_at_most_one_minute() {
        let clock = ManualClock::new(NOW);
        let to = RecipientId::mint(&clock);
        let call = |priority| UrgentCall { to, chat: Some(ConversationId::mint(&clock)), priority };
        for (flood, has_many_sources, real, per_hour) in
            [(Emergency, false, Emergency, 9), (Hazard, false, Emergency, 9), (Emergency, true, Hazard, 12)]
        {
            let mut calls = RecentCalls::default();
            for minute in 0..1_400 {
                let now = NOW.plus(Duration::from_mins(minute));
                let _flood = calls.admit(call(flood), has_many_sources, now);
                assert!(
                    calls.next_at(call(real), !has_many_sources, now).unwrap().since(now).as_secs() <= 60
                );
            }
            assert_eq!(calls.0.len(), 24 * per_hour);
        }
    }

    #[test]
    fn evening_of_false_alarms_leaves_each_new_chat_its_first_call_and_repeat() {
        let clock = ManualClock::new(NOW);
        let phones = [(); 4].map(|()| RecipientId::mint(&clock));
        let mut calls = RecentCalls::default();
        for number in 0..20 {
            let chat = Some(ConversationId::mint(&clock));
            for round in 0..3 {
                let now = NOW.plus(GAP * (3 * number + round));
                for to in phones {
                    let admitted = calls.admit(UrgentCall { to, chat, priority: Emergency }, false, now);
                    assert!(round == 2 || admitted == Ok(now), "chat {number}, call {round}");
                }
            }
        }
    }

    #[test]
    fn repeats_never_use_up_another_chats_first_call() {
        let clock = ManualClock::new(NOW);
        let to = RecipientId::mint(&clock);
        let call = || UrgentCall { to, chat: Some(ConversationId::mint(&clock)), priority: Emergency };
        let spam = [call(), call(), call()];
        let mut calls = RecentCalls::default();
        for (minute, repeat) in (0..1_400).zip(spam.into_iter().cycle()) {
            let now = NOW.plus(Duration::from_mins(minute));
            let _spam = calls.admit(repeat, true, now);
            assert!(calls.next_at(call(), false, now).unwrap().since(now) < GAP, "minute {minute}");
        }
    }
}
