//! `1` claims a chat, and `0` dismisses one or marks it not urgent. Neither says which chat it means.

use super::CROSSING;
use super::options::{Options, rank};
use super::situation::Situation;
use crate::staff_texts::{Decision, Doubt, NotifiedChat, Question, WaitKind};

/// "Not urgent? 2 yes, 1 claim it"
const USUAL_YES: usize = 2;

/// The likeliest chat for a `1`. `None` if the sender has nothing to claim, so that `1` may answer "How many?"
pub(super) fn chat_to_claim<'a>(situation: &Situation<'a>) -> Option<&'a NotifiedChat> {
    let chat = *claimable(situation).first()?;

    let is_talking = chat.replied_at.is_some() && (chat.is_unanswered || situation.thread.is_dedicated);
    let is_already_theirs = is_talking && chat.is_claimed_by_sender && !chat.is_emergency();
    (!is_already_theirs).then_some(chat)
}

pub(super) fn claim(situation: &Situation<'_>, likeliest: &NotifiedChat) -> Decision<'static> {
    let follows_only_emergency = likeliest.is_emergency()
        && !situation.thread.has_emergency_besides(likeliest)
        && situation.read_news.is_some_and(|news| news.is_about(likeliest));
    if follows_only_emergency || !situation.has_customer_besides(likeliest) {
        return situation.claim(likeliest.id);
    }

    situation.ask_who(Doubt::SeveralToClaim, None, &Options::new(situation, claimable(situation)))
}

fn claimable<'a>(situation: &Situation<'a>) -> Vec<&'a NotifiedChat> {
    let mut chats = rank(situation, "");
    chats.sort_by_key(|chat| !chat.needs_claim());
    chats
}

/// The waiting chats in the last notification that the sender read, latest first. It may be a summary, or several
/// texts that went out together and arrived in any order.
pub(super) fn chats_to_dismiss<'a>(situation: &Situation<'a>) -> Vec<&'a NotifiedChat> {
    let thread = situation.thread;
    let Some(last) = situation.read_news else { return Vec::new() };

    let together = last.until.minus(CROSSING)..=last.until;
    let news =
        || thread.history.iter().filter(|activity| activity.is_news() && together.contains(&activity.until));

    let waiting = thread.chats.iter().filter(|chat| chat.wait != WaitKind::None);
    let mut chats: Vec<_> = waiting.filter(|chat| news().any(|news| news.is_about(chat))).collect();
    chats.sort_by_key(|chat| !last.is_about(chat));
    chats
}

/// An emergency whose alert the sender read after this question. Each alert says "0 if not urgent".
pub(super) fn emergency_after<'a>(
    situation: &Situation<'a>,
    question: &Question,
) -> Option<&'a NotifiedChat> {
    let thread = situation.thread;
    let alert = thread.latest(|activity| activity.is_urgent && thread.age(activity) >= CROSSING)?;

    thread.chat_of(alert).filter(|chat| chat.is_emergency() && alert.until > question.shown_at())
}

pub(super) fn dismiss(situation: &Situation<'_>, chats: Vec<&NotifiedChat>) -> Decision<'static> {
    if chats.is_empty() {
        return Decision::discard();
    }

    // An emergency must first be marked not urgent.
    let Some(emergency) = chats.iter().find(|chat| chat.is_emergency()) else {
        return situation.ask_to_dismiss(&Options::new(situation, chats));
    };

    // The sender must read the question if we had to guess the chat, or if they may be repeating `0` and `2` for the
    // last one. So it avoids the numbers that come from habit.
    let may_repeat_answer =
        situation.recently_closed_question().is_some_and(|closed| closed.was_about_urgency);
    let used = if chats.len() > 1 {
        situation.recent_numbers().max(USUAL_YES)
    } else if may_repeat_answer {
        situation.open_numbers().max(USUAL_YES)
    } else {
        situation.open_numbers()
    };
    situation.ask_urgency(emergency, used)
}
