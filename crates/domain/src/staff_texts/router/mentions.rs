//! Finds the people that a text names without addressing them.

use crate::staff_texts::name_matching::{
    find, is_label_of, leading_number, may_open_with_name_of, mentions, opens_with, opens_with_chat,
};
use crate::staff_texts::{NotifiedChat, SmsThread};

pub(super) fn names_someone_else(thread: &SmsThread<'_>, text: &str, chat: &NotifiedChat) -> bool {
    let starts_with_any_name = starts_with_name(thread, text)
        || thread.teammates.iter().any(|name| opens_with(text, name))
        || possible_addressee(thread, text).is_some_and(|other| other != chat);
    if starts_with_any_name && !opens_with_chat(text, chat) {
        return true;
    }

    // "Will at ten" may be for Will, if he's waiting.
    let first_word = text.split_whitespace().next().unwrap_or_default();
    if thread.chats.iter().any(|other| other != chat && other.is_waiting() && is_label_of(first_word, other))
    {
        return true;
    }

    // Weeks of surnames would match too many ordinary words.
    let reachable = thread.chats.iter().filter_map(|other| match thread.last_seen(other) {
        Some(_) => other.name.as_deref(),
        None => other.name.as_deref()?.split_whitespace().next(),
    });
    let mut names = reachable.chain(thread.other_customers.iter().map(String::as_str));
    names.any(|name| mentions(text, name, chat.name.as_deref()))
}

fn starts_with_name(thread: &SmsThread<'_>, text: &str) -> bool {
    thread.chats.iter().any(|chat| opens_with_chat(text, chat))
        || thread.other_customers.iter().any(|name| opens_with(text, name))
        || leading_number(text).is_some()
}

pub(super) fn mentions_customer(text: &str, chat: &NotifiedChat) -> bool {
    chat.name.as_ref().is_some_and(|name| mentions(text, name, None))
}

/// After "carla here", a text that starts with "Carla" may be for her. A word that several wrote is no hint.
pub(super) fn possible_addressee<'a>(thread: &SmsThread<'a>, text: &str) -> Option<&'a NotifiedChat> {
    let [writer] = find(thread.chats, |chat| may_open_with_name_of(text, chat))[..] else { return None };
    Some(writer)
}
