//! `1` claims a chat, and `0` dismisses one or marks it not urgent. Neither says which chat it means.

use super::options::{Options, rank};
use super::situation::Situation;
use crate::staff_texts::{Decision, Doubt, NotifiedChat, WaitKind};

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
        && situation.latest_news.is_some_and(|news| news.is_about(likeliest));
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

/// The waiting chats in the last notification, which may be a summary.
pub(super) fn chats_to_dismiss<'a>(situation: &Situation<'a>) -> Vec<&'a NotifiedChat> {
    let thread = situation.thread;
    let news = || thread.history.iter().filter(|activity| activity.is_news());
    let sent_at = news().map(|news| news.at).max();

    let waiting = thread.chats.iter().filter(|chat| chat.wait != WaitKind::None);
    waiting.filter(|chat| news().any(|news| news.is_about(chat) && Some(news.at) == sent_at)).collect()
}

pub(super) fn dismiss(situation: &Situation<'_>, chats: Vec<&NotifiedChat>) -> Decision<'static> {
    if chats.is_empty() {
        return Decision::discard();
    }

    // An emergency must first be marked not urgent.
    match chats.iter().find(|chat| chat.is_emergency()) {
        Some(emergency) => situation.ask_urgency(emergency),
        None => situation.ask_to_dismiss(&Options::new(situation, chats)),
    }
}
