//! For an emergency, `0` asks "Not urgent? 2 yes, 1 claim it". Only `2` confirms, because a half-asleep `0`, `1`, or
//! "OK" mustn't silence it.

use super::{AskingUrgency, RECENT, ReplyRouter, decide};
use crate::staff_texts::parse_choice::{is_same_text, parse_yes_no, split_leading_digit};
use crate::staff_texts::{ActivityKind, Decision, NotifiedChat, Reason, ReplyAction, WaitKind};

/// People copy our own words, which aren't for the customer. Each is listed with the command that it stands for.
const LABELS: [(&str, usize); 4] = [("not urgent", 0), ("claim", 1), ("claim it", 1), ("to claim", 1)];

fn split_number(text: &str) -> (Option<usize>, &str) {
    split_leading_digit(text).map_or((None, text), |(number, words)| (Some(number), words))
}

fn parse_label(words: &str) -> Option<usize> {
    LABELS.iter().find(|(label, _)| is_same_text(label, words)).map(|(_, command)| *command)
}

impl ReplyRouter<'_> {
    /// A command with words, in response to an urgent text: "0 spam", "Not urgent", or "1 claim".
    pub(super) fn worded_command(&self, text: &str) -> Option<usize> {
        let latest = self.latest(|activity| activity.kind != ActivityKind::Receipt)?;
        self.chat(latest.chat?).filter(|chat| chat.wait == WaitKind::Emergency)?;
        let (number, words) = split_number(text);
        number.filter(|number| *number == 0).or_else(|| parse_label(words))
    }

    pub(super) fn ask_urgency(&self, chat: &NotifiedChat) -> Decision<'static> {
        // The question quotes the customer.
        if chat.is_unannounced {
            return self.dead_end(Reason::NoChat);
        }
        decide(ReplyAction::AskUrgency(chat.id), AskingUrgency { chat: chat.id, at: self.processed_at })
    }

    /// `None` unless that question was asked last, and the text may answer it.
    pub(super) fn answer_urgency<'t>(&self, text: &'t str) -> Option<Decision<'t>> {
        let AskingUrgency { chat: id, at: asked_at } = *self.state else { return None };
        let (number, words) = split_number(text);
        let yes_no = parse_yes_no(words);
        let is_recent = self.now.since(asked_at) < RECENT;
        let is_only_topic = self.news_since(asked_at).all(|news| news.chat == Some(id));
        // After a new message, "Yes" may be a response to that instead.
        let is_last_word = self.has_only_reminders_since(asked_at) && (is_recent || is_only_topic);
        if number == Some(0) || !(is_last_word || (is_recent && number == Some(2))) {
            return None;
        }
        let ask_who = || self.ask(&self.likeliest(text), Some(text), None);
        if !words.is_empty() && yes_no.is_none() && parse_label(words).is_none() {
            // "2 it's spam", or "2 hours away"
            return (number == Some(2)).then(ask_who);
        }
        let Some(chat) = self.chat(id) else { return (number == Some(2)).then(ask_who) };
        let has_arrived = self
            .history
            .iter()
            .any(|activity| activity.kind == ActivityKind::Receipt && activity.at >= asked_at);
        let is_current = is_recent && is_last_word && has_arrived && yes_no != Some(false);
        let is_already_ordinary = !matches!(chat.wait, WaitKind::None | WaitKind::Emergency);
        match number {
            Some(1) if is_only_topic => Some(self.select(id)),
            Some(1) => self.claim(),
            // The state stays, so that a second `2` doesn't go to the customer.
            Some(2) if is_current || (is_recent && is_already_ordinary) => {
                Some(self.keep(ReplyAction::MarkNotUrgent(id)))
            }
            _ if chat.wait == WaitKind::Emergency => Some(self.ask_urgency(chat)),
            _ => Some(ask_who()),
        }
    }
}
