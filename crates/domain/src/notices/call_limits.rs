//! Rate limits for urgent phone calls. Carriers block numbers that call too often.

use std::time::Duration;

use super::budget::Reserve;
use crate::delivery::DeliveryReason;
use crate::ids::{ConversationId, RecipientId};
use crate::time::Timestamp;

const GAP: Duration = Duration::from_mins(3);
const HOUR: Duration = Duration::from_hours(1);
pub const CALL_LIMIT_WINDOW: Duration = Duration::from_hours(24);
/// Only a chat's first calls to each phone can use the reserve.
const RESERVED_PER_CHAT: usize = 2;

struct Limits {
    /// Per phone.
    per_hour: usize,
    /// Across all phones, within [`CALL_LIMIT_WINDOW`].
    per_day: usize,
    /// Minimum delay after a call about another chat. A shorter gap puts a call ahead of queued calls.
    gap: Duration,
}

const fn limits(reserve: Reserve) -> Limits {
    match reserve {
        Reserve::Nothing => Limits { per_hour: 4, per_day: 40, gap: GAP },
        Reserve::Half => Limits { per_hour: 6, per_day: 50, gap: GAP },
        Reserve::Full => Limits { per_hour: 12, per_day: 80, gap: Duration::from_mins(1) },
    }
}

/// The call features this deployment supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CallCapability {
    /// Twilio can't reach this server to report key presses.
    WithoutKeypad,
    WithKeypad,
}

crate::stable_names!(CallCapability { WithoutKeypad = "calls_without_keys", WithKeypad = "calls_with_keys" });

/// Calls within [`CALL_LIMIT_WINDOW`], excluding test calls.
#[derive(Clone, Debug, Default)]
pub struct RecentCalls(pub Vec<(RecipientId, Option<ConversationId>, Timestamp)>);

impl RecentCalls {
    /// The earliest time to call a recipient about a chat.
    pub(crate) fn next_at(
        &self,
        recipient: RecipientId,
        chat: Option<ConversationId>,
        reserve: Reserve,
        now: Timestamp,
    ) -> Result<Timestamp, DeliveryReason> {
        let to_phone = || self.0.iter().filter(|(to, ..)| *to == recipient);
        let has_reserve =
            to_phone().filter(|(_, call_chat, _)| *call_chat == chat).count() < RESERVED_PER_CHAT;
        let limits = limits(if has_reserve { reserve } else { Reserve::Nothing });
        let this_hour = to_phone().filter(|(.., at)| now.since(*at) < HOUR).count();
        if this_hour >= limits.per_hour || self.0.len() >= limits.per_day {
            return Err(DeliveryReason::CallLimit);
        }
        let free_at = to_phone().map(|(_, call_chat, at)| {
            let gap = if *call_chat == chat { GAP } else { limits.gap };
            at.plus(gap).reset_if_beyond(gap, now)
        });
        Ok(free_at.fold(now, Ord::max))
    }

    /// Like [`Self::next_at`], and counts the call if it can be made now.
    pub(super) fn admit(
        &mut self,
        recipient: RecipientId,
        chat: Option<ConversationId>,
        reserve: Reserve,
        now: Timestamp,
    ) -> Result<Timestamp, DeliveryReason> {
        let at = self.next_at(recipient, chat, reserve, now)?;
        self.0.extend((at == now).then_some((recipient, chat, now)));
        Ok(at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notices::recipients::tests::NOW;
    use crate::time::ManualClock;

    #[test]
    fn chat_calls_at_most_every_three_minutes_and_four_times_per_hour() {
        let (mut calls, sam) = (RecentCalls::default(), RecipientId::mint(&ManualClock::new(NOW)));
        let mut is_admitted = |minute: &u64| {
            let now = NOW.plus(Duration::from_mins(*minute));
            calls.admit(sam, None, Reserve::Full, now) == Ok(now)
        };
        assert_eq!((0..70).filter(&mut is_admitted).collect::<Vec<_>>(), [0, 3, 6, 9, 60, 63, 66, 69]);
        assert_eq!((70..1_400).filter(is_admitted).count(), 40 - 8);
    }

    #[test]
    fn all_day_flood_delays_other_network_at_most_one_minute() {
        let clock = ManualClock::new(NOW);
        let (mut calls, sam) = (RecentCalls::default(), RecipientId::mint(&clock));
        for minute in 0..1_400 {
            let now = NOW.plus(Duration::from_mins(minute));
            let _flood = calls.admit(sam, Some(ConversationId::mint(&clock)), Reserve::Half, now);
            assert!(calls.next_at(sam, None, Reserve::Full, now).unwrap().since(now).as_secs() <= 60);
        }
        assert_eq!(calls.0.len(), 50);
    }
}
