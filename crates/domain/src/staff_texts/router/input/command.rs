//! Tells a command from a message that only looks like one.

use super::Input;
use crate::phone_auto_replies::reactions::QUOTES;
use crate::staff_texts::command::first_line;
use crate::staff_texts::name_matching::{
    COLONS, after_name, has_only_words, is_ordinary_word, is_stock_reply, name_splits,
};
use crate::staff_texts::router::commands::has_chat_to_claim;
use crate::staff_texts::router::situation::Situation;
use crate::staff_texts::{Activity, Command, NotifiedChat, SmsThread, WaitKind};

pub(super) fn parse<'a>(situation: &Situation<'a>, text: &str) -> Option<Input<'a, 'static>> {
    after_a_name(situation, text)
        .or_else(|| before_a_name(situation, text))
        .or_else(|| alone(situation, text))
}

/// A text that would be a command but for the way it's written: "Gail, done" or "1 - Rosa".
pub(super) fn parse_doubtful<'a>(situation: &Situation<'a>, text: &str) -> Option<Input<'a, 'static>> {
    let line = first_line(text).trim_matches(QUOTES);
    let words = situation.thread.without_signature(line);

    let (command, chats) = match parse(situation, words).or_else(|| done_in_a_sentence(situation, words))? {
        Input::NamedCommand(command, chats) | Input::UnclearCommand(command, chats) => (command, chats),
        Input::Command(command) => (command, Vec::new()),
        _ => return None,
    };
    Some(Input::DoubtfulCommand(command, chats))
}

/// "Gail, done" may finish her chat, or answer "Are you done with your other job?" After a colon, it's a message.
fn done_in_a_sentence<'a>(situation: &Situation<'a>, text: &str) -> Option<Input<'a, 'static>> {
    let (name, _) = name_splits(text).find(|(_, rest)| {
        Command::parse(after_name(rest).0) == Some(Command::Done) && !rest.contains(COLONS)
    })?;
    with_name(situation, Command::Done, name)
}

/// `Ben 1`, `Ada done`, `Ada 0`, `Kim not urgent`, `Kim PASS`, or `Rex spam`.
fn after_a_name<'a>(situation: &Situation<'a>, text: &str) -> Option<Input<'a, 'static>> {
    name_splits(text).find_map(|(name, rest)| {
        let (words, is_punctuated) = after_name(rest);
        let chats = customers_called(situation.thread, name);
        let has_emergency = chats.iter().any(|chat| chat.is_emergency());
        let command = if has_emergency { Command::parse_after_alert(words) } else { Command::parse(words) }?;

        // After a colon or comma, the words may be for the customer: `Ben: 1` answers "How many?"
        let is_waiting = |chat: &&NotifiedChat| chat.wait != WaitKind::None && !chat.is_unannounced;
        let is_meant = match command {
            Command::Done => rest.trim() == words && !name.ends_with(['.', '!', '?']),
            _ if !is_punctuated => true,
            Command::Pass => true,
            Command::Claim => chats.iter().any(|chat| chat.needs_claim() && !chat.is_unannounced),
            Command::NotUrgent => has_emergency,
            Command::Block => false,
            Command::NoReplyNeeded => {
                return chats.iter().any(is_waiting).then_some(Input::UnclearCommand(command, chats));
            }
        };
        if is_meant { with_name(situation, command, name) } else { None }
    })
}

/// `1 Ben` or `PASS Kim`.
fn before_a_name<'a>(situation: &Situation<'a>, text: &str) -> Option<Input<'a, 'static>> {
    let (first, name) = text.split_once(char::is_whitespace)?;
    let command = Command::parse_short(first)?;
    let named = with_name(situation, command, name.trim())?;

    // From Rosa's phone, "1 - Rosa" may not be about a customer named Rosa.
    let may_be_signed = situation.thread.is_signature(name);
    Some(if may_be_signed { Input::DoubtfulCommand(command, Vec::new()) } else { named })
}

fn with_name<'a>(situation: &Situation<'a>, command: Command, name: &str) -> Option<Input<'a, 'static>> {
    let thread = situation.thread;
    let mut named = customers_called(thread, name);
    // "Hank 1" may be for the nameless customer who wrote "This is Hank", even if there's another Hank.
    let mut nameless = thread.mentioning(name);

    // Unlike "Friday 1", one word and `done` is hardly a message, even if the customer wrote "this is hank".
    if command == Command::Done && named.is_empty() && !name.contains(' ') {
        nameless = thread.guesses(name);
    }

    if command == Command::Claim {
        // If June isn't waiting, "June 1" may be a date for someone who is.
        let may_be_date = |chat: &&NotifiedChat| {
            chat.wait == WaitKind::None && !chat.is_urgent && situation.may_be_for_someone_besides(chat)
        };
        if named.iter().all(may_be_date) {
            named.clear();
        }
    }
    if command == Command::Block {
        // "Mark spam" isn't about Mark, unless he has just written.
        let latest = thread.latest(Activity::is_news).and_then(|news| thread.chat_of(news));
        named.retain(|chat| !is_ordinary_word(name) || Some(*chat) == latest);
    }

    if nameless.is_empty() {
        return (!named.is_empty()).then_some(Input::NamedCommand(command, named));
    }
    Some(Input::UnclearCommand(command, [named, nameless].concat()))
}

fn customers_called<'a>(thread: &'a SmsThread<'_>, name: &str) -> Vec<&'a NotifiedChat> {
    if has_only_words(name) && !is_stock_reply(name) { thread.addressed_as(name) } else { Vec::new() }
}

/// People spell out a command only in response to an alert. Otherwise, "Not urgent" may be for a customer.
fn alone<'a>(situation: &Situation<'a>, text: &str) -> Option<Input<'a, 'static>> {
    let command = if situation.follows_alert() {
        Command::parse_after_alert(text)
    } else {
        Command::parse_short(text)
    }?;

    // In a conversation, these may answer "How many?", "Where did the email go?", or "Are you done?"
    let may_be_message = match command {
        Command::Claim => situation.question.is_none() && !has_chat_to_claim(situation),
        Command::Block => situation.expected.is_some_and(|chat| !chat.may_be_spam()),
        Command::Done => true,
        _ => false,
    };
    (!may_be_message).then_some(Input::Command(command))
}
