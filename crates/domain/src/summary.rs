//! Bundles notices that were held back until the same moment: "3 customers wait, the longest since 21:40".

use std::time::Duration;

use crate::company_clock::CompanyClock;
use crate::notice::{NoticeFacts, NoticeKind};
use crate::sms_answer::label;
use crate::time::Timestamp;

/// With more customers than this, quotes for the nameless ones would crowd out the names.
const QUOTED_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    pub customers: usize,
    /// Their names, or else their first words; longest wait first.
    pub names: Vec<String>,
    /// When the longest wait began, formatted for the company.
    pub longest_since: String,
    /// The name, if given, and the words of the customer with the shortest wait.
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
        Self {
            customers: waiting.len(),
            names: waiting.iter().filter_map(|(facts, _)| name(facts)).collect(),
            latest: waiting.last().map_or_else(Default::default, |(facts, _)| {
                (facts.customer_name.clone(), facts.preview.clone())
            }),
            longest_since: waiting.first().map_or_else(String::new, |first| clock.since(since(first))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notice::NoticeType;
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
        let clock = CompanyClock::new(
            &NotificationSettings::default(),
            "DE".parse().unwrap(),
            "2026-03-02T07:00:00Z".parse().unwrap(),
        );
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
}
