//! Reads the answer to a question, in the forms that people type.

use crate::staff_texts::name_matching::{self, is_part_of};
use crate::staff_texts::parse_choice::{Shorthand, is_same_text};
use crate::staff_texts::router::mentions::mentions_customer;
use crate::staff_texts::{ClaimOffer, NameOffer, Question, SmsThread};

#[derive(Clone, Copy)]
pub(in crate::staff_texts::router) enum Answer<'t> {
    /// An option, by its digit or its words: "2", "2 Ben", "Yes", or "No", which is 0.
    Number(usize, Shorthand<'t>),
    /// A customer's name or phone number, or something like one.
    Name(&'t str),
    /// An address with no message and no match.
    UnknownName(&'t str),
    /// Claims the emergency, and nothing more.
    Claim(ClaimOffer),
    /// Any other digit, yes, or no after "Not urgent?"
    Urgency(Shorthand<'t>),
}

impl<'t> Answer<'t> {
    /// `None` if the text doesn't choose a chat.
    pub(super) fn parse(thread: &SmsThread<'_>, question: &Question, typed: &Shorthand<'t>) -> Option<Self> {
        let number =
            typed_number(thread, question, typed).or_else(|| implied_number(thread, question, typed));
        if let Some(number) = number {
            return Some(Self::Number(number, *typed));
        }

        // A name that matches no chat must not join the held texts, or the customer would get it.
        let is_unmatched_name =
            !thread.held.is_empty() && typed.yes_no.is_none() && may_be_name(thread, typed.text);
        (is_unmatched_name || !thread.named(typed.text).is_empty()).then_some(Self::Name(typed.text))
    }
}

/// People copy the option as it's shown ("1 yes", "2 Ben"), or repeat their text after it.
fn typed_number(thread: &SmsThread<'_>, question: &Question, typed: &Shorthand<'_>) -> Option<usize> {
    let number = typed.digit?;
    let words = typed.words;

    let is_label = thread.named(words).iter().any(|chat| question.option(number) == Some(chat.id))
        || is_same_text(words, NameOffer::AS_TYPED)
        || typed.words_yes_no.is_some_and(|is_yes| question.number_for(is_yes) == number);
    (words.is_empty() || is_label || thread.is_held(words)).then_some(number)
}

fn implied_number(thread: &SmsThread<'_>, question: &Question, typed: &Shorthand<'_>) -> Option<usize> {
    if is_same_text(typed.text, NameOffer::AS_TYPED) {
        return question.name_offer.as_ref().map(|offer| offer.as_typed);
    }

    // After a new message, "Yes" may be a reply to that instead.
    let is_last_word = thread.has_only_reminders_since(question.written_at);
    if !is_last_word {
        return None;
    }

    typed.yes_no.map(|is_yes| question.number_for(is_yes))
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
