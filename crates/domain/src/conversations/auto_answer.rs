//! Decides which auto-replies a waiting customer gets, and when. Each must be accurate when sent, and none
//! counts as a staff reply.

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

/// Delay before the first check, and between checks for whether an urgent notice was sent.
pub const PAUSE: Duration = Duration::from_secs(2);
/// Per chat, excluding safety advice.
pub const A_DAY_MAX: u8 = 3;
const DAY: Duration = Duration::from_secs(86_400);
const CLOSED_GAP: Duration = Duration::from_secs(12 * 3_600);
const ALERTED_WITHIN: Duration = Duration::from_secs(60);
const URGENT_LATE_AFTER: Duration = Duration::from_secs(5 * 60);
/// Auto-replies overdue by more than this (after downtime or a clock jump) are skipped.
const OVERDUE_MAX: Duration = Duration::from_secs(2 * 60);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AutoKind {
    Closed,
    Urgent,
    Late,
    Safety,
}

crate::stable_names!(AutoKind { Closed = "closed", Urgent = "urgent", Late = "late", Safety = "safety" });

/// All settings that affect auto-replies.
#[derive(Clone, Debug)]
pub struct AutoRules {
    pub answers: AutoAnswers,
    pub settings: NotificationSettings,
    pub site: SiteSettings,
    /// Used if the settings have no country.
    pub default_country: Country,
}

/// The state of a waiting chat that is neither closed nor claimed.
#[derive(Clone, Debug, Default)]
pub struct AutoFacts {
    pub since: Timestamp,
    pub began_chat: bool,
    /// When the chat was last flagged urgent, possibly during an earlier wait.
    pub urgent_since: Option<Timestamp>,
    /// Whether a provider accepted a text, push, or call about the urgent chat.
    pub is_alerted: bool,
    /// Whether the customer left a number or an email address.
    pub has_contact: bool,
    /// When a teammate last replied.
    pub answered_at: Option<Timestamp>,
    /// Recent auto-replies in this chat.
    pub said: Vec<(AutoKind, Timestamp)>,
    /// The customer's BCP 47 language tag.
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

/// A hypothetical first message, for previews.
#[derive(Clone, Copy, Debug)]
pub struct FirstMessage<'a> {
    pub at: Timestamp,
    pub is_urgent: bool,
    /// Whether someone immediately gets a text, push, or call about the urgent chat.
    pub is_alerted: bool,
    pub locale: Option<&'a str>,
}

impl AutoRules {
    /// Decides what to send now and when to check again.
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

    /// The auto-replies a customer would get if no one ever replied.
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

    /// The `urgent` or `closed` reply (never both) and its due time.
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

    /// The next opening time. If currently open, the one after the next closing.
    fn opens_at(&self, now: Timestamp) -> Option<Timestamp> {
        let hours = self.settings.opening_hours.as_ref()?;
        let closed_at = if hours.is_open(now) { hours.next_change(now)? } else { now };
        hours.next_change(closed_at)
    }
}

#[cfg(test)]
mod tests;
