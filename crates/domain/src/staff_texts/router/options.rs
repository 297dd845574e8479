//! Chooses the customers that a question offers, likeliest first. The sender can also name any other.

use std::cmp::Reverse;

use super::input::Address;
use super::mentions::{mentions_customer, possible_addressee};
use super::situation::{Situation, continues};
use super::{DAY, STILL_WAITING};
use crate::ids::ConversationId;
use crate::staff_texts::name_matching::{find, opens_with, opens_with_chat};
use crate::staff_texts::{ActivityKind, NotifiedChat};

const OPTIONS_MAX: usize = 3;

pub(super) fn for_plain_text(situation: &Situation<'_>, text: &str) -> Vec<ConversationId> {
    let thread = situation.thread;
    let waiting = find(thread.chats, |chat| chat.is_waiting() && thread.now.since(chat.notified_at) < DAY);
    let mut options = first_ids(rank(situation, text).into_iter().chain(waiting));

    // It's a weak hint, so it comes last.
    let hinted = possible_addressee(thread, text).filter(|chat| !options.contains(&chat.id));
    options.extend(hinted.map(|chat| chat.id));

    if options.is_empty() {
        options.extend(thread.chats.iter().max_by_key(|chat| chat.notified_at).map(|chat| chat.id));
    }
    options
}

pub(super) fn for_address(situation: &Situation<'_>, address: &Address<'_, '_>) -> Vec<ConversationId> {
    let named = address.matches.iter().chain(&address.guesses);
    if address.has_colon && !address.matches.is_empty() {
        let strangers = address.matches.iter().flat_map(|chat| situation.strangers(chat)).flatten();
        return first_ids(named.copied().chain(strangers));
    }

    // It may not be a name at all: `Price: 80`, or "First thing tomorrow".
    let others = for_plain_text(situation, "").into_iter().filter_map(|id| situation.thread.chat(id));
    first_ids(named.copied().chain(others))
}

/// As many as a text has room for, without duplicates.
pub(super) fn first_ids<'a>(chats: impl IntoIterator<Item = &'a NotifiedChat>) -> Vec<ConversationId> {
    let mut ids = Vec::new();
    for chat in chats {
        if ids.len() < OPTIONS_MAX && !ids.contains(&chat.id) {
            ids.push(chat.id);
        }
    }
    ids
}

/// Signs that a text is for a chat, strongest first.
#[derive(PartialEq, Eq, PartialOrd, Ord, Default)]
struct Signs {
    starts_with_own_name: bool,
    /// Includes a name that a nameless customer only mentioned.
    starts_with_name: bool,
    /// We're calling about this chat, so the text may only decline that call.
    is_called_about: bool,
    is_current: bool,
    is_mentioned: bool,
}

/// The chats that the text may be for, likeliest first.
pub(super) fn rank<'a>(situation: &Situation<'a>, text: &str) -> Vec<&'a NotifiedChat> {
    let thread = situation.thread;
    let current = current_chat(situation);
    let called_about = thread.our_call.and_then(|call| call.chat);
    let signs = |chat: &NotifiedChat| Signs {
        starts_with_own_name: chat.name.iter().any(|name| opens_with(text, name)),
        starts_with_name: opens_with_chat(text, chat),
        is_called_about: called_about == Some(chat.id) && chat.is_emergency(),
        is_current: current == Some(chat.id),
        is_mentioned: mentions_customer(text, chat),
    };

    let is_candidate = |chat: &NotifiedChat| {
        let is_latest = situation.latest_news.is_some_and(|news| news.is_about(chat));
        let is_active = !chat.is_closed && thread.was_seen_within(chat, STILL_WAITING);
        thread.is_dedicated || is_latest || is_active || signs(chat) != Signs::default()
    };
    let mut chats = find(thread.chats, is_candidate);

    chats.sort_by_cached_key(|chat| {
        Reverse((signs(chat), chat.is_newly_urgent, chat.is_waiting(), thread.last_seen(chat), chat.id))
    });
    chats
}

/// The chat at the bottom of the thread, unless the sender has replied to it and moved on.
fn current_chat(situation: &Situation<'_>) -> Option<ConversationId> {
    let thread = situation.thread;
    if let Some((chat, at)) = thread.state.last_chat()
        && continues(thread, at)
        && !thread.has_news_since(at)
    {
        return Some(chat);
    }

    let news = situation.latest_news?;
    let has_moved_on = news.kind == ActivityKind::Reply && !continues(thread, news.at);
    if has_moved_on { None } else { news.chat }
}
