//! A text that addresses no one is forwarded only to the customer who is expecting it.

use std::time::Duration;

use super::{Asking, RECENT, ReplyRouter};
use crate::conversations::vcard::without_summaries;
use crate::staff_texts::name_matching::{find, may_open_with_name_of, opens_with_chat};
use crate::staff_texts::{ActivityKind, Decision, NotifiedChat, ReplyAction};

/// A text this short, such as "Omw", could be for anyone.
const SHORT_TEXT_WORDS: usize = 3;
/// After a longer pause, the sender may have turned to another customer.
const PAUSE: Duration = Duration::from_mins(1);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Confidence {
    Sure,
    /// The text is forwarded with a receipt.
    Likely,
    /// The sender is asked.
    Unsure,
}

impl ReplyRouter<'_> {
    pub(super) fn route_plain<'t>(&self, text: &'t str) -> Decision<'t> {
        let words = without_summaries(text);
        let Some(chat) = self.expected_chat() else { return self.ask_who(text) };
        let confidence = self.confidence(words, chat);
        if confidence == Confidence::Unsure {
            return self.ask_who(text);
        }
        let mut decision = self.forward(chat.id, text);
        if let ReplyAction::Forward { needs_receipt, .. } = &mut decision.action {
            *needs_receipt |= confidence == Confidence::Likely;
        }
        decision
    }

    fn ask_who<'t>(&self, text: &'t str) -> Decision<'t> {
        let words = without_summaries(text);
        let offered = if self.is_for_outsider(words) { Vec::new() } else { self.likeliest(words) };
        let mut decision = self.ask(&offered, Some(text), None);
        // It's a weak hint, so it comes last.
        if let Some(writer) = self.possible_addressee(words)
            && let (ReplyAction::Ask { .. }, Asking(question)) = (&decision.action, &mut decision.state)
        {
            question.add_option(writer.id);
        }
        decision
    }

    /// After "carla here", a text that starts with "Carla" may be for her. A word that several wrote is no hint.
    fn possible_addressee(&self, words: &str) -> Option<&NotifiedChat> {
        let [writer] = find(self.chats, |chat| may_open_with_name_of(words, chat))[..] else { return None };
        Some(writer)
    }

    /// The chat that the text would respond to or continue.
    fn expected_chat(&self) -> Option<&NotifiedChat> {
        let dedicated = self.chats.first().filter(|_| self.is_dedicated);
        dedicated.or(self.continued_chat()).or(self.announced_chat()).filter(|chat| !chat.is_closed)
    }

    fn confidence(&self, words: &str, chat: &NotifiedChat) -> Confidence {
        let is_only_topic = self.topics().all(|topic| topic == Some(chat.id));
        let names_another = !opens_with_chat(words, chat)
            && self.possible_addressee(words).is_some_and(|other| other != chat);
        if self.is_doubtful(words, chat)
            || names_another
            || !(is_only_topic || self.is_current_emergency(chat))
        {
            return Confidence::Unsure;
        }
        let pause = self.continued_chat().and(self.state.changed_at()).map(|at| self.now.since(at));
        let announcement = self.latest(|activity| activity.kind == ActivityKind::Notification);
        let is_prompt = self.announced_chat() == Some(chat)
            && announcement.is_some_and(|announcement| self.now.since(announcement.until) <= RECENT);
        let is_vague = words.split_whitespace().count() <= SHORT_TEXT_WORDS && !opens_with_chat(words, chat);
        if self.is_dedicated || (is_prompt && is_only_topic) || pause.is_some_and(|pause| pause <= PAUSE) {
            Confidence::Sure
        } else if is_prompt || pause.is_some() || !is_vague {
            Confidence::Likely
        } else {
            Confidence::Unsure
        }
    }

    /// Whether this is the only new emergency, was just announced, and is all that the phone has shown lately.
    fn is_current_emergency(&self, chat: &NotifiedChat) -> bool {
        let recent = || self.history.iter().filter(|activity| self.now.since(activity.until) <= RECENT);
        (chat.is_newly_urgent || self.continued_chat().is_some())
            && !self.has_other_emergency(chat)
            && recent().any(|activity| activity.kind == ActivityKind::Notification && activity.is_urgent)
            && recent().all(|activity| activity.chat == Some(chat.id))
    }
}
