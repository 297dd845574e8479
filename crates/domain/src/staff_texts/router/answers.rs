//! Sends the held texts to the customer that an answer names, or asks again.

use super::input::Answer;
use super::options::first_ids;
use super::situation::Situation;
use crate::staff_texts::{
    Decision, Doubt, NotifiedChat, Question, Reason, ReplyAction, ThreadState, TypedName,
};

pub(super) fn respond(situation: &Situation<'_>, answer: Answer<'_>) -> Decision<'static> {
    let thread = situation.thread;
    let Some(question) = situation.question else {
        return if thread.held.is_empty() { situation.stray() } else { situation.without_question() };
    };

    match (answer, thread.chats) {
        (Answer::No, _) => Decision::new(ReplyAction::Decline(Reason::Discarded), ThreadState::Idle),
        (Answer::Yes | Answer::Name { .. }, [chat]) if thread.is_dedicated => situation.select(chat.id),
        (Answer::Yes | Answer::Digit, _) => situation.repeat_question(Doubt::NamelessAnswer),
        (Answer::TwoNames, _) => situation.repeat_question(Doubt::UncertainAnswer),
        (Answer::UnknownName(name), _) => situation.repeat_question(Doubt::NoMatch(TypedName::new(name))),
        (Answer::Name { name, is_for_all }, _) => by_name(situation, question, name, is_for_all),
    }
}

fn by_name(
    situation: &Situation<'_>,
    question: &Question,
    name: &str,
    is_for_all: bool,
) -> Decision<'static> {
    let thread = situation.thread;
    let matches = thread.named(name);
    let guesses = thread.guesses(name);

    // A customer who wasn't offered must have been known when the held text was written. If Cyd's notification came
    // later, "Cyd?" may be a new message to her.
    let is_certain = |chat: &NotifiedChat| {
        let was_known = !chat.is_unannounced && chat.notified_at <= question.written_at;
        let is_known = question.offers(chat.id) || (was_known && !chat.is_closed);
        is_known && !thread.is_reserved(name) && guesses.is_empty()
    };
    let chat = match matches[..] {
        [chat] if is_certain(chat) => chat.id,
        _ => {
            let options = first_ids(matches.into_iter().chain(guesses));
            return situation
                .revise_question(Question { options, ..question.clone() }, Doubt::UncertainAnswer);
        }
    };

    // They may be for different customers.
    if thread.held.len() > 1 && !is_for_all {
        let mut options = question.options.clone();
        options.retain(|option| *option != chat);
        options.insert(0, chat);
        return situation.revise_question(Question { options, ..question.clone() }, Doubt::SeveralHeld);
    }

    situation.select(chat)
}
