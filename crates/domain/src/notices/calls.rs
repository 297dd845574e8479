//! Phone calls about emergencies. Carriers block a number that calls too often, so they have limits of their own.

use std::time::Duration;

use crate::delivery::DeliveryReason;
use crate::ids::RecipientId;
use crate::time::Timestamp;

const GAP: Duration = Duration::from_secs(3 * 60);
const HOUR: Duration = Duration::from_secs(3_600);
const PER_HOUR_MAX: usize = 4;
/// To all phones, within [`COUNTED_FOR`].
const PER_DAY_MAX: usize = 40;
pub const COUNTED_FOR: Duration = Duration::from_secs(24 * 3_600);

/// What calls can do here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Calling {
    /// Twilio cannot reach this server to tell it of a key.
    WithoutKeys,
    WithKeys,
}

crate::stable_names!(Calling { WithoutKeys = "calls_without_keys", WithKeys = "calls_with_keys" });

/// When a phone may be called next, given when it was called before.
pub fn next_call_at(earlier: &[Timestamp], now: Timestamp) -> Result<Timestamp, DeliveryReason> {
    if earlier.iter().filter(|at| now.since(**at) < HOUR).count() >= PER_HOUR_MAX {
        return Err(DeliveryReason::CallLimit);
    }
    Ok(earlier.iter().map(|at| at.plus(GAP).within(GAP, now)).fold(now, Ord::max))
}

/// The calls within [`COUNTED_FOR`], without tests.
#[derive(Clone, Debug, Default)]
pub struct RecentCalls(pub Vec<(RecipientId, Timestamp)>);

impl RecentCalls {
    /// When this recipient may be called. If that is now, the call is counted.
    pub(super) fn admit(
        &mut self,
        recipient: RecipientId,
        now: Timestamp,
    ) -> Result<Timestamp, DeliveryReason> {
        if self.0.len() >= PER_DAY_MAX {
            return Err(DeliveryReason::CallLimit);
        }
        let own: Vec<_> = self.0.iter().filter(|(to, _)| *to == recipient).map(|(_, at)| *at).collect();
        let at = next_call_at(&own, now)?;
        self.0.extend((at == now).then_some((recipient, now)));
        Ok(at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notices::recipients::tests::NOW;
    use crate::time::ManualClock;

    #[test]
    fn a_phone_rings_every_three_minutes_and_four_times_an_hour_at_most() {
        let (mut calls, sam) = (RecentCalls::default(), RecipientId::mint(&ManualClock::new(NOW)));
        let mut rings = |minute: &u64| {
            let now = NOW.plus(Duration::from_secs(minute * 60));
            calls.admit(sam, now) == Ok(now)
        };
        assert_eq!((0..70).filter(&mut rings).collect::<Vec<_>>(), [0, 3, 6, 9, 60, 63, 66, 69]);
        assert_eq!((70..1_400).filter(rings).count(), PER_DAY_MAX - 8);
    }
}
