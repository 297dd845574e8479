//! Flood control. The first few new conversations within ten minutes are each texted immediately; the rest
//! are bundled into one text every two minutes. Conversations with the same text or from the same network
//! count as one, so spam can't crowd out customers.
//!
//! Emergencies have a separate, higher limit, plus one per network; beyond it they wait a minute at most.
//! Reminders and later messages have their own limits too. Messages to a phone that just replied are never held
//! back, since staff replies already bound their number.

mod summary;

use std::time::Duration;

use crate::delivery::BATCH_DELAY;
use crate::network_hash::{NetworkHash, UrgentQuotaUsage};
use crate::notice_facts::NoticeFacts;
use crate::notice_kinds::{FloodLane, NoticeKind, Reserve};
use crate::text::simplify::simplify_phrase;
use crate::time::Timestamp;

pub use summary::BundleSummary;

/// The sliding window in which notices are counted.
pub const WINDOW: Duration = Duration::from_secs(10 * 60);
/// Recent notices read per phone: enough to detect a flood.
pub const LOOK_BACK_MAX: usize = 100;
/// The limit for emergencies, as a multiple of `texts_max`.
const URGENT_LIMIT_MULTIPLIER: usize = 3;

impl FloodLane {
    /// The interval between bundles once the limit is exceeded.
    const fn bundle_interval(self) -> Duration {
        match self {
            Self::NewChats | Self::Messages | Self::Reminders => Duration::from_secs(120),
            Self::Urgent => Duration::from_secs(60),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FloodFingerprint {
    lane: FloodLane,
    /// The start of the customer's message, simplified; `None` if it has no words.
    text: Option<String>,
    network: Option<NetworkHash>,
    /// Whether the network has exhausted its urgent quota, which forces bundling.
    is_over_quota: bool,
    reserve: Reserve,
    /// Whether it's one of its network's first urgent chats of the day.
    is_networks_first: bool,
}

impl FloodFingerprint {
    /// `None` for kinds that are exempt from flood control.
    pub fn for_notice(kind: NoticeKind, facts: &NoticeFacts) -> Option<Self> {
        if facts.is_talking_to_customer() && !kind.is_urgent() {
            return None;
        }

        let lane = kind.rules().lane?;
        let is_over_quota = lane == FloodLane::Urgent && facts.quota_usage() == UrgentQuotaUsage::UsedUp;
        Some(Self {
            lane,
            text: simplify_phrase(&facts.words()),
            network: facts.chat().and_then(|chat| chat.network),
            is_over_quota,
            reserve: kind.reserve(facts),
            is_networks_first: lane == FloodLane::Urgent && facts.quota_usage().is_available(),
        })
    }

    pub const fn lane(&self) -> FloodLane {
        self.lane
    }

    /// A notice is never delayed by less important ones, or by those that are more likely to be spam.
    fn can_delay(&self, other: &Self) -> bool {
        let is_as_credible = self.is_networks_first || !other.is_networks_first;
        !self.is_over_quota && self.reserve >= other.reserve && is_as_credible
    }

    /// Whether two conversations count as one. Emergencies never do: a second "gas leak" may be another street.
    fn is_duplicate_of(&self, other: &Self) -> bool {
        let same_text = self.text.is_some() && self.text == other.text;
        let same_network = self.network.is_some() && self.network == other.network;
        self.lane == FloodLane::NewChats && (same_text || same_network)
    }
}

/// How many notices each phone is sent individually within [`WINDOW`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FloodRules {
    /// Applies to new conversations and to reminders separately; 0 turns flood control off.
    pub texts_max: usize,
}

impl FloodRules {
    /// When a held-back notice can be sent; `None` to send it now. `earlier` holds the notices in the same
    /// lane to the same phone within [`WINDOW`]. `last_bundle_at` is when that phone last got a held-back
    /// text. `has_waited` is true if this notice was already held back.
    pub fn held_until<'a>(
        self,
        notice: &FloodFingerprint,
        earlier: impl Iterator<Item = &'a FloodFingerprint>,
        last_bundle_at: Option<Timestamp>,
        has_waited: bool,
        now: Timestamp,
    ) -> Option<Timestamp> {
        if !self.exceeds_limit(notice, earlier) {
            return None;
        }

        let soonest = if has_waited { now } else { now.plus(BATCH_DELAY) };
        let until = last_bundle_at.map_or(soonest, |at| at.plus(notice.lane.bundle_interval()).max(soonest));
        (until > now).then_some(until)
    }

    pub(crate) fn exceeds_limit<'a>(
        self,
        notice: &FloodFingerprint,
        earlier: impl Iterator<Item = &'a FloodFingerprint>,
    ) -> bool {
        let limit = match notice.lane {
            FloodLane::NewChats | FloodLane::Messages | FloodLane::Reminders => self.texts_max,
            FloodLane::Urgent => self.texts_max * URGENT_LIMIT_MULTIPLIER,
        };
        if limit == 0 {
            return false;
        }
        if notice.is_over_quota {
            return true;
        }

        let mut counted: Vec<&FloodFingerprint> = Vec::new();
        for other in earlier.filter(|other| other.can_delay(notice)) {
            if other.is_duplicate_of(notice) {
                return true;
            }
            if counted.len() < limit && !counted.iter().any(|known| known.is_duplicate_of(other)) {
                counted.push(other);
            }
        }
        counted.len() == limit
    }
}

/// Whether a notice held back for this long is bundled. Emergencies are only bundled with other emergencies.
pub const fn should_bundle(kind: NoticeKind, held_back: Duration) -> bool {
    matches!(kind, NoticeKind::Chat(_)) && !held_back.is_zero()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::business::local_time::BusinessClock;
    use crate::notice_kinds::NoticeType;

    const RULES: FloodRules = FloodRules { texts_max: 10 };
    const GAP: i64 = 120;

    fn second(number: i64) -> Timestamp {
        Timestamp::from_micros((1_780_000_000 + number) * 1_000_000)
    }

    fn fingerprint(kind: NoticeType, text: &str) -> FloodFingerprint {
        let facts = NoticeFacts { preview: text.to_owned(), ..NoticeFacts::default() };
        FloodFingerprint::for_notice(NoticeKind::Chat(kind), &facts).unwrap()
    }

    /// The second at which each notice is sent, given its arrival second and text.
    fn send_times(kind: NoticeType, arrivals: &[(i64, &str)]) -> Vec<i64> {
        let mut last_bundle_at: Option<i64> = None;
        let mut waits_until: Option<i64> = None;
        let mut send_times = Vec::new();
        for (index, (at, text)) in arrivals.iter().enumerate() {
            if let Some(until) = waits_until.take_if(|until| *until <= *at) {
                last_bundle_at = Some(until);
            }
            let recent =
                arrivals[..index].iter().filter(|(then, _)| second(*then).plus(WINDOW) > second(*at));
            let earlier: Vec<_> = recent.map(|(_, text)| fingerprint(kind, text)).collect();
            let until = RULES.held_until(
                &fingerprint(kind, text),
                earlier.iter(),
                last_bundle_at.map(second),
                false,
                second(*at),
            );
            let until = until.map(|until| until.as_micros() / 1_000_000 - 1_780_000_000);
            // Joins the bundle that is already waiting.
            let until = until.map(|until| *waits_until.get_or_insert(until));
            send_times.push(until.unwrap_or(*at));
        }
        send_times
    }

    fn send_times_for_distinct_chats(kind: NoticeType, arrivals: impl IntoIterator<Item = i64>) -> Vec<i64> {
        let arrivals: Vec<_> = arrivals.into_iter().map(|at| (at, format!("Question {at}"))).collect();
        send_times(kind, &arrivals.iter().map(|(at, text)| (*at, text.as_str())).collect::<Vec<_>>())
    }

    #[test]
    fn first_ten_chats_send_immediately_then_bundle_every_two_minutes() {
        let arrivals = [0, 50, 100, 150, 200, 250, 300, 350, 400, 450, 460, 470, 480, 580, 590];
        let send_times = send_times_for_distinct_chats(NoticeType::NewChat, arrivals);
        assert_eq!(send_times[..10], arrivals[..10]);
        assert_eq!(send_times[10..], [461, 581, 581, 581, 701]);
    }

    #[test]
    fn chats_below_flood_limit_send_immediately() {
        let calm: Vec<i64> = (0..50).map(|number| number * 60).collect();
        assert_eq!(send_times_for_distinct_chats(NoticeType::NewChat, calm.clone()), calm);
    }

    #[test]
    fn duplicate_spam_does_not_delay_customers() {
        let ads = ["Cheap ads!", "CHEAP ADS", "cheap  ads...", "Cheap ads?"];
        let arrivals: Vec<_> =
            (0..40).map(|number| (number, ads[usize::try_from(number % 4).unwrap()])).collect();
        let arrivals =
            [&arrivals[..], &[(41, "My tap drips"), (42, "Do you paint fences?"), (43, "👍")]].concat();
        let send_times = send_times(NoticeType::OfflineHours, &arrivals);
        assert_eq!((send_times[0], send_times[1], send_times[3], send_times[39]), (0, 2, 122, 122));
        assert_eq!(send_times[40..], [41, 42, 43]);
    }

    #[test]
    fn urgent_chats_have_higher_limit_and_wait_at_most_one_minute() {
        let arrivals: Vec<_> = (0..40).map(|at| (at, "Gas leak!")).collect();
        let send_times = send_times(NoticeType::UrgentChat, &arrivals);
        assert!(send_times[..30].iter().copied().eq(0..30), "identical urgent chats count separately");
        assert_eq!((send_times[30], send_times[31], send_times[39]), (31, 91, 91));
    }

    #[test]
    fn chats_from_one_network_count_once() {
        let from = |network| FloodFingerprint {
            network: Some(NetworkHash::from_number(network)),
            ..fingerprint(NoticeType::NewChat, &format!("Question {network}"))
        };
        let earlier = [from(1), FloodFingerprint { text: None, ..from(1) }];
        let held = |notice: &FloodFingerprint| {
            FloodRules { texts_max: 2 }.held_until(notice, earlier.iter(), Some(second(0)), false, second(7))
        };
        assert_eq!((held(&from(2)), held(&earlier[1])), (None, Some(second(120))));
    }

    #[test]
    fn over_quota_urgent_chats_are_bundled_within_one_minute() {
        let legitimate = fingerprint(NoticeType::UrgentChat, "Gas leak!");
        let over_quota = FloodFingerprint { is_over_quota: true, ..legitimate.clone() };
        let earlier = vec![over_quota.clone(); 90];
        let held = |notice, last_bundle_at| {
            RULES.held_until(notice, earlier.iter(), last_bundle_at, false, second(7))
        };
        assert_eq!(held(&legitimate, Some(second(0))), None);
        assert_eq!(
            [None, Some(second(0))].map(|at| held(&over_quota, at)),
            [Some(second(8)), Some(second(60))]
        );
    }

    #[test]
    fn zero_limit_disables_flood_control() {
        let earlier = vec![fingerprint(NoticeType::NewChat, "Hello"); 50];
        let held =
            FloodRules { texts_max: 0 }.held_until(&earlier[0], earlier.iter(), None, false, second(1));
        assert_eq!(held, None);
    }

    proptest! {
        #[test]
        fn delay_never_exceeds_two_minutes(gaps in prop::collection::vec(0i64..200, 1..200)) {
            let arrivals: Vec<i64> = gaps.iter().scan(0, |at, gap| { *at += gap; Some(*at) }).collect();
            let send_times = send_times_for_distinct_chats(NoticeType::NewChat, arrivals.clone());
            prop_assert!(send_times.iter().zip(&arrivals).all(|(send_times, arrivals)| send_times >= arrivals && send_times - arrivals <= GAP));
            let mut shared: Vec<i64> =
                send_times.iter().zip(&arrivals).filter(|(send_times, arrivals)| send_times > arrivals).map(|(send_times, _)| *send_times).collect();
            shared.dedup();
            prop_assert!(shared.windows(2).all(|two| two[1] - two[0] >= GAP), "{shared:?}");
        }
    }

    #[test]
    fn only_held_back_notices_are_bundled() {
        let night = Duration::from_secs(9 * 3_600);
        assert!(should_bundle(NoticeKind::Chat(NoticeType::OfflineHours), night));
        assert!(!should_bundle(NoticeKind::Chat(NoticeType::OfflineHours), Duration::ZERO));
        assert!(!should_bundle(NoticeKind::NewLink, night));
    }

    #[test]
    fn flood_does_not_delay_or_hide_a_chat_that_outranks_it() {
        for (is_hazard, quota_usage) in
            [(false, UrgentQuotaUsage::ReserveSpent), (true, UrgentQuotaUsage::Available)]
        {
            let mut leak = NoticeFacts::first_message(None, "Leak");
            leak.chat_mut().unwrap().emergency.is_hazard = is_hazard;
            let mut spam = NoticeFacts::default();
            spam.chat_mut().unwrap().emergency.quota_usage = quota_usage;
            let fingerprint = |facts| {
                FloodFingerprint::for_notice(NoticeKind::Chat(NoticeType::UrgentChat), facts).unwrap()
            };
            let flood = vec![fingerprint(&spam); 100];
            assert_eq!(
                [&leak, &spam].map(|facts| RULES.exceeds_limit(&fingerprint(facts), flood.iter())),
                [false, true]
            );
            let clock = BusinessClock::new(jiff::tz::TimeZone::UTC, crate::phone::Country::US, second(2));
            let summary = BundleSummary::from_notices(&[(&leak, second(0)), (&spam, second(1))], &clock);
            assert_eq!(summary.latest.1, "Leak");
        }
    }
}
