//! Acts on the answer to a question, or repeats the question if the answer may mean something else.

use super::input::Answer;
use super::options::{Options, first_ids};
use super::situation::Situation;
use super::{CROSSING, RECENT};
use crate::staff_texts::parse_choice::{CLAIM, Shorthand};
use crate::staff_texts::{
    Decision, Doubt, NotifiedChat, Question, QuestionKind, ReplyAction, SmsThread, ThreadState, TypedName,
};

pub(super) fn respond<'t>(
    situation: &Situation<'_>,
    question: &Question,
    answer: Answer<'t>,
) -> Decision<'t> {
    match answer {
        Answer::Number(number, typed) => by_number(situation, question, number, &typed),
        Answer::Name(name) => by_name(situation, question, name),
        Answer::UnknownName(name) => {
            situation.keep(ReplyAction::Ask { text: None, doubt: Doubt::NoMatch(TypedName::new(name)) })
        }
        Answer::Claim(offer) => situation.only_claim(question, offer),
        Answer::Urgency(typed) => about_urgency(situation, question, &typed),
    }
}

fn by_number(
    situation: &Situation<'_>,
    question: &Question,
    number: usize,
    typed: &Shorthand<'_>,
) -> Decision<'static> {
    let thread = situation.thread;
    let is_yes_or_no = typed.yes_no.is_some();
    let repeat = |doubt| situation.repeat(question.clone(), doubt);

    // Example: "OK", after a reminder about someone else.
    if is_yes_or_no && thread.has_news_since(question.shown_at()) {
        return repeat(Doubt::CrossedAnswer);
    }

    if number == 0 {
        return match question.kind {
            QuestionKind::Dismissal => Decision::new(ReplyAction::Ignore, ThreadState::Idle),
            _ => Decision::discard(),
        };
    }

    // An alert says "Text 1 to claim". Taking this as a claim could stop the alerts of an emergency that no one read.
    let is_unclaimed = thread.chats.iter().any(|chat| chat.is_unclaimed_emergency);
    let can_only_be_claim = is_unclaimed && typed.digit.is_some() && question.option(CLAIM).is_none();
    if number == CLAIM && (follows_alert(thread, question) || can_only_be_claim) {
        return repeat(if is_unclaimed { Doubt::AnswerMayBeClaim } else { Doubt::CrossedAnswer });
    }

    let Some(chat) = question.option(number).and_then(|id| thread.chat(id)) else {
        return repeat(Doubt::NoMatch(TypedName::new(typed.text)));
    };

    // Example: `2`, after Dana asked "How many?"
    let may_be_message = typed.lone_digit.is_some() && !thread.has_only_reminders_since(question.shown_at());
    let needs_reading = question.is_revised || is_yes_or_no;
    if may_be_message || !has_arrived(thread, question, needs_reading) {
        return repeat(Doubt::CrossedAnswer);
    }

    match question.kind {
        QuestionKind::Dismissal => Decision::new(ReplyAction::Dismiss(chat.id), ThreadState::Idle),
        _ => situation.select(chat.id, question.saves_name(number)),
    }
}

/// A `0` skips an alert that crossed it, so that alert is newer than its question too.
fn follows_alert(thread: &SmsThread<'_>, question: &Question) -> bool {
    let may_have_skipped = question.kind == QuestionKind::Dismissal && question.repeated_at.is_none();
    let since = if may_have_skipped { question.written_at.minus(CROSSING) } else { question.shown_at() };
    thread.has_urgent_alert_since(since)
}

fn by_name(situation: &Situation<'_>, question: &Question, name: &str) -> Decision<'static> {
    let thread = situation.thread;
    let matches = thread.named(name);
    let guesses = thread.guesses(name);
    if matches.is_empty() && guesses.is_empty() {
        return situation.repeat(question.clone(), Doubt::NoMatch(TypedName::new(name)));
    }

    // A customer who wasn't a choice must have been known when the held text was written. If Cyd's notification came
    // later, "Cyd?" may be a new message to her.
    let is_certain = |chat: &NotifiedChat| {
        let was_known = !chat.is_unannounced && chat.notified_at <= question.written_at;
        question.offers(chat.id) || (was_known && !chat.is_closed && guesses.is_empty())
    };
    let chat = match matches[..] {
        [chat] if is_certain(chat) => chat,
        _ => {
            let candidates = first_ids(matches.into_iter().chain(guesses));
            return situation.repeat(question.clone().offering(&candidates), Doubt::UncertainAnswer);
        }
    };

    let needs_number = question.kind == QuestionKind::Dismissal;
    let needs_reading = question.is_revised;
    let crossed_question = !has_arrived(thread, question, needs_reading);
    if needs_number || crossed_question {
        return situation.repeat(question.clone(), Doubt::CrossedAnswer);
    }

    let saves_name = false;
    situation.select(chat.id, saves_name)
}

/// Only the digit for yes confirms, because a half-asleep `0`, `1`, or "OK" mustn't silence an emergency.
fn about_urgency<'t>(situation: &Situation<'_>, question: &Question, typed: &Shorthand<'t>) -> Decision<'t> {
    let thread = situation.thread;
    let ask_who = || {
        situation.ask_who(Doubt::MayBeAnswer, Some(typed.text), &Options::likeliest(situation, typed.text))
    };
    let Some(chat) = question.claim_offer.and_then(|offer| thread.chat(offer.chat)) else { return ask_who() };

    let is_timely_yes =
        typed.digit == Some(question.yes_number()) && thread.now.since(question.asked_at) < RECENT;
    let needs_reading = false;
    let is_unmistakable = has_arrived(thread, question, needs_reading)
        && thread.has_only_reminders_since(question.asked_at)
        && typed.words_yes_no != Some(false);
    if is_timely_yes && is_unmistakable {
        return Decision::new(ReplyAction::MarkNotUrgent(chat.id), ThreadState::Idle);
    }

    if chat.is_emergency() { situation.ask_urgency(chat, 0) } else { ask_who() }
}

/// Whether we had sent the question when the answer came, with time to read it if it `needs_reading`.
fn has_arrived(thread: &SmsThread<'_>, question: &Question, needs_reading: bool) -> bool {
    let deadline = if needs_reading { thread.now.minus(CROSSING) } else { thread.now };
    thread.has_receipt_between(question.asked_at, deadline)
}
