//! Says what kind of text this is. The same words can be an answer, a command, or a message, so it needs the situation.

mod address;
mod answer;

pub(super) use self::address::Address;
pub(super) use self::answer::Answer;
use super::commands::{chat_to_claim, chats_to_dismiss, emergency_after};
use super::situation::Situation;
use super::{CROSSING, RECENT};
use crate::staff_texts::name_matching::is_greeting;
use crate::staff_texts::parse_choice::{CLAIM, DISMISS, Shorthand};
use crate::staff_texts::phone_auto_replies::is_likely_unintended;
use crate::staff_texts::{ActivityKind, NotifiedChat, Question, ThreadState, WaitKind};

pub(super) enum Input<'a, 't> {
    /// A held text, sent again.
    Repeat,
    Answer(&'a Question, Answer<'t>),
    /// An answer to a question that has expired.
    LateAnswer,
    /// A digit, while texts are held for a question that an upgrade or a restore has lost.
    AnswerToLostQuestion,
    /// A digit from a question that's over, or "2 it's spam", which looks like "2 hours away".
    AnswerOrMessage,
    /// `1`, with the likeliest chat.
    Claim(&'a NotifiedChat),
    /// `Dana:` with no message, or `Dana: 1` for her emergency.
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
            return if has_files { Self::Addressed(address) } else { Self::addressed(situation, address) };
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
        let can_claim = !chat.is_closed && !chat.is_unannounced;
        let Some(body) = address.body.map(Shorthand::parse) else {
            return if can_claim { Self::ClaimByName(chat) } else { Self::Addressed(address) };
        };

        let can_dismiss = chat.is_emergency() || (chat.wait != WaitKind::None && !chat.is_unannounced);
        let worded = if chat.is_emergency() { body.worded_command() } else { None };
        match body.lone_digit.or(worded) {
            Some(DISMISS) if can_dismiss => Self::Dismiss(vec![chat]),
            Some(CLAIM) if can_claim && chat.needs_claim() => Self::ClaimByName(chat),
            _ => Self::Addressed(address),
        }
    }

    fn answer_or_command(situation: &Situation<'a>, typed: &Shorthand<'t>) -> Option<Self> {
        if let Some(claim) = Self::offered_claim(situation, typed) {
            return Some(claim);
        }
        if let Some(question) = situation.question {
            return Self::during_question(situation, question, typed);
        }

        Self::answer_after_claim(situation, typed)
            .or_else(|| Self::answer_about_urgency(situation, typed))
            .or_else(|| Self::command_or_late_answer(situation, typed))
            .or_else(|| may_repeat_answer(situation, typed).then_some(Self::AnswerOrMessage))
    }

    /// `None` unless the question offers to claim an emergency, and the text asks to claim one.
    fn offered_claim(situation: &Situation<'a>, typed: &Shorthand<'t>) -> Option<Self> {
        let thread = situation.thread;
        let question = situation.last_question?;
        let offer = question.claim_offer.filter(|offer| thread.chat(offer.chat).is_some())?;

        // Once the sender has claimed, the offer lasts only until a customer writes.
        if question.is_reported() && !thread.has_only_reminders_since(question.shown_at()) {
            return None;
        }

        if typed.has_own_words() {
            return None;
        }
        let number = typed.digit.or(typed.label)?;
        if number != CLAIM && number != offer.number {
            return None;
        }

        // Every alert asks for a `1`, so it may be for a newer one.
        let last_alerted =
            thread.latest(|activity| activity.is_urgent).and_then(|alert| thread.chat_of(alert));
        let follows_other_alert =
            last_alerted.is_some_and(|chat| chat.id != offer.chat && chat.needs_claim());
        let follows_other_news = !thread.has_only_news_of(offer.chat, question.asked_at.minus(CROSSING));
        if number == CLAIM && (follows_other_alert || follows_other_news) {
            return chat_to_claim(situation).map(Self::Claim);
        }

        // If we offered another number, a first `1` may be a late answer to the question before.
        let is_meant = number == offer.number
            || typed.label == Some(CLAIM)
            || question.repeated_at.is_some()
            || thread.has_urgent_alert_since(question.asked_at);
        is_meant.then_some(Self::Answer(question, Answer::Claim(offer)))
    }

    /// A digit answers the open question, except for a `0` after a newer urgent alert.
    fn during_question(
        situation: &Situation<'a>,
        question: &'a Question,
        typed: &Shorthand<'t>,
    ) -> Option<Self> {
        let is_zero = typed.lone_digit.or_else(|| typed.worded_command()) == Some(DISMISS);
        if is_zero && let Some(emergency) = emergency_after(situation, question) {
            return Some(Self::Dismiss(vec![emergency]));
        }

        Self::command(situation, worded_command(situation, typed)).or_else(|| {
            Answer::parse(situation.thread, question, typed).map(|answer| Self::Answer(question, answer))
        })
    }

    /// After "Text 2 to send it", only the question's own digits answer it. "OK" mustn't send what declined our call.
    fn answer_after_claim(situation: &Situation<'a>, typed: &Shorthand<'t>) -> Option<Self> {
        let question = situation.last_question.filter(|question| question.is_reported())?;

        // Once the customer has written, `2` may be for them.
        let is_offered = question.option(typed.digit?).is_some();
        if !is_offered || !situation.thread.has_only_reminders_since(question.shown_at()) {
            return None;
        }

        Answer::parse(situation.thread, question, typed).map(|answer| Self::Answer(question, answer))
    }

    /// `None` unless "Not urgent?" was asked last, and the text may answer it. That question holds no text, so it
    /// doesn't expire, but it yields to whatever the phone shows next.
    fn answer_about_urgency(situation: &Situation<'a>, typed: &Shorthand<'t>) -> Option<Self> {
        let thread = situation.thread;
        let question = thread.state.question().filter(|question| question.is_about_urgency())?;
        let offer = question.claim_offer?;

        let is_recent = situation.last_question.is_some();
        let is_only_topic = thread.has_only_news_of(offer.chat, question.asked_at);
        let is_last_word = thread.has_only_reminders_since(question.asked_at) && (is_recent || is_only_topic);
        let has_yes_digit = typed.digit == Some(offer.yes_number);
        let may_answer = is_last_word || (is_recent && has_yes_digit);

        let number = typed.digit.or(typed.label);
        let is_command = number == Some(DISMISS) || (number == Some(CLAIM) && !is_recent);
        if !may_answer || is_command {
            return None;
        }

        if typed.has_own_words() || thread.chat(offer.chat).is_none() {
            return has_yes_digit.then_some(Self::AnswerOrMessage);
        }
        Some(Self::Answer(question, Answer::Urgency(*typed)))
    }

    fn command(situation: &Situation<'a>, digit: Option<usize>) -> Option<Self> {
        match digit? {
            DISMISS => Some(Self::Dismiss(chats_to_dismiss(situation))),
            CLAIM => chat_to_claim(situation).map(Self::Claim),
            _ => None,
        }
    }

    fn command_or_late_answer(situation: &Situation<'a>, typed: &Shorthand<'t>) -> Option<Self> {
        let thread = situation.thread;
        let zero = typed.digit.filter(|digit| *digit == DISMISS && !typed.has_own_words());
        let digit = typed.lone_digit.or(zero).or_else(|| worded_command(situation, typed));
        let command = Self::command(situation, digit);

        let expired_at = match thread.state {
            ThreadState::Asking(question) if question.needs_choice() => question.asked_at.plus(RECENT),
            ThreadState::Asking(_) => return command,
            ThreadState::DeadEnd { at, .. } => *at,
            _ if digit.is_some() && !thread.held.is_empty() => return Some(Self::AnswerToLostQuestion),
            _ => return command,
        };

        // After newer news, "Yes" or `1` is about that. A digit that isn't a command can only be a choice.
        let may_be_answer = digit.is_some() || typed.yes_no.is_some() || !thread.named(typed.text).is_empty();
        let is_choice = digit.is_some() && command.is_none();
        let is_late_answer = is_choice || (may_be_answer && !thread.has_news_since(expired_at));
        if is_late_answer && !thread.chats.is_empty() { Some(Self::LateAnswer) } else { command }
    }
}

/// People add words to a command only in response to an urgent text: "0 spam", "Not urgent", or "1 claim".
fn worded_command(situation: &Situation<'_>, typed: &Shorthand<'_>) -> Option<usize> {
    let news = situation.read_news.into_iter().chain(situation.latest_news);
    let follows_emergency =
        news.filter_map(|news| situation.thread.chat_of(news)).any(NotifiedChat::is_emergency);

    if follows_emergency { typed.worded_command() } else { None }
}

/// Whether it looks like the answer to a recent question. A good answer gets no receipt, so people send it again.
fn may_repeat_answer(situation: &Situation<'_>, typed: &Shorthand<'_>) -> bool {
    let numbers = 1..=situation.recent_numbers();
    if typed.yes_no == Some(true) {
        let follows_own_reply = situation.latest_news.is_some_and(|news| news.kind == ActivityKind::Reply);
        return follows_own_reply && !numbers.is_empty();
    }

    // "2", "1 yes", or "2 Ada".
    let is_choice = !typed.has_own_words() || !situation.thread.named(typed.words).is_empty();
    is_choice && typed.digit.is_some_and(|digit| numbers.contains(&digit))
}

/// Auto-responders repeat themselves, and asking again would start a loop.
fn is_repeat(situation: &Situation<'_>, text: &str, may_be_answer: bool) -> bool {
    let Some(question) = situation.question else { return false };

    let is_unprompted = !may_be_answer && !situation.thread.has_news_since(question.written_at);
    situation.thread.is_held(text) && (is_unprompted || is_likely_unintended(text))
}
