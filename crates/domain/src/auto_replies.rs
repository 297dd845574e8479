//! Decides which auto-replies a waiting customer gets, and when. Each must be accurate when sent, and none
//! counts as a staff reply.

mod default_texts;
pub mod offer_timing;
mod safety;
mod settings;
mod templates;

use std::time::Duration;

pub use default_texts::language_tags;
pub use safety::SAFETY_ADVICE_COOLDOWN;
pub use settings::{AutoReplySettings, AutoReplyTemplate, InvalidAutoReply};

use crate::business::business_hours::is_open;
use crate::business::widget_settings::WidgetSettings;
use crate::conversations::lifecycle::AUTO_REPLY_POLL_INTERVAL;
use crate::conversations::owner::ACTIVE_CHAT_WINDOW;
use crate::notice_kinds::NoticeType;
use crate::phone::Country;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// Per chat, excluding safety advice.
pub const MAX_PER_DAY: u8 = 3;
const DAY: Duration = Duration::from_secs(86_400);
const CLOSED_COOLDOWN: Duration = Duration::from_secs(12 * 3_600);
const NOTIFY_TIMEOUT: Duration = Duration::from_secs(60);
const URGENT_LATE_AFTER: Duration = Duration::from_secs(5 * 60);
/// Auto-replies overdue by more than this (after downtime or a clock jump) are skipped.
const OVERDUE_MAX: Duration = Duration::from_secs(2 * 60);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum AutoReplyKind {
    Closed,
    Urgent,
    Late,
    Safety,
}

crate::stable_names!(AutoReplyKind { Closed = "closed", Urgent = "urgent", Late = "late", Safety = "safety" });

/// All settings that affect auto-replies.
#[derive(Clone, Debug)]
pub struct AutoReplyRules {
    pub replies: AutoReplySettings,
    pub settings: NotificationSettings,
    pub site: WidgetSettings,
    /// Used if the settings have no country.
    pub default_country: Country,
}

/// The state of a waiting chat that is neither closed nor claimed.
#[derive(Clone, Debug, Default)]
pub struct AutoReplyContext {
    pub since: Timestamp,
    pub is_first_wait: bool,
    /// When the chat was last flagged urgent, possibly during an earlier wait.
    pub urgent_since: Option<Timestamp>,
    /// Whether a provider accepted a text, push, or call about the urgent chat.
    pub is_team_notified: bool,
    /// Whether the customer left a number or an email address.
    pub has_contact: bool,
    /// When a teammate last replied.
    pub replied_at: Option<Timestamp>,
    /// Recent auto-replies in this chat.
    pub sent: Vec<(AutoReplyKind, Timestamp)>,
    /// The customer's BCP 47 language tag.
    pub locale: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AutoReply {
    pub kind: AutoReplyKind,
    pub at: Timestamp,
    pub text: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AutoReplyDecision {
    pub reply: Option<AutoReply>,
    pub next_check_at: Option<Timestamp>,
}

/// A hypothetical first message, for previews.
#[derive(Clone, Copy, Debug)]
pub struct FirstMessage<'a> {
    pub at: Timestamp,
    pub is_urgent: bool,
    /// Whether someone immediately gets a text, push, or call about the urgent chat.
    pub is_team_notified: bool,
    pub locale: Option<&'a str>,
}

impl AutoReplyRules {
    pub(crate) fn emergency_phone(&self) -> Option<String> {
        self.site.emergency_phone_text(self.settings.country.unwrap_or(self.default_country))
    }

    /// Decides what to send now and when to check again.
    pub fn evaluate(&self, context: &AutoReplyContext, now: Timestamp) -> AutoReplyDecision {
        let is_in_conversation = context.replied_at.is_some_and(|at| now.since(at) <= ACTIVE_CHAT_WINDOW);
        let sent_today = context.sent.iter().filter(|(_, at)| now.since(*at) < DAY).count();
        if is_in_conversation || sent_today >= usize::from(MAX_PER_DAY) {
            return AutoReplyDecision::default();
        }

        let mut candidates = [self.initial_reply(context, now), self.late_reply(context)]
            .into_iter()
            .flatten()
            .filter(|(kind, due_at)| self.can_send(*kind, context, now) && now.since(*due_at) <= OVERDUE_MAX);
        match candidates.next() {
            None => AutoReplyDecision::default(),
            Some((AutoReplyKind::Urgent, due_at)) if due_at > now => AutoReplyDecision {
                reply: None,
                next_check_at: Some(due_at.min(now.plus(AUTO_REPLY_POLL_INTERVAL))),
            },
            Some((_, due_at)) if due_at > now => {
                AutoReplyDecision { reply: None, next_check_at: Some(due_at) }
            }
            Some((kind, _)) => AutoReplyDecision {
                reply: self.render(kind, context, now).map(|text| AutoReply { kind, at: now, text }),
                next_check_at: candidates
                    .next()
                    .map(|(_, due_at)| due_at.max(now.plus(AUTO_REPLY_POLL_INTERVAL))),
            },
        }
    }

    /// The auto-replies a customer would get if no one ever replied.
    pub fn simulate(&self, first: FirstMessage<'_>) -> Vec<AutoReply> {
        let mut context = AutoReplyContext {
            since: first.at,
            is_first_wait: true,
            urgent_since: first.is_urgent.then_some(first.at),
            is_team_notified: first.is_team_notified,
            locale: first.locale.map(str::to_owned),
            ..AutoReplyContext::default()
        };

        let mut timeline = Vec::new();
        let mut check_at = Some(first.at.plus(AUTO_REPLY_POLL_INTERVAL));
        while let Some(now) = check_at {
            let AutoReplyDecision { reply, next_check_at } = self.evaluate(&context, now);
            context.sent.extend(reply.iter().map(|auto_reply| (auto_reply.kind, now)));
            timeline.extend(reply);
            check_at = next_check_at.filter(|at| *at > now);
        }
        timeline
    }

    /// The `urgent` or `closed` reply (never both) and its due time.
    fn initial_reply(
        &self,
        context: &AutoReplyContext,
        now: Timestamp,
    ) -> Option<(AutoReplyKind, Timestamp)> {
        if self.replies.urgent.on
            && let Some(urgent_at) = self.urgent_at(context)
        {
            let after = if context.is_team_notified { AUTO_REPLY_POLL_INTERVAL } else { NOTIFY_TIMEOUT };
            return Some((AutoReplyKind::Urgent, urgent_at.plus(after)));
        }
        let is_closed = !self.is_open(context.since) && !self.is_open(now) && self.opens_at(now).is_some();
        is_closed.then(|| (AutoReplyKind::Closed, context.since.plus(AUTO_REPLY_POLL_INTERVAL)))
    }

    fn late_reply(&self, context: &AutoReplyContext) -> Option<(AutoReplyKind, Timestamp)> {
        let (from, after) = match self.urgent_at(context) {
            Some(urgent_at) => (urgent_at, URGENT_LATE_AFTER),
            None => (context.since, Duration::from_secs(60) * self.replies.late_after_min),
        };
        let due_at = from.plus(after);
        (context.is_first_wait && self.is_open(from) && self.is_open(due_at))
            .then_some((AutoReplyKind::Late, due_at))
    }

    fn urgent_at(&self, context: &AutoReplyContext) -> Option<Timestamp> {
        let notifies = self.settings.types.contains(&NoticeType::UrgentChat);
        context.urgent_since.filter(|at| notifies && *at >= context.since)
    }

    fn can_send(&self, kind: AutoReplyKind, context: &AutoReplyContext, now: Timestamp) -> bool {
        let is_recent = |at: Timestamp| {
            at >= context.since || (kind == AutoReplyKind::Closed && now.since(at) < CLOSED_COOLDOWN)
        };
        self.replies.for_kind(kind).on
            && !context.sent.iter().any(|(sent, at)| *sent == kind && is_recent(*at))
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
