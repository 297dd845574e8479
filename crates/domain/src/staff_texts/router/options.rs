//! Chooses the customers that a question offers. People answer `1` from habit, so the likeliest comes first.

use std::cmp::Reverse;

use super::STILL_WAITING;
use super::input::Address;
use super::mentions::{mentions_customer, possible_addressee, starts_with_name};
use super::situation::{Situation, continues};
use crate::ids::ConversationId;
use crate::staff_texts::introductions::opens_with_own_name;
use crate::staff_texts::name_matching::opens_with_chat;
use crate::staff_texts::{ActivityKind, Doubt, NotifiedChat};

const OPTIONS_MAX: usize = 3;

#[derive(Default)]
pub(super) struct Options {
    pub(super) chats: Vec<ConversationId>,
    /// The likeliest person has no chat here, so no one gets the number for yes.
    pub(super) is_for_outsider: bool,
    /// Choosing the first chat may give its customer this name.
    pub(super) name_to_save: Option<String>,
}

impl Options {
    /// With no `chats`, the sender must type a name, so only customers who have none are offered.
    pub(super) fn new(situation: &Situation<'_>, chats: Vec<&NotifiedChat>) -> Self {
        if !chats.is_empty() {
            return Self { chats: first_ids(chats), ..Self::default() };
        }

        let nameless = rank(situation, "").into_iter().filter(|chat| chat.is_nameless());
        Self { chats: first_ids(nameless), is_for_outsider: true, name_to_save: None }
    }

    pub(super) fn likeliest(situation: &Situation<'_>, text: &str) -> Self {
        Self::new(situation, rank(situation, text))
    }

    pub(super) fn for_plain_text(situation: &Situation<'_>, text: &str, doubt: &Doubt) -> Self {
        if *doubt == Doubt::DuringOurCall {
            return Self::new(situation, Vec::from_iter(situation.expected));
        }

        let likeliest = if is_for_outsider(situation, text) { Vec::new() } else { rank(situation, text) };
        let mut options = Self::new(situation, likeliest);

        // It's a weak hint, so it comes last.
        options.chats.extend(possible_addressee(situation.thread, text).map(|chat| chat.id));
        options
    }

    pub(super) fn for_address(situation: &Situation<'_>, address: &Address<'_, '_>, doubt: &Doubt) -> Self {
        if address.matches.is_empty() {
            let guesses = Self::new(situation, address.guesses.clone());
            return Self { name_to_save: address.name_to_save(), ..guesses };
        }

        let mut chats = address.matches.clone();
        if *doubt != Doubt::DuringOurCall {
            for chat in address.guesses.iter().chain(situation.strangers.iter().flatten()) {
                if !chats.contains(chat) {
                    chats.push(chat);
                }
            }
        }
        Self::new(situation, chats)
    }
}

pub(super) fn first_ids<'a>(chats: impl IntoIterator<Item = &'a NotifiedChat>) -> Vec<ConversationId> {
    chats.into_iter().take(OPTIONS_MAX).map(|chat| chat.id).collect()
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
    let called_about = situation.declinable_call().and_then(|call| call.chat);
    let signs = |chat: &NotifiedChat| Signs {
        starts_with_own_name: opens_with_own_name(text, chat),
        starts_with_name: opens_with_chat(text, chat),
        is_called_about: called_about == Some(chat.id) && chat.is_emergency(),
        is_current: current == Some(chat.id),
        is_mentioned: mentions_customer(text, chat),
    };

    let is_candidate = |chat: &&NotifiedChat| {
        let is_latest = situation.latest_news.is_some_and(|news| news.is_about(chat));
        let is_active = !chat.is_closed && thread.was_seen_within(chat, STILL_WAITING);
        thread.is_dedicated || is_latest || is_active || signs(chat) != Signs::default()
    };
    let mut chats: Vec<_> = thread.chats.iter().filter(is_candidate).collect();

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

/// Whether the likeliest person has no chat here, such as a caller or a teammate.
fn is_for_outsider(situation: &Situation<'_>, text: &str) -> bool {
    let thread = situation.thread;
    if thread.chats.iter().any(|chat| opens_with_chat(text, chat)) {
        return false;
    }

    let latest_has_no_chat = situation.latest_news.is_some_and(|news| thread.chat_of(news).is_none());
    latest_has_no_chat || starts_with_name(thread, text)
}
