//! A text that arrives while a question is open answers it, joins it, or neither.

use super::{CROSSING, PROMPTS_MAX, ReplyRouter, decide, ids};
use crate::ids::ConversationId;
use crate::staff_texts::ThreadState::{Asking, Idle};
use crate::staff_texts::parse_choice::{is_same_text, parse_lone_digit, parse_yes_no, split_leading_digit};
use crate::staff_texts::phone_auto_replies::is_likely_unintended;
use crate::staff_texts::{
    ActivityKind, Decision, NameOffer, Note, NotifiedChat, Question, Reason, ReplyAction, name_matching,
};

impl ReplyRouter<'_> {
    /// `None` if the text isn't an answer.
    pub(super) fn answer(&self, question: &Question, text: &str) -> Option<Decision<'static>> {
        let repeat = |question: Question, note| Decision {
            state: Asking(Question { repeated_at: Some(self.processed_at), ..question }),
            ..self.keep(ReplyAction::Ask { text: None, note })
        };
        // After a new message, "Yes" may be a response to that instead.
        let is_last_word = self.has_only_reminders_since(question.written_at);
        let yes_no = parse_yes_no(text).filter(|_| is_last_word).map(usize::from);
        let shown_at = question.repeated_at.unwrap_or(question.written_at);
        if yes_no.is_some() && self.has_news_since(shown_at) {
            return Some(repeat(question.clone(), Some(Note::Crossed)));
        }
        let declined = question.name_offer.as_ref().filter(|_| is_same_text(text, NameOffer::AS_TYPED));
        let number = self.leading_number(question, text).or(yes_no).or(declined.map(|offer| offer.as_typed));
        let chosen = match (number, &self.named(text)[..]) {
            (Some(0), _) if question.is_dismissal => return Some(decide(ReplyAction::Ignore, Idle)),
            (Some(0), _) => return Some(decide(ReplyAction::Decline(Reason::Discarded), Idle)),
            (Some(number), _) => question.option(number).filter(|id| self.chat(*id).is_some()),
            (None, [one]) if question.options.contains(&Some(one.id)) => Some(one.id),
            (None, [one])
                if !one.is_closed
                    && !one.is_unannounced
                    && one.notified_at <= question.written_at
                    && self.guesses(text).is_empty() =>
            {
                Some(one.id)
            }
            (None, []) if !self.held.is_empty() && self.may_be_name(text) => match &self.guesses(text)[..] {
                [] => None,
                guesses => {
                    return Some(repeat(question.clone().offering(&ids(guesses)), Some(Note::UncertainName)));
                }
            },
            (None, []) => return None,
            (None, matches) => {
                let matches = &[matches, &self.guesses(text)].concat();
                return Some(repeat(question.clone().offering(&ids(matches)), Some(Note::UncertainName)));
            }
        };
        let has_alert = self.history.iter().any(|activity| activity.is_urgent && activity.until > shown_at);
        let note = match chosen {
            _ if number == Some(1) && has_alert => {
                let is_unclaimed = self.chats.iter().any(|chat| chat.is_unclaimed_emergency);
                if is_unclaimed { Note::UrgentAlert } else { Note::Crossed }
            }
            None => Note::NoMatch(text.to_owned()),
            Some(_) if !self.has_arrived(question, question.is_revised || yes_no.is_some()) => Note::Crossed,
            Some(_) if parse_lone_digit(text).is_some() && !self.has_only_reminders_since(shown_at) => {
                Note::Crossed
            }
            Some(_) if question.is_dismissal && number.is_none() => Note::Crossed,
            Some(chat) if question.is_dismissal => return Some(decide(ReplyAction::Dismiss(chat), Idle)),
            Some(chat) => return Some(self.choose(question, chat, number)),
        };
        Some(repeat(question.clone(), Some(note)))
    }

    fn choose(&self, question: &Question, chat: ConversationId, number: Option<usize>) -> Decision<'static> {
        let mut decision = self.select(chat);
        let accepts_name = question
            .name_offer
            .as_ref()
            .is_some_and(|offer| offer.chat == chat && number.is_some_and(|number| number != offer.as_typed));
        if accepts_name && decision.action == ReplyAction::Select(chat) {
            decision.action = ReplyAction::SelectAndName(chat);
        }
        decision
    }

    /// A name that matches no chat must not join the held texts, or the customer would get it.
    fn may_be_name(&self, text: &str) -> bool {
        let introductions = self.chats.iter().filter_map(|chat| chat.introduction.as_ref());
        let is_known = text.split_whitespace().count() <= 2
            && introductions.chain(self.other_customers).any(|known| name_matching::is_part_of(text, known));
        // "It's for Dana"
        let has_name =
            |chat: &NotifiedChat| chat.name.iter().any(|name| name_matching::mentions(text, name, None));
        let is_phrase = text.split_whitespace().count() <= 3 && self.chats.iter().any(has_name);
        let is_last_digits = text.len() == 4 && text.bytes().all(|byte| byte.is_ascii_digit());
        (is_known || is_phrase || is_last_digits || name_matching::may_be_name(text))
            && parse_yes_no(text).is_none()
    }

    /// `None` unless a question is open and the text seems to be for the same person as the held ones.
    pub(super) fn join<'t>(&self, text: &'t str) -> Option<Decision<'t>> {
        let question =
            self.question().filter(|question| question.prompts < PROMPTS_MAX && !self.chats.is_empty())?;
        // A notification that crossed the held text was read after it.
        let read_at = question.written_at.minus(CROSSING);
        let is_new_subject = !self.has_only_reminders_since(read_at)
            || self.starts_with_name(text)
            || (self.held.iter().all(|held| is_likely_unintended(held)) && !is_likely_unintended(text));
        if is_new_subject {
            return None;
        }
        let mut joined = Question {
            postponed: question.postponed,
            name_offer: question.name_offer.clone(),
            ..self.restarted(question.options.clone())
        };
        // The text may answer a reminder instead, so it gets its own answer.
        let reminded: Vec<_> =
            self.news_since(read_at).filter_map(|activity| self.chat(activity.chat?)).collect();
        if !reminded.is_empty() {
            let mut offered: Vec<_> =
                question.options.iter().flatten().copied().chain(ids(&reminded)).collect();
            offered.sort_unstable();
            offered.dedup();
            joined = Question {
                postponed: self.held.len(),
                name_offer: None,
                prompts: question.prompts + 1,
                ..joined.offering(&offered)
            };
        }
        let state = Asking(joined);
        Some(Decision { state, ..self.keep(ReplyAction::Ask { text: Some(text), note: None }) })
    }

    /// Auto-responders repeat themselves, and asking again would start a loop.
    pub(super) fn is_repeat(&self, text: &str) -> bool {
        self.question().is_some_and(|question| {
            let is_unprompted = is_likely_unintended(text) || !self.has_news_since(question.written_at);
            self.is_held(text)
                && is_unprompted
                && self.answer(question, text).is_none_or(|_| is_likely_unintended(text))
        })
    }

    pub(super) fn is_held(&self, text: &str) -> bool {
        self.held.iter().any(|held| is_same_text(held, text))
    }

    /// People copy the option as it's shown ("1 yes", "2 Ben"), or repeat their text after it.
    fn leading_number(&self, question: &Question, text: &str) -> Option<usize> {
        let (number, rest) = split_leading_digit(text)?;
        let is_name = self.named(rest).iter().any(|chat| question.option(number) == Some(chat.id));
        let is_label = is_name
            || is_same_text(rest, NameOffer::AS_TYPED)
            || parse_yes_no(rest).map(usize::from) == Some(number);
        (rest.is_empty() || is_label || self.is_held(rest)).then_some(number)
    }

    fn has_arrived(&self, question: &Question, needs_reading: bool) -> bool {
        let sent = question.asked_at..=if needs_reading { self.now.minus(CROSSING) } else { self.now };
        self.history
            .iter()
            .any(|activity| activity.kind == ActivityKind::Receipt && sent.contains(&activity.at))
    }
}
