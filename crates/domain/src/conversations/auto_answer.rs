//! What a machine tells a waiting customer, and when. Each sentence is true when it is said, and none ends the wait.

mod language;
mod safety;
mod settings;
mod wording;

use std::time::Duration;

pub use language::language_tags;
pub use settings::{AutoAnswers, AutoText, InvalidAutoAnswer};

use crate::company::opening_hours::is_open;
use crate::company::site::SiteSettings;
use crate::notices::kind::NoticeType;
use crate::notices::reminders::IN_CONVERSATION;
use crate::phone::Country;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// From the customer's message to the first look. Also the pause between looks for an emergency's notice.
pub const PAUSE: Duration = Duration::from_secs(2);
/// In one chat, not counting safety advice.
pub const A_DAY_MAX: u8 = 3;
const DAY: Duration = Duration::from_secs(86_400);
const CLOSED_GAP: Duration = Duration::from_secs(12 * 3_600);
const ALERTED_WITHIN: Duration = Duration::from_secs(60);
const URGENT_LATE_AFTER: Duration = Duration::from_secs(5 * 60);
/// What is overdue by more, because no process ran or the clock leapt, is not said.
const OVERDUE_MAX: Duration = Duration::from_secs(2 * 60);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AutoKind {
    Closed,
    Urgent,
    Late,
    Safety,
}

crate::stable_names!(AutoKind { Closed = "closed", Urgent = "urgent", Late = "late", Safety = "safety" });

/// All that the company has set and that bears on automatic answers.
#[derive(Clone, Debug)]
pub struct AutoRules {
    pub answers: AutoAnswers,
    pub settings: NotificationSettings,
    pub site: SiteSettings,
    /// Applies if the settings have none.
    pub default_country: Country,
}

/// A wait in a chat that is not closed and that nobody has taken.
#[derive(Clone, Debug, Default)]
pub struct AutoFacts {
    pub since: Timestamp,
    pub began_chat: bool,
    /// When the chat last rang as urgent, maybe in an earlier wait.
    pub urgent_since: Option<Timestamp>,
    /// Whether a provider has taken a text, an alert or a call about the emergency.
    pub is_alerted: bool,
    /// Whether the customer left a number or an email address.
    pub has_contact: bool,
    /// When a person last answered.
    pub answered_at: Option<Timestamp>,
    /// The latest automatic answers in this chat.
    pub said: Vec<(AutoKind, Timestamp)>,
    /// The customer's, as a BCP 47 tag.
    pub locale: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AutoAnswer {
    pub kind: AutoKind,
    pub at: Timestamp,
    pub text: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AutoLook {
    pub say: Option<AutoAnswer>,
    pub again_at: Option<Timestamp>,
}

/// A made-up first message.
#[derive(Clone, Copy, Debug)]
pub struct FirstMessage<'a> {
    pub at: Timestamp,
    pub is_urgent: bool,
    /// Whether somebody is texted, alerted or called at once about the emergency.
    pub is_alerted: bool,
    pub locale: Option<&'a str>,
}

impl AutoRules {
    /// What is said now, and when to look again.
    pub fn next(&self, facts: &AutoFacts, now: Timestamp) -> AutoLook {
        let is_in_conversation = facts.answered_at.is_some_and(|at| now.since(at) <= IN_CONVERSATION);
        let said_today = facts.said.iter().filter(|(_, at)| now.since(*at) < DAY).count();
        if is_in_conversation || said_today >= usize::from(A_DAY_MAX) {
            return AutoLook::default();
        }

        let mut coming = [self.first_word(facts, now), self.late(facts)]
            .into_iter()
            .flatten()
            .filter(|(kind, due_at)| self.may_say(*kind, facts, now) && now.since(*due_at) <= OVERDUE_MAX);
        match coming.next() {
            None => AutoLook::default(),
            Some((AutoKind::Urgent, due_at)) if due_at > now => {
                AutoLook { say: None, again_at: Some(due_at.min(now.plus(PAUSE))) }
            }
            Some((_, due_at)) if due_at > now => AutoLook { say: None, again_at: Some(due_at) },
            Some((kind, _)) => AutoLook {
                say: self.text(kind, facts, now).map(|text| AutoAnswer { kind, at: now, text }),
                again_at: coming.next().map(|(_, due_at)| due_at.max(now.plus(PAUSE))),
            },
        }
    }

    /// What a customer reads who is never answered.
    pub fn rehearse(&self, first: FirstMessage<'_>) -> Vec<AutoAnswer> {
        let mut facts = AutoFacts {
            since: first.at,
            began_chat: true,
            urgent_since: first.is_urgent.then_some(first.at),
            is_alerted: first.is_alerted,
            locale: first.locale.map(str::to_owned),
            ..AutoFacts::default()
        };
        let mut read = Vec::new();
        let mut look_at = Some(first.at.plus(PAUSE));
        while let Some(now) = look_at {
            let AutoLook { say, again_at } = self.next(&facts, now);
            facts.said.extend(say.iter().map(|answer| (answer.kind, now)));
            read.extend(say);
            look_at = again_at.filter(|at| *at > now);
        }
        read
    }

    /// `urgent` or `closed`, never both, with the time at which it is due.
    fn first_word(&self, facts: &AutoFacts, now: Timestamp) -> Option<(AutoKind, Timestamp)> {
        if let Some(rang_at) = self.rang_at(facts).filter(|_| self.answers.urgent.on) {
            let after = if facts.is_alerted { PAUSE } else { ALERTED_WITHIN };
            return Some((AutoKind::Urgent, rang_at.plus(after)));
        }
        let is_closed = !self.is_open(facts.since) && !self.is_open(now) && self.opens_at(now).is_some();
        is_closed.then(|| (AutoKind::Closed, facts.since.plus(PAUSE)))
    }

    fn late(&self, facts: &AutoFacts) -> Option<(AutoKind, Timestamp)> {
        let (from, after) = match self.rang_at(facts) {
            Some(rang_at) => (rang_at, URGENT_LATE_AFTER),
            None => (facts.since, Duration::from_secs(60) * self.answers.late_after_min),
        };
        let due_at = from.plus(after);
        (facts.began_chat && self.is_open(from) && self.is_open(due_at)).then_some((AutoKind::Late, due_at))
    }

    fn rang_at(&self, facts: &AutoFacts) -> Option<Timestamp> {
        let rings = self.settings.types.contains(&NoticeType::UrgentChat);
        facts.urgent_since.filter(|at| rings && *at >= facts.since)
    }

    fn may_say(&self, kind: AutoKind, facts: &AutoFacts, now: Timestamp) -> bool {
        let is_recent =
            |at: Timestamp| at >= facts.since || (kind == AutoKind::Closed && now.since(at) < CLOSED_GAP);
        self.answers.of(kind).on && !facts.said.iter().any(|(said, at)| *said == kind && is_recent(*at))
    }

    fn is_open(&self, at: Timestamp) -> bool {
        is_open(self.settings.opening_hours.as_ref(), at)
    }

    /// While the company is open, the opening after the next closing.
    fn opens_at(&self, now: Timestamp) -> Option<Timestamp> {
        let hours = self.settings.opening_hours.as_ref()?;
        let closed_at = if hours.is_open(now) { hours.next_change(now)? } else { now };
        hours.next_change(closed_at)
    }
}

#[cfg(test)]
mod tests;
