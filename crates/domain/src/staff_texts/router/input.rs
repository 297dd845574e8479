//! Says what kind of text this is. The same words can be an answer, a command, or a message, so it needs the situation.

mod address;
mod answer;

pub(super) use self::address::Address;
pub(super) use self::answer::Answer;
use super::RECENT;
use super::commands::{chat_to_claim, chats_to_dismiss};
use super::situation::Situation;
use crate::staff_texts::name_matching::is_greeting;
use crate::staff_texts::parse_choice::{CLAIM, DISMISS, Shorthand, parse_lone_digit};
use crate::staff_texts::phone_auto_replies::is_likely_unintended;
use crate::staff_texts::{NotifiedChat, Question, ThreadState};

pub(super) enum Input<'a, 't> {
    /// A held text, sent again.
    Repeat,
    Answer(&'a Question, Answer<'t>),
    /// An answer to a question that has expired.
    LateAnswer,
    /// A digit, while texts are held for a question that an upgrade or a restore has lost.
    AnswerToLostQuestion,
    /// "2 it's spam" and "2 hours away" look alike.
    AnswerOrMessage,
    /// `1`, with the likeliest chat.
    Claim(&'a NotifiedChat),
    /// `Dana:`, with no message.
    ClaimByName(&'a NotifiedChat),
    /// `0` or `Dana: 0`, with the chats that it may mean.
    Dismiss(Vec<&'a NotifiedChat>),
    Addressed(Address<'a, 't>),
    Plain,
}

impl<'a, 't> Input<'a, 't> {
    pub(super) fn parse(situation: &Situation<'a>, text: &'t str, has_files: bool) -> Self {
        let for_us =
            if has_files { None } else { Self::answer_or_command(situation, &Shorthand::parse(text)) };
        if !has_files && is_repeat(situation, text, for_us.is_some()) {
            return Self::Repeat;
        }

        if let Some(address) = Address::before_colon(situation.thread, text, has_files) {
            return Self::addressed(situation, address);
        }

        // "Hi Cyd" is a message for Cyd, even where "Cyd" would be an answer.
        match for_us {
            Some(input) if !is_greeting(text) => input,
            _ => Address::in_salutation(situation, text).map_or(Self::Plain, Self::Addressed),
        }
    }

    /// An address can also stand alone, or come before a command.
    fn addressed(situation: &Situation<'a>, address: Address<'a, 't>) -> Self {
        if let (Some(question), None) = (situation.question, address.body) {
            let answer = Answer::parse(situation.thread, question, &Shorthand::parse(address.name));
            return Self::Answer(question, answer.unwrap_or(Answer::UnknownName(address.name)));
        }

        let [chat] = address.matches[..] else { return Self::Addressed(address) };
        match address.body {
            None if !chat.is_closed && !chat.is_unannounced => Self::ClaimByName(chat),
            Some(body) if parse_lone_digit(body) == Some(DISMISS) && chat.is_emergency() => {
                Self::Dismiss(vec![chat])
            }
            _ => Self::Addressed(address),
        }
    }

    fn answer_or_command(situation: &Situation<'a>, typed: &Shorthand<'t>) -> Option<Self> {
        if let Some(question) = situation.question {
            return Answer::parse(situation.thread, question, typed)
                .map(|answer| Self::Answer(question, answer));
        }

        Self::answer_about_urgency(situation, typed).or_else(|| Self::command(situation, typed))
    }

    /// `None` unless "Not urgent?" was asked last, and the text may answer it. That question holds no text, so it
    /// doesn't expire, but it yields to whatever the phone shows next.
    fn answer_about_urgency(situation: &Situation<'a>, typed: &Shorthand<'t>) -> Option<Self> {
        let thread = situation.thread;
        let question = thread.state.question().filter(|question| question.is_about_urgency())?;
        let offer = question.claim_offer?;

        let is_recent = thread.now.since(question.asked_at) < RECENT;
        let is_only_topic = thread.has_only_news_of(offer.chat, question.asked_at);
        let is_last_word = thread.has_only_reminders_since(question.asked_at) && (is_recent || is_only_topic);
        let has_yes_digit = typed.digit == Some(question.yes_number());
        let may_answer = is_last_word || (is_recent && has_yes_digit);
        if !may_answer || typed.digit == Some(DISMISS) {
            return None;
        }

        if typed.has_own_words() || thread.chat(offer.chat).is_none() {
            return has_yes_digit.then_some(Self::AnswerOrMessage);
        }
        if typed.digit == Some(CLAIM) && !is_only_topic {
            return chat_to_claim(situation).map(Self::Claim);
        }
        Some(Self::Answer(question, Answer::Urgency(*typed)))
    }

    fn command(situation: &Situation<'a>, typed: &Shorthand<'t>) -> Option<Self> {
        let thread = situation.thread;

        // People add words to a command only in response to an urgent text: "0 spam", "Not urgent", or "1 claim".
        let latest_chat = situation.latest_news.and_then(|news| thread.chat_of(news));
        let worded =
            if latest_chat.is_some_and(NotifiedChat::is_emergency) { typed.worded_command() } else { None };
        let digit = typed.lone_digit.or(worded);
        let command = match digit {
            Some(DISMISS) => Some(Self::Dismiss(chats_to_dismiss(situation))),
            Some(CLAIM) => chat_to_claim(situation).map(Self::Claim),
            _ => None,
        };

        let expired_at = match thread.state {
            ThreadState::Asking(question) if !question.is_about_urgency() => question.asked_at.plus(RECENT),
            ThreadState::DeadEnd { at, .. } => *at,
            _ if digit.is_some() && !thread.held.is_empty() => return Some(Self::AnswerToLostQuestion),
            _ => return command,
        };

        // After newer news, "Yes" or `1` is about that. A digit that isn't a command can only be a choice.
        let may_be_answer = digit.is_some() || typed.yes_no.is_some() || !thread.named(typed.text).is_empty();
        let is_choice = digit.is_some() && command.is_none();
        let is_late_answer = (may_be_answer && !thread.has_news_since(expired_at))
            || (is_choice && thread.now.since(expired_at) < RECENT);
        if is_late_answer && !thread.chats.is_empty() { Some(Self::LateAnswer) } else { command }
    }
}

/// Auto-responders repeat themselves, and asking again would start a loop.
fn is_repeat(situation: &Situation<'_>, text: &str, may_be_answer: bool) -> bool {
    let Some(question) = situation.question else { return false };

    let is_unprompted = !may_be_answer && !situation.thread.has_news_since(question.written_at);
    situation.thread.is_held(text) && (is_unprompted || is_likely_unintended(text))
}
