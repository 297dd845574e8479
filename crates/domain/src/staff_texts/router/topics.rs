//! Who the sender may have in mind, judging by what their phone showed and what they wrote.

use std::cmp::Reverse;
use std::time::Duration;

use super::{CROSSING, RECENT, ReplyRouter, Talking};
use crate::ids::ConversationId;
use crate::staff_texts::ActivityKind::{Call, Notification, Receipt, Reminder, Reply};
use crate::staff_texts::name_matching::{
    is_question_to, leading_number, mentions, opens_with, opens_with_chat,
};
use crate::staff_texts::phone_auto_replies::is_likely_unintended;
use crate::staff_texts::{Activity, NotifiedChat, WaitKind};
use crate::time::Timestamp;

/// How long after a notification a waiting customer remains a topic, and any open chat is offered.
const STILL_WAITING: Duration = Duration::from_secs(2 * 3_600);

impl ReplyRouter<'_> {
    /// The chat of the last announced message, while a response to it is likely.
    pub(super) fn announced_chat(&self) -> Option<&NotifiedChat> {
        let notification = self.latest(|activity| activity.kind == Notification)?;
        let chat = self.chat(notification.chat?)?;
        let is_theirs = !chat.is_claimed_by_teammate || self.last_replied_chat() == Some(chat.id);
        let is_recent = self.now.since(notification.until)
            <= if chat.wait >= WaitKind::Team { STILL_WAITING } else { RECENT };
        (chat.is_unanswered && chat.replied_at <= Some(notification.at) && is_theirs && is_recent)
            .then_some(chat)
    }

    /// Everything since the last notification, and every recent or waiting customer. `None` is a topic with no chat.
    pub(super) fn topics(&self) -> impl Iterator<Item = Option<ConversationId>> {
        let notification = self.latest(|activity| matches!(activity.kind, Notification | Reminder));
        let since = notification.map_or(self.now.minus(RECENT), |notification| notification.at);
        let replied_at = self.latest(|activity| activity.kind == Reply).map(|reply| reply.at);
        let is_topic = move |activity: &&Activity| match (activity.kind, activity.chat) {
            (Receipt, None) => activity.until >= since && self.continued_chat().is_none(),
            // A caller may be waiting for a follow-up text.
            (Call, _) if Some(activity.until) > replied_at.max(Some(self.now.minus(STILL_WAITING))) => true,
            (Call, _) | (_, Some(_)) => activity.until >= since || self.now.since(activity.until) < RECENT,
            (_, None) => activity.until >= since,
        };
        let is_waiting = |chat: &&NotifiedChat| {
            let counts = |activity: &Activity| {
                activity.kind != Receipt && (activity.kind != Reminder || chat.wait >= WaitKind::Team)
            };
            let shown = self.latest(|activity| activity.chat == Some(chat.id) && counts(activity));
            chat.is_waiting() && shown.is_some_and(|shown| self.now.since(shown.until) < STILL_WAITING)
        };
        let waiting = self.chats.iter().filter(is_waiting).map(|chat| Some(chat.id));
        self.history
            .iter()
            .filter(is_topic)
            .map(|activity| activity.chat)
            .chain(waiting)
            .filter(|_| !self.is_dedicated)
    }

    /// Whether the text may be automatic, or names someone other than this customer.
    pub(super) fn is_doubtful(&self, text: &str, chat: &NotifiedChat) -> bool {
        let is_earlier = |activity: &Activity| {
            activity.chat == Some(chat.id)
                && (activity.kind == Reply || self.now.since(activity.at) >= CROSSING)
        };
        let is_instant = self.now.since(chat.notified_at) < CROSSING && !self.history.iter().any(is_earlier);
        // Weeks of surnames would match too many ordinary words.
        let known = self.chats.iter().filter_map(|other| match self.last_seen(other) {
            Some(_) => other.name.as_deref(),
            None => other.name.as_deref()?.split_whitespace().next(),
        });
        let mut names = known.chain(self.other_customers.iter().map(String::as_str));
        is_likely_unintended(text)
            || (is_instant && self.continued_chat().is_none())
            || (self.starts_with_name(text) && !opens_with_chat(text, chat))
            || (self.teammates.iter().any(|name| opens_with(text, name)) && !opens_with_chat(text, chat))
            || names.any(|name| mentions(text, name, chat.name.as_deref()))
    }

    pub(super) fn starts_with_name(&self, text: &str) -> bool {
        self.chats.iter().any(|chat| opens_with_chat(text, chat))
            || self.other_customers.iter().any(|name| opens_with(text, name))
            || self.teammates.iter().any(|name| is_question_to(text, name))
            || leading_number(text).is_some()
    }

    /// Whether the likeliest person has no chat here, such as a caller or a teammate.
    pub(super) fn is_for_outsider(&self, text: &str) -> bool {
        let latest = self.latest(|activity| activity.kind != Receipt);
        let has_no_chat = latest.is_some_and(|latest| latest.chat.and_then(|id| self.chat(id)).is_none());
        (has_no_chat || self.starts_with_name(text))
            && !self.chats.iter().any(|chat| opens_with_chat(text, chat))
    }

    /// The chats to offer, likeliest first.
    pub(super) fn likeliest(&self, text: &str) -> Vec<&NotifiedChat> {
        let latest = self.latest(|activity| activity.kind != Receipt);
        let current = match *self.state {
            Talking { chat, at } if self.continues(at) && !self.has_news_since(at) => Some(chat),
            _ => latest
                .filter(|latest| latest.kind != Reply || self.continues(latest.at))
                .and_then(|latest| latest.chat),
        };
        let is_pointed_at = |chat: &NotifiedChat| {
            let is_mentioned = chat.name.iter().any(|name| mentions(text, name, None));
            [opens_with_chat(text, chat), current == Some(chat.id), is_mentioned, self.is_dedicated]
        };
        let is_offered = |chat: &&NotifiedChat| {
            let is_latest = latest.is_some_and(|latest| latest.chat == Some(chat.id));
            is_latest
                || is_pointed_at(chat).contains(&true)
                || (!chat.is_closed && self.last_seen(chat) > Some(self.now.minus(STILL_WAITING)))
        };
        let mut chats: Vec<_> = self.chats.iter().filter(is_offered).collect();
        chats.sort_by_cached_key(|chat| {
            Reverse((
                is_pointed_at(chat),
                chat.is_newly_urgent,
                chat.is_waiting(),
                self.last_seen(chat),
                chat.id,
            ))
        });
        chats
    }

    /// A receipt shows a mistake that no rule can detect, so a change of customer on a busy day gets one.
    pub(super) fn needs_receipt(&self, chat: ConversationId) -> bool {
        let is_busy = self
            .chats
            .iter()
            .any(|other| other.id != chat && self.now.since(other.notified_at) < STILL_WAITING);
        let is_topic = self.is_dedicated || self.topics().any(|topic| topic == Some(chat));
        !is_topic || (is_busy && self.last_replied_chat() != Some(chat))
    }

    pub(super) fn has_other_emergency(&self, chat: &NotifiedChat) -> bool {
        self.chats.iter().any(|other| other.id != chat.id && other.is_newly_urgent)
    }

    /// Whether the sender has since been notified, reminded, or called, or has replied to someone.
    pub(super) fn has_news_since(&self, at: Timestamp) -> bool {
        self.news_since(at).next().is_some()
    }

    pub(super) fn has_only_reminders_since(&self, at: Timestamp) -> bool {
        self.news_since(at).all(|activity| activity.kind == Reminder)
    }

    pub(super) fn news_since(&self, at: Timestamp) -> impl Iterator<Item = &Activity> {
        let began_at = |activity: &Activity| if activity.kind == Call { activity.at } else { activity.until };
        self.history.iter().filter(move |activity| activity.kind != Receipt && began_at(activity) > at)
    }

    pub(super) fn chat(&self, id: ConversationId) -> Option<&NotifiedChat> {
        self.chats.iter().find(|chat| chat.id == id)
    }

    pub(super) fn continued_chat(&self) -> Option<&NotifiedChat> {
        let Talking { chat, at } = *self.state else { return None };
        self.chat(chat).filter(|_| self.continues(at))
    }

    fn last_replied_chat(&self) -> Option<ConversationId> {
        self.latest(|activity| activity.kind == Reply)?.chat
    }

    pub(super) fn last_seen(&self, chat: &NotifiedChat) -> Option<Timestamp> {
        self.latest(|activity| activity.kind != Receipt && activity.chat == Some(chat.id))
            .map(|latest| latest.until)
    }

    pub(super) fn latest(&self, is_wanted: impl Fn(&Activity) -> bool) -> Option<&Activity> {
        self.history
            .iter()
            .filter(|activity| is_wanted(activity))
            .max_by_key(|activity| (activity.until, activity.is_urgent, activity.chat))
    }
}
