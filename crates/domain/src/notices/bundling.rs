//! Flood control. The first few new conversations within ten minutes are each texted immediately; the rest
//! are bundled into one text every two minutes. Conversations with the same text or from the same network
//! count as one, so spam can't crowd out customers.
//!
//! Emergencies have a separate, higher limit, plus one per network; beyond it they wait a minute at most.
//! Reminders have their own limit too. Customer replies are never held back, since staff replies already
//! bound their number.

use std::time::Duration;

use crate::company::clock::CompanyClock;
use crate::conversations::sms_answer::label;
use crate::notices::facts::NoticeFacts;
use crate::notices::kind::NoticeKind;
use crate::notices::network::{EmergencyShare, NetworkHash};
use crate::text::simplify::simplify_phrase;
use crate::time::Timestamp;

/// The sliding window in which notices are counted.
pub const WINDOW: Duration = Duration::from_secs(10 * 60);
/// Held-back notices created within this time of each other are sent as one text.
pub const MOMENT: Duration = Duration::from_secs(1);
/// The limit for emergencies, as a multiple of `texts_max`.
const EMERGENCIES_PER_TEXT: usize = 3;

/// Kinds of notice that share a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FloodLane {
    NewChats,
    Reminders,
    Urgent,
}

impl FloodLane {
    /// The interval between bundles once the limit is exceeded.
    const fn gap(self) -> Duration {
        match self {
            Self::NewChats | Self::Reminders => Duration::from_secs(120),
            Self::Urgent => Duration::from_secs(60),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FloodMark {
    lane: FloodLane,
    /// The start of the customer's message, simplified; `None` if it has no words.
    words: Option<String>,
    network: Option<NetworkHash>,
    /// Whether the network has exhausted its urgent quota, which forces bundling.
    is_used_up: bool,
    /// False for a reminder or a repeat urgent chat from a network. These never delay a first urgent chat.
    is_first: bool,
}

impl FloodMark {
    /// `None` for kinds that are exempt from flood control.
    pub fn of(kind: NoticeKind, facts: &NoticeFacts) -> Option<Self> {
        let lane = kind.rules().lane?;
        Some(Self {
            lane,
            words: simplify_phrase(&facts.preview),
            network: facts.network,
            is_used_up: lane == FloodLane::Urgent && facts.emergency_share == EmergencyShare::UsedUp,
            is_first: lane != FloodLane::Urgent || facts.emergency_share.is_untouched(),
        })
    }

    pub const fn lane(&self) -> FloodLane {
        self.lane
    }

    /// Whether two conversations count as one. Emergencies never do: a second "gas leak" may be another street.
    fn is_same(&self, other: &Self) -> bool {
        let says_the_same = self.words.is_some() && self.words == other.words;
        let is_from_there = self.network.is_some() && self.network == other.network;
        self.lane == FloodLane::NewChats && (says_the_same || is_from_there)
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
        notice: &FloodMark,
        earlier: impl Iterator<Item = &'a FloodMark>,
        (shared_at, has_waited): (Option<Timestamp>, bool),
        now: Timestamp,
    ) -> Option<Timestamp> {
        if !self.is_beyond(notice, earlier) {
            return None;
        }
        let soonest = if has_waited { now } else { now.plus(MOMENT) };
        let until = shared_at.map_or(soonest, |at| at.plus(notice.lane.gap()).max(soonest));
        (until > now).then_some(until)
    }

    fn is_beyond<'a>(self, notice: &FloodMark, earlier: impl Iterator<Item = &'a FloodMark>) -> bool {
        let most = match notice.lane {
            FloodLane::NewChats | FloodLane::Reminders => self.texts_max,
            FloodLane::Urgent => self.texts_max * EMERGENCIES_PER_TEXT,
        };
        if most == 0 || notice.is_used_up {
            return most > 0;
        }
        let mut counted: Vec<&FloodMark> = Vec::new();
        for other in earlier.filter(|other| !other.is_used_up && (other.is_first || !notice.is_first)) {
            if other.is_same(notice) {
                return true;
            }
            if counted.len() < most && !counted.iter().any(|known| known.is_same(other)) {
                counted.push(other);
            }
        }
        counted.len() == most
    }
}

/// With more customers than this, quotes from anonymous customers would crowd out the names.
const QUOTED_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    pub customers: usize,
    /// Each customer's name, or the start of their message; longest wait first.
    pub names: Vec<String>,
    /// When the longest wait began, in the business's local format.
    pub longest_since: String,
    /// The name and message of the customer with the shortest wait. A network's first urgent chat takes
    /// precedence.
    pub latest: (Option<String>, String),
}

/// Whether a notice held back for this long is bundled. Emergencies are only bundled with other emergencies.
pub const fn is_shared(kind: NoticeKind, held_back: Duration) -> bool {
    matches!(kind, NoticeKind::Chat(_)) && !held_back.is_zero()
}

impl Summary {
    /// Takes one notice per customer, each with the time it was planned.
    pub fn of(notices: &[(&NoticeFacts, Timestamp)], clock: &CompanyClock) -> Self {
        let since = |(facts, planned_at): &(&NoticeFacts, Timestamp)| {
            planned_at.minus(Duration::from_secs(facts.waiting_s))
        };
        let name = |facts: &NoticeFacts| {
            let words = || (notices.len() <= QUOTED_MAX).then(|| label(None, Some(&facts.preview), true));
            facts.customer_name.clone().or_else(words)
        };
        let mut waiting = notices.to_vec();
        waiting.sort_by_key(since);
        let quoted = waiting.iter().max_by_key(|(facts, _)| facts.emergency_share.is_untouched());
        Self {
            customers: waiting.len(),
            names: waiting.iter().filter_map(|(facts, _)| name(facts)).collect(),
            latest: quoted.map_or_else(Default::default, |(facts, _)| {
                (facts.customer_name.clone(), facts.preview.clone())
            }),
            longest_since: waiting.first().map_or_else(String::new, |first| clock.since(since(first))),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const RULES: FloodRules = FloodRules { texts_max: 10 };
    const GAP: i64 = 120;

    fn second(number: i64) -> Timestamp {
        Timestamp::from_micros((1_780_000_000 + number) * 1_000_000)
    }

    fn mark(kind: NoticeType, words: &str) -> FloodMark {
        let facts = NoticeFacts { preview: words.to_owned(), ..NoticeFacts::default() };
        FloodMark::of(NoticeKind::Chat(kind), &facts).unwrap()
    }

    /// The second at which each notice is sent, given its arrival second and text.
    fn told(kind: NoticeType, came: &[(i64, &str)]) -> Vec<i64> {
        let (mut shared_at, mut waits_until): (Option<i64>, Option<i64>) = (None, None);
        let mut told = Vec::new();
        for (place, (at, words)) in came.iter().enumerate() {
            if let Some(until) = waits_until.take_if(|until| *until <= *at) {
                shared_at = Some(until);
            }
            let recent = came[..place].iter().filter(|(then, _)| second(*then).plus(WINDOW) > second(*at));
            let earlier: Vec<_> = recent.map(|(_, words)| mark(kind, words)).collect();
            let waited = (shared_at.map(second), false);
            let until = RULES.held_until(&mark(kind, words), earlier.iter(), waited, second(*at));
            let until = until.map(|until| until.as_micros() / 1_000_000 - 1_780_000_000);
            // Joins the bundle that is already waiting.
            let until = until.map(|until| *waits_until.get_or_insert(until));
            told.push(until.unwrap_or(*at));
        }
        told
    }

    fn told_of_others(kind: NoticeType, came: impl IntoIterator<Item = i64>) -> Vec<i64> {
        let came: Vec<_> = came.into_iter().map(|at| (at, format!("Question {at}"))).collect();
        told(kind, &came.iter().map(|(at, words)| (*at, words.as_str())).collect::<Vec<_>>())
    }

    #[test]
    fn ten_customers_of_a_monday_morning_ring_at_once_and_then_there_is_a_text_every_two_minutes() {
        let came = [0, 50, 100, 150, 200, 250, 300, 350, 400, 450, 460, 470, 480, 580, 590];
        let told = told_of_others(NoticeType::NewChat, came);
        assert_eq!(told[..10], came[..10]);
        assert_eq!(told[10..], [461, 581, 581, 581, 701]);
    }

    #[test]
    fn who_is_no_part_of_a_flood_is_told_of_at_once() {
        let calm: Vec<i64> = (0..50).map(|number| number * 60).collect();
        assert_eq!(told_of_others(NoticeType::NewChat, calm.clone()), calm);
    }

    #[test]
    fn an_advertisement_takes_no_room_from_customers() {
        let ads = ["Cheap ads!", "CHEAP ADS", "cheap  ads...", "Cheap ads?"];
        let came: Vec<_> =
            (0..40).map(|number| (number, ads[usize::try_from(number % 4).unwrap()])).collect();
        let came = [&came[..], &[(41, "My tap drips"), (42, "Do you paint fences?"), (43, "👍")]].concat();
        let told = told(NoticeType::OfflineHours, &came);
        assert_eq!((told[0], told[1], told[3], told[39]), (0, 2, 122, 122));
        assert_eq!(told[40..], [41, 42, 43]);
    }

    #[test]
    fn emergencies_have_a_wider_bound_and_wait_for_a_minute_at_most() {
        let came: Vec<_> = (0..40).map(|at| (at, "Gas leak!")).collect();
        let told = told(NoticeType::UrgentChat, &came);
        assert!(told[..30].iter().copied().eq(0..30), "identical urgent chats count separately");
        assert_eq!((told[30], told[31], told[39]), (31, 91, 91));
    }

    #[test]
    fn a_network_counts_as_one_and_takes_no_room_from_others() {
        let from = |network| FloodMark {
            network: Some(NetworkHash::from_number(network)),
            ..mark(NoticeType::NewChat, &format!("Question {network}"))
        };
        let earlier = [from(1), FloodMark { words: None, ..from(1) }];
        let held = |notice: &FloodMark| {
            FloodRules { texts_max: 2 }.held_until(
                notice,
                earlier.iter(),
                (Some(second(0)), false),
                second(7),
            )
        };
        assert_eq!((held(&from(2)), held(&earlier[1])), (None, Some(second(120))));
    }

    #[test]
    fn whoever_raises_many_emergencies_shares_a_text_within_a_minute() {
        let honest = mark(NoticeType::UrgentChat, "Gas leak!");
        let crowd = FloodMark { is_used_up: true, ..honest.clone() };
        let earlier = vec![crowd.clone(); 90];
        let held =
            |notice, shared_at| RULES.held_until(notice, earlier.iter(), (shared_at, false), second(7));
        assert_eq!(held(&honest, Some(second(0))), None);
        assert_eq!([None, Some(second(0))].map(|at| held(&crowd, at)), [Some(second(8)), Some(second(60))]);
    }

    #[test]
    fn nothing_is_held_back_where_nobody_wants_that() {
        let earlier = vec![mark(NoticeType::NewChat, "Hello"); 50];
        let held =
            FloodRules { texts_max: 0 }.held_until(&earlier[0], earlier.iter(), (None, false), second(1));
        assert_eq!(held, None);
    }

    proptest! {
        #[test]
        fn nobody_waits_for_more_than_two_minutes(gaps in prop::collection::vec(0i64..200, 1..200)) {
            let came: Vec<i64> = gaps.iter().scan(0, |at, gap| { *at += gap; Some(*at) }).collect();
            let told = told_of_others(NoticeType::NewChat, came.clone());
            prop_assert!(told.iter().zip(&came).all(|(told, came)| told >= came && told - came <= GAP));
            let mut shared: Vec<i64> =
                told.iter().zip(&came).filter(|(told, came)| told > came).map(|(told, _)| *told).collect();
            shared.dedup();
            prop_assert!(shared.windows(2).all(|two| two[1] - two[0] >= GAP), "{shared:?}");
        }
    }

    use crate::notices::kind::NoticeType;
    use crate::settings::NotificationSettings;

    #[test]
    fn whoever_waits_for_longest_is_named_first() {
        let facts = |name: Option<&str>, waiting_s| NoticeFacts {
            business_name: "Acme".to_owned(),
            customer_name: name.map(str::to_owned),
            preview: "Hello".to_owned(),
            waiting_s,
            ..NoticeFacts::default()
        };
        let at = |time: &str| format!("2026-03-01T{time}Z").parse::<Timestamp>().unwrap();
        let (ada, ben, nobody) = (facts(Some("Ada"), 0), facts(Some("Ben"), 3_600), facts(None, 0));
        let notices = [(&ada, at("22:00:00")), (&ben, at("22:40:00")), (&nobody, at("23:00:00"))];
        let clock = NotificationSettings::default()
            .clock("DE".parse().unwrap(), "2026-03-02T07:00:00Z".parse().unwrap());
        let summary = Summary::of(&notices, &clock);
        assert_eq!((summary.customers, &*summary.longest_since), (3, "21:40 UTC"));
        assert_eq!(summary.names, ["Ben", "Ada", "\"Hello\""]);
        assert_eq!(summary.latest, (None, "Hello".to_owned()));
    }

    #[test]
    fn only_what_was_held_back_is_summed_up() {
        let night = Duration::from_secs(9 * 3_600);
        assert!(is_shared(NoticeKind::Chat(NoticeType::OfflineHours), night));
        assert!(!is_shared(NoticeKind::Chat(NoticeType::OfflineHours), Duration::ZERO));
        assert!(!is_shared(NoticeKind::NewLink, night));
    }

    #[test]
    fn a_flood_neither_delays_nor_hides_another_networks_urgent_chat() {
        let leak = NoticeFacts { preview: "Gas leak".into(), ..NoticeFacts::default() };
        let spam = NoticeFacts { emergency_share: EmergencyShare::Begun, ..NoticeFacts::default() };
        let mark = |facts| FloodMark::of(NoticeKind::Chat(NoticeType::UrgentChat), facts).unwrap();
        let flood = vec![mark(&spam); 100];
        assert_eq!([&leak, &spam].map(|facts| RULES.is_beyond(&mark(facts), flood.iter())), [false, true]);
        let clock = CompanyClock::new(jiff::tz::TimeZone::UTC, crate::phone::Country::US, second(2));
        assert_eq!(Summary::of(&[(&leak, second(0)), (&spam, second(1))], &clock).latest.1, "Gas leak");
    }
}
