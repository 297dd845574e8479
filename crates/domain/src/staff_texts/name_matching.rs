//! Finds names and phone numbers in hastily typed texts.

use std::cmp::Reverse;

use unicode_normalization::char::is_combining_mark;

use super::NotifiedChat;
use super::parse_choice::parse_yes_no;
use crate::conversations::no_reply_needed::needs_no_reply;
use crate::conversations::vcard::without_summaries;
use crate::conversations::visitor_name::{
    is_placeholder_name, long_visitor_digits, sms_sender_name, visitor_digits,
};
use crate::sms::sent_forms;
use crate::text::simplify::simplify;

/// The fewest letters that identify a name within a sentence.
const MIN_NAME_LETTERS: usize = 3;
const MIN_PHONE_DIGITS: usize = 7;
/// More words before a colon are a sentence, unless they name a customer.
const PREFIX_WORDS_MAX: usize = 4;
/// The name prefix of customers who have only texted: "Phone 0199".
const SMS_CUSTOMER_PREFIX: &str = "phone";
/// Names, and parts of names, that are also ordinary words.
const COMMON_WORDS: [&str; 5] = ["the", "and", "will", "may", "mark"];
/// More such names. Mentioning one is worth a question, but starting a text with one isn't an address.
const COMMON_FIRST_WORDS: [&str; 2] = ["bill", "hope"];
/// Words that may come before a name.
const LEAD_INS: [&str; 8] = [SMS_CUSTOMER_PREFIX, "visitor", "to", "for", "mr", "mrs", "ms", "dr"];
pub(super) const APOSTROPHES: [char; 6] = ['\'', '’', '‘', 'ʼ', '`', '´'];
pub(super) const COLONS: [char; 2] = [':', '：'];
const COMMAS: [char; 3] = [',', '،', '，'];
const GREETINGS: [&str; 4] = ["hi", "hey", "hello", "hola"];

/// Splits `Ada: See you` into the addressee and the message. Times, URLs, and smileys have no addressee.
pub(super) fn split_prefix<'t>(text: &'t str, chats: &[NotifiedChat]) -> Option<(&'t str, &'t str)> {
    let (name, rest) =
        text.split_once(COLONS).filter(|(name, _)| name.len() < without_summaries(text).len())?;

    let hour_digits = name.chars().rev().take_while(|c| c.is_numeric()).count();
    let is_time = (1..=2).contains(&hour_digits) && rest.starts_with(char::is_numeric);
    let is_smiley = matches!(rest.split(' ').next(), Some(")" | "(" | "-)" | "-(" | "D" | "P" | "/"));
    let is_name = name.split_whitespace().count() <= PREFIX_WORDS_MAX && !is_time && !is_smiley;

    // In `Ada, total: $160`, the colon is part of the message.
    let follows_name = (name.contains(COMMAS) || (is_greeting(name) && words(name).len() > 1))
        && chats.iter().any(|chat| opens_with_chat(name, chat));
    let is_prefix = (is_name && !follows_name)
        || phone_digits(name).is_some()
        || (!is_smiley && chats.iter().any(|chat| is_named(name, chat)));

    let is_url = rest.starts_with("//");
    if !is_prefix || is_url || !name.contains(char::is_alphanumeric) {
        return None;
    }
    Some((name.trim(), rest.trim()))
}

/// Each way to split a name off the start of a text, longest name first. The rest keeps its punctuation.
pub(super) fn name_splits(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let is_separator = |c: char| c.is_whitespace() || is_mark(c);
    let splits = text.match_indices(is_separator).map(|(at, _)| text.split_at(at));

    let ends_with_word = |name: &str| name.trim_end_matches(['.', '!', '?', '"', '”']).ends_with(is_in_word);
    let splits: Vec<_> = splits.filter(|(name, _)| ends_with_word(name)).take(PREFIX_WORDS_MAX).collect();
    splits.into_iter().rev()
}

/// What follows a name, and whether a colon or comma came between them.
pub(super) fn after_name(rest: &str) -> (&str, bool) {
    let spaced_mark = || rest.trim_start().strip_prefix(is_mark).filter(|after| after.starts_with(' '));
    if let Some(message) = rest.strip_prefix(is_mark).or_else(spaced_mark) {
        return (message.trim(), true);
    }

    let rest = rest.trim();
    let after_dash = rest.strip_prefix(['-', '–', '—']).filter(|after| after.starts_with(' '));
    (after_dash.map_or(rest, str::trim_start), false)
}

pub(super) fn ends_with_mark(text: &str) -> bool {
    text.ends_with(is_mark)
}

/// A colon or a comma, which may follow a name.
fn is_mark(c: char) -> bool {
    COLONS.contains(&c) || COMMAS.contains(&c)
}

/// A held text as this customer gets it: without their digits or phone number, if it starts with them.
pub fn without_number<'t>(text: &'t str, chat: &NotifiedChat) -> &'t str {
    let is_their_number =
        |start: &str| is_digits(start) && has_only_words(start) && is_addressed_as(start, chat);

    match name_splits(text).find(|(start, _)| is_their_number(start)).map(|(_, rest)| after_name(rest)) {
        Some((message, _)) if !message.is_empty() => message,
        _ => text,
    }
}

/// "Yes", "No", "OK", or "Thanks".
pub(super) fn is_stock_reply(text: &str) -> bool {
    needs_no_reply(text) || parse_yes_no(text).is_some()
}

/// False for "I" and "ASAP".
pub(super) fn is_capitalized(word: &str) -> bool {
    word.starts_with(char::is_uppercase) && word.contains(char::is_lowercase)
}

/// Whether the text starts with this customer's name or number, or is their surname.
pub fn may_address(text: &str, name: Option<&str>, phone: Option<&str>) -> bool {
    let numbers = leading_number(text).and_then(phone_digits).zip(phone.and_then(phone_digits));
    let start = text.split(COLONS).next().unwrap_or_default();
    numbers.is_some_and(|(typed, own)| own.ends_with(&typed) || typed.ends_with(&own))
        || name.is_some_and(|name| opens_with(text, name) || is_part_of(start, name))
}

/// Whether the text starts with this customer's number, or has their name anywhere.
pub fn names_customer(text: &str, name: Option<&str>, phone: Option<&str>) -> bool {
    may_address(text, name, phone) || name.is_some_and(|name| mentions(text, name, None))
}

/// The shortest way to address a customer.
pub(super) fn short_name(name: &str) -> Option<&str> {
    let first = name.split_whitespace().find(|word| !words(word).is_empty())?;
    Some(first.trim_end_matches(COMMAS))
}

/// Whether a nameless customer wrote the text's first word, as in "this is Priya".
pub(super) fn is_introduced_as(text: &str, chat: &NotifiedChat) -> bool {
    let Some(introduction) = &chat.introduction else { return false };
    words(text).first().is_some_and(|first| first.chars().count() > 1 && words(introduction).contains(first))
}

/// Like [`is_introduced_as`], for a text that may not start with a name at all. The word must be distinctive, and
/// the customer must have capitalized it or used it early in a message.
pub(super) fn may_open_with_name_of(text: &str, chat: &NotifiedChat) -> bool {
    const EARLY_WORDS: usize = 5;
    let Some(first) = words(text).into_iter().next() else { return false };
    let is_distinctive = first.chars().count() >= MIN_NAME_LETTERS
        && !first.contains(char::is_numeric)
        && !COMMON_WORDS.contains(&&*first)
        && !is_stock_reply(&first);

    let lines = chat.introduction.as_deref().unwrap_or_default().lines();
    let mut written = lines.flat_map(|line| line.split_whitespace().enumerate());
    is_distinctive
        && written.any(|(at, word)| (at < EARLY_WORDS || is_capitalized(word)) && is_part_of(&first, word))
}

pub(super) fn is_part_of(typed: &str, name: &str) -> bool {
    let typed = words(typed);
    typed.iter().any(|word| word.chars().count() > 1)
        && spellings(name).iter().any(|name| typed.iter().all(|word| name.contains(word)))
}

/// The matching chats, open and recent ones first. A repeat customer counts once, with their latest chat.
pub(super) fn find(chats: &[NotifiedChat], is_match: impl Fn(&NotifiedChat) -> bool) -> Vec<&NotifiedChat> {
    let all: Vec<_> = chats.iter().filter(|chat| is_match(chat)).collect();

    let mut matches = all.clone();
    matches.retain(|chat| !all.iter().any(|other| chat.is_replaced_by(other)));
    matches.sort_by_key(|chat| (chat.is_closed, Reverse((chat.notified_at, chat.id))));
    matches
}

/// Requires the number or the whole first name: "Mon" may be a day, and "Price" may not be a surname.
pub(super) fn is_addressed_as(typed: &str, chat: &NotifiedChat) -> bool {
    let typed_words = words(typed);
    let Some((first, others)) = typed_words.split_first() else { return false };

    // "Dana R" may be Dana Ruiz, but "Maria ok" isn't Maria Okafor.
    let is_match =
        |part: &String, word: &String| part == word || (word.chars().count() == 1 && part.starts_with(word));
    let is_name = |name: &Vec<String>| {
        name.first() == Some(first)
            && others.iter().all(|word| name[1..].iter().any(|part| is_match(part, word)))
    };
    is_same_number(typed, chat) || names_of(chat).iter().any(is_name)
}

/// Stricter, for a name with no punctuation after it: in "Robert I can come", the "I" is no initial.
pub(super) fn is_label_of(typed: &str, chat: &NotifiedChat) -> bool {
    let typed = words(typed);
    !typed.is_empty() && names_of(chat).iter().any(|name| name.starts_with(&typed))
}

/// Whether `typed` is the first words of `name`.
pub(super) fn is_start_of(typed: &str, name: &str) -> bool {
    let typed = words(typed);
    !typed.is_empty() && spellings(name).iter().any(|name| name.starts_with(&typed))
}

/// The words of each name that a customer goes by. Phones still show their digits after they get a name.
fn names_of(chat: &NotifiedChat) -> Vec<Vec<String>> {
    let has_visitor_digits = chat.name.is_none() || !chat.has_expired;
    let digits = has_visitor_digits.then(|| visitor_digits(chat.id)).into_iter();
    let digits = digits.chain(last_digits(chat)).chain([long_visitor_digits(chat.id)]);

    chat.name.iter().flat_map(|name| spellings(name)).chain(digits.map(|digits| vec![digits])).collect()
}

/// The digits in "Phone 0199".
pub(super) fn last_digits(chat: &NotifiedChat) -> Option<String> {
    let number = phone_digits(chat.phone.as_deref()?)?;
    words(&sms_sender_name(&number)).pop()
}

/// Where a name is expected, a surname is enough.
pub(super) fn is_named(typed: &str, chat: &NotifiedChat) -> bool {
    is_addressed_as(typed, chat) || chat.name.iter().any(|name| is_part_of(typed, name))
}

/// Whether a name is only digits, such as "4821" or "Visitor 4821". They'd mean nothing to the customer.
pub(super) fn is_digits(name: &str) -> bool {
    words(name).iter().all(|word| word.chars().all(char::is_numeric))
}

/// Whether a sentence could start with this name by chance: "Will do", "Bill is 200", or "So sorry".
pub(super) fn is_ordinary_word(name: &str) -> bool {
    let [word] = &words(name)[..] else { return false };
    word.chars().count() < MIN_NAME_LETTERS
        || COMMON_WORDS.contains(&&**word)
        || COMMON_FIRST_WORDS.contains(&&**word)
}

/// Names are compared by their words, which would take "Dana 👍" for Dana, and "$4821" for a visitor.
pub(super) fn has_only_words(name: &str) -> bool {
    let is_plain =
        |c: char| is_in_word(c) || c.is_whitespace() || APOSTROPHES.contains(&c) || "-.()+\"“”".contains(c);
    name.trim_end_matches(['!', '?']).trim_end_matches(COLONS).trim_end_matches(COMMAS).chars().all(is_plain)
}

fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() || is_combining_mark(c)
}

/// "Hi Cyd" is a message for Cyd, not the answer to a question.
pub(super) fn is_greeting(text: &str) -> bool {
    simplify(text).split_whitespace().next().is_some_and(|word| GREETINGS.contains(&word))
}

/// "Dov Levy" may be a name, but "Bring cash" is a message.
pub(super) fn may_be_name(text: &str) -> bool {
    let is_capitalized = text.split_whitespace().all(|word| !word.starts_with(char::is_lowercase));
    let words_max = if is_capitalized { 2 } else { 1 };
    phone_digits(text).is_some()
        || is_placeholder_name(text)
        || (words(text).len() <= words_max && !text.contains(char::is_numeric))
}

/// Whether `typed` is only this customer's number, with or without its country code.
pub fn is_same_number(typed: &str, chat: &NotifiedChat) -> bool {
    let own = chat.phone.as_deref().and_then(|own| own.split(char::is_alphabetic).find_map(phone_digits));
    let numbers = phone_digits(typed).zip(own);
    numbers.is_some_and(|(typed, own)| typed.ends_with(&own) || own.ends_with(&typed))
}

pub(super) fn leading_number(text: &str) -> Option<&str> {
    text.split(|c: char| c.is_alphabetic() || "$€£,:/".contains(c))
        .next()
        .filter(|start| phone_digits(start).is_some())
}

/// Whether the text starts with the first name: "Greg, it's 8000", "Hi Greg".
pub(super) fn opens_with(text: &str, name: &str) -> bool {
    let Some(first) = words(text).into_iter().next() else { return false };

    let is_ordinary_word =
        COMMON_WORDS.contains(&&*first) && !text.to_lowercase().contains(&format!("{first},"));
    if first.chars().count() <= 1 || is_ordinary_word {
        return false;
    }

    spellings(name).iter().any(|name| name.first() == Some(&first))
}

pub(super) fn opens_with_chat(text: &str, chat: &NotifiedChat) -> bool {
    chat.name.iter().chain(&chat.possible_names).any(|name| opens_with(text, name))
        || leading_number(text).is_some_and(|number| is_same_number(number, chat))
}

/// Whether the text contains a part of `name` that `own_name` doesn't share.
pub(super) fn mentions(text: &str, name: &str, own_name: Option<&str>) -> bool {
    let text = fold(text);
    let own = spellings(own_name.unwrap_or_default()).concat();
    spellings(name).concat().iter().any(|part| {
        let is_distinctive = part.chars().count() >= MIN_NAME_LETTERS && !COMMON_WORDS.contains(&&**part);
        is_distinctive && !own.contains(part) && text.contains(&format!(" {part} "))
    })
}

/// A name's words as written, and as transliterated in our texts.
fn spellings(name: &str) -> [Vec<String>; 2] {
    sent_forms(name).map(|name| words(&name))
}

fn words(text: &str) -> Vec<String> {
    let is_lead_in = |word: &&str| LEAD_INS.contains(word) || GREETINGS.contains(word);
    fold(text).split_whitespace().skip_while(is_lead_in).map(str::to_owned).collect()
}

/// An apostrophe ends a word, so that "Don's" names Don, except in a negation such as "don't".
fn fold(text: &str) -> String {
    simplify(&text.to_lowercase().replace(APOSTROPHES, "'").replace("n't", "nt"))
}

/// Without the trunk prefix. `None` unless the text is only a phone number.
fn phone_digits(text: &str) -> Option<String> {
    let digits: String =
        text.chars().filter(char::is_ascii_digit).skip_while(|digit| *digit == '0').collect();
    (digits.len() >= MIN_PHONE_DIGITS && !text.contains(char::is_alphabetic)).then_some(digits)
}
