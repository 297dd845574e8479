//! Reads the answer to "Who gets this?", in the forms that people type. It may come when no question is open.

use crate::staff_texts::SmsThread;
use crate::staff_texts::name_matching::{self, has_only_words, is_greeting, is_part_of, is_stock_reply};
use crate::staff_texts::parse_choice::{parse_yes_no, split_leading_digit};
use crate::staff_texts::router::mentions::mentions_customer;
use crate::staff_texts::router::situation::Situation;

#[derive(Clone, Copy)]
pub(in crate::staff_texts::router) enum Answer<'t> {
    /// `Dana`, or `Dana all` for several held texts.
    Name {
        name: &'t str,
        is_for_all: bool,
    },
    /// It may be a name, but no customer has it.
    UnknownName(&'t str),
    /// `Cal - Leo`, where the sender's signature is also a customer's name.
    TwoNames,
    No,
    Yes,
    /// `2` or `2 Ben`, as if the question had numbers.
    Digit,
}

impl<'t> Answer<'t> {
    pub(super) fn parse(situation: &Situation<'_>, text: &'t str) -> Option<Self> {
        if let Some(answer) = Self::without_name(situation.thread, text) {
            return is_for_us(situation).then_some(answer);
        }

        let (name, is_for_all) = split_all(text);
        is_name(situation, name).then_some(Self::Name { name, is_for_all })
    }

    fn without_name(thread: &SmsThread<'_>, text: &str) -> Option<Self> {
        if let Some(is_yes) = parse_yes_no(text) {
            return Some(if is_yes { Self::Yes } else { Self::No });
        }

        let (_, words) = split_leading_digit(text)?;
        let is_choice =
            words.is_empty() || parse_yes_no(words).is_some() || !thread.labeled(words).is_empty();
        is_choice.then_some(Self::Digit)
    }

    /// Reads an answer that looks like a name, but isn't any customer's. It must not join the held texts, or a
    /// customer would get it.
    pub(super) fn parse_unlisted_name(situation: &Situation<'_>, text: &'t str) -> Option<Self> {
        let thread = situation.thread;

        // A per-chat number asks for yes or no.
        let has_asked_for_name = situation.holds_own_words() && !thread.is_dedicated;
        if !has_asked_for_name {
            return None;
        }

        let (name, is_for_all) = split_all(text);
        if !may_be_name(thread, name) {
            return None;
        }

        // "Carla" does choose the nameless customer who wrote "Hi, Carla at Lakeside".
        let is_in_introduction = !thread.mentioning(name).is_empty();
        Some(if is_in_introduction { Self::Name { name, is_for_all } } else { Self::UnknownName(name) })
    }
}

/// Whether a yes, a no, or a digit is meant for us, and not for a customer who asked something.
fn is_for_us(situation: &Situation<'_>) -> bool {
    // On a per-chat number, the sender has no name to add.
    if situation.thread.is_dedicated {
        return situation.holds_own_words() || situation.unanswered_prompts() > 0;
    }

    situation.holds_own_words() || situation.follows_our_response()
}

/// Splits `Dana all` into the name, and whether it's for all held texts.
fn split_all(text: &str) -> (&str, bool) {
    let text = text.trim_matches(['"', '“', '”', '.', '!']);
    match text.rsplit_once(char::is_whitespace) {
        Some((name, last)) if ["all", "both"].contains(&&*last.to_lowercase()) => (name.trim_end(), true),
        _ => (text, false),
    }
}

fn is_name(situation: &Situation<'_>, text: &str) -> bool {
    let thread = situation.thread;

    // "Hi Cyd" is a message for Cyd, even where "Cyd" would be an answer.
    if !has_only_words(text) || is_greeting(text) || is_stock_reply(text) {
        return false;
    }

    // With nothing held, a surname may be an ordinary word. So may anything on a per-chat number.
    if thread.held.is_empty() {
        return !thread.is_dedicated && !thread.addressed_as(text).is_empty();
    }
    !thread.named(text).is_empty()
}

fn may_be_name(thread: &SmsThread<'_>, text: &str) -> bool {
    let word_count = text.split_whitespace().count();

    let introductions = thread.chats.iter().filter_map(|chat| chat.introduction.as_ref());
    let is_known =
        word_count <= 2 && introductions.chain(thread.other_customers).any(|known| is_part_of(text, known));
    // "It's for Dana"
    let is_phrase = word_count <= 3 && thread.chats.iter().any(|chat| mentions_customer(text, chat));
    let is_last_digits = text.len() == 4 && text.bytes().all(|byte| byte.is_ascii_digit());

    is_known || is_phrase || is_last_digits || name_matching::may_be_name(text)
}
