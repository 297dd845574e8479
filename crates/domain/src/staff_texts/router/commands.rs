//! Finds the chat that a command is about. If there's any doubt, the sender is asked to add a name.

use super::options::{first_ids, rank};
use super::situation::Situation;
use super::{CROSSING, RECENT};
use crate::staff_texts::name_matching::find;
use crate::staff_texts::sms_thread::prefer;
use crate::staff_texts::{Activity, Command, Decision, Doubt, NotifiedChat, Reason, ReplyAction, WaitKind};

pub(super) fn without_name(situation: &Situation<'_>, command: Command) -> Decision<'static> {
    // A per-chat number says which chat it is.
    if situation.thread.is_dedicated {
        return with_name(situation, command, situation.thread.chats.iter().collect());
    }

    match command {
        Command::Claim => claim(situation),
        Command::NoReplyNeeded | Command::Done => mark_no_reply_needed(situation),
        Command::NotUrgent => ask_for_name(situation, command, emergencies(situation)),
        Command::Pass => pass(situation),
        // A blocked customer can't reach anyone, so the sender must say who.
        Command::Block => {
            let chats = last_notified(situation).into_iter().filter(|chat| chat.may_be_spam());
            ask_for_name(situation, command, chats.collect())
        }
    }
}

/// `chats` are the customers who have the name.
pub(super) fn with_name(
    situation: &Situation<'_>,
    command: Command,
    mut chats: Vec<&NotifiedChat>,
) -> Decision<'static> {
    chats.retain(|chat| !chat.is_unannounced);
    let is_open = |chat: &NotifiedChat| !chat.is_closed;

    let chats = match command {
        Command::Claim => prefer(chats, is_open),
        Command::NotUrgent | Command::Pass => prefer(chats, |chat| chat.is_urgent),
        // These silence a chat. "Ken done" for this morning's Ken, or a second "Ken spam", mustn't move on to the other
        // Ken, so it takes a question even if only one is left.
        Command::Block | Command::NoReplyNeeded | Command::Done if chats.len() > 1 => {
            return ask_for_name(situation, command, prefer(chats, is_open));
        }
        Command::Block | Command::NoReplyNeeded | Command::Done => chats,
    };

    match chats[..] {
        // A half-asleep `0` mustn't silence an emergency, so that takes words.
        [chat] if command == Command::NoReplyNeeded && chat.is_emergency() => {
            ask_for_name(situation, command, chats)
        }
        // Example: `Dana done`, two seconds after "The ceiling just came down".
        [chat] if command == Command::Done && chat.is_emergency() && situation.has_just_written(chat) => {
            situation.decline_command(Reason::NeedsReply)
        }
        [chat] => situation.run(command, chat),
        _ => ask_for_name(situation, command, chats),
    }
}

pub(super) fn ask_for_name(
    situation: &Situation<'_>,
    command: Command,
    mut chats: Vec<&NotifiedChat>,
) -> Decision<'static> {
    // The response may quote the customer.
    chats.retain(|chat| !chat.is_unannounced);
    if chats.is_empty() {
        return situation.decline_command(Reason::NoChat);
    }

    // An emergency must first be marked not urgent.
    if command == Command::NoReplyNeeded && chats.iter().any(|chat| chat.is_emergency()) {
        return ask_for_name(situation, Command::NotUrgent, prefer(chats, NotifiedChat::is_emergency));
    }

    situation.leave_unchanged(ReplyAction::AskForName(command, first_ids(chats)))
}

/// Holds a text that may be a message instead. `chats` are the customers that it names.
pub(super) fn ask_if_meant<'a, 't>(
    situation: &Situation<'a>,
    command: Command,
    mut chats: Vec<&'a NotifiedChat>,
    text: &'t str,
) -> Decision<'t> {
    if command == Command::Claim {
        chats.extend(claimable(situation));
    }
    situation.ask_about_command(command, &chats, text)
}

fn claim(situation: &Situation<'_>) -> Decision<'static> {
    if let Some(emergency) = alerted_emergency(situation) {
        return situation.run(Command::Claim, emergency);
    }

    // From habit, people answer any question with `1`.
    if situation.question.is_some() {
        let emergencies = emergencies(situation);
        if emergencies.is_empty() {
            return situation.repeat_question(Doubt::NamelessAnswer);
        }
        return ask_for_name(situation, Command::Claim, emergencies);
    }

    let chats = claimable(situation);
    match chats.first() {
        Some(likeliest) if !situation.has_customer_besides(likeliest) => {
            situation.run(Command::Claim, likeliest)
        }
        _ => ask_for_name(situation, Command::Claim, chats),
    }
}

/// The emergency in the last notification that the sender has had time to read, unless another is unclaimed.
fn alerted_emergency<'a>(situation: &Situation<'a>) -> Option<&'a NotifiedChat> {
    let thread = situation.thread;
    let last_read = thread.latest(|activity| activity.is_notification() && thread.age(activity) >= CROSSING);
    let chat = thread.chat_of(last_read.or_else(|| thread.latest(Activity::is_notification))?)?;

    let is_only_one =
        !thread.chats.iter().any(|other| other != chat && other.needs_claim() && !other.is_unannounced);
    (chat.is_emergency() && is_only_one).then_some(chat)
}

/// False if the sender has nothing to claim, so that `1` may answer "How many?"
pub(super) fn has_chat_to_claim(situation: &Situation<'_>) -> bool {
    claimable(situation).first().is_some_and(|chat| {
        let is_talking = chat.replied_at.is_some() && (chat.is_unanswered || situation.thread.is_dedicated);
        let is_already_theirs = is_talking && chat.is_claimed_by_sender && !chat.is_emergency();
        !is_already_theirs
    })
}

/// Likeliest first.
fn claimable<'a>(situation: &Situation<'a>) -> Vec<&'a NotifiedChat> {
    let mut chats = rank(situation, "");
    chats.sort_by_key(|chat| !chat.needs_claim());
    chats
}

/// **No reply needed** stops a chat's reminders, so it always takes a name.
fn mark_no_reply_needed(situation: &Situation<'_>) -> Decision<'static> {
    let last_notified = last_notified(situation);
    let emergencies = emergencies(situation);

    if last_notified.iter().any(|chat| chat.is_emergency())
        || (situation.question.is_none() && !last_notified.is_empty())
    {
        ask_for_name(situation, Command::NoReplyNeeded, last_notified)
    } else if !emergencies.is_empty() {
        ask_for_name(situation, Command::NotUrgent, emergencies)
    } else if situation.question.is_some() {
        situation.repeat_question(Doubt::NamelessAnswer)
    } else {
        situation.stray()
    }
}

/// The waiting chats in the last notification that the sender read, latest first. It may be a summary, or several
/// texts that went out together and arrived in any order.
fn last_notified<'a>(situation: &Situation<'a>) -> Vec<&'a NotifiedChat> {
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

/// The waiting emergencies that the phone has shown, unclaimed ones first.
fn emergencies<'a>(situation: &Situation<'a>) -> Vec<&'a NotifiedChat> {
    let mut chats = urgent_chats(situation);
    chats.retain(|chat| chat.is_emergency());
    chats.sort_by_key(|chat| !chat.needs_claim());
    chats
}

fn pass(situation: &Situation<'_>) -> Decision<'static> {
    let urgent = urgent_chats(situation);

    // A chat stays urgent for hours after its reply, so it counts only while the sender may have it in mind.
    let is_current = |chat: &&NotifiedChat| {
        let needs_the_sender = chat.is_emergency() && !chat.is_claimed_by_teammate;
        needs_the_sender
            || situation.thread.was_seen_within(chat, RECENT)
            || situation.latest_news.is_some_and(|news| news.is_about(chat))
    };
    let current: Vec<_> = urgent.iter().copied().filter(is_current).collect();

    let is_clearly_meant = |chat: &NotifiedChat| {
        // "Pass, we don't do septic" may be about an ordinary chat that has just come in.
        let is_the_subject =
            chat.is_emergency() || situation.latest_news.is_some_and(|news| news.is_about(chat));
        let may_mean_their_own = chat.is_claimed_by_teammate && urgent.len() > 1;
        is_the_subject && !may_mean_their_own
    };
    match current[..] {
        [] if urgent.is_empty() => situation.decline_command(Reason::NoEmergency),
        [chat] if is_clearly_meant(chat) => situation.run(Command::Pass, chat),
        [] | [_] => ask_for_name(situation, Command::Pass, urgent),
        _ => ask_for_name(situation, Command::Pass, current),
    }
}

/// Latest first.
fn urgent_chats<'a>(situation: &Situation<'a>) -> Vec<&'a NotifiedChat> {
    find(situation.thread.chats, |chat| chat.is_urgent && !chat.is_unannounced)
}
