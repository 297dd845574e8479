//! Parses the sender's choice of customer: a number, or "yes" if there is only one option.

use crate::ids::ConversationId;
use crate::text::simplify::simplify;

/// The highest option number. Anything larger could be a price.
const NUMBERS_MAX: usize = 9;
/// Characters that may surround a number; the last two form a keycap emoji.
const NUMBER_PUNCTUATION: [char; 9] = [' ', '.', ')', '(', '#', '!', '"', '\u{fe0f}', '\u{20e3}'];

const YES: [&str; 9] = ["yes", "yep", "yeah", "si", "oui", "ja", "sim", "نعم", "اجل"];
const NO: [&str; 7] = ["no", "nope", "non", "nein", "nao", "لا", "كلا"];

/// Ways to say that a reply was for no customer. "Cancel" is left out: the provider treats it as STOP.
#[rustfmt::skip]
const DISCARD_PHRASES: [&str; 21] = [
    "0", "nobody", "no one", "noone", "none", "neither", "none of them", "never mind", "nevermind", "forget it",
    "nadie", "ninguno", "ninguna", "personne", "aucun", "niemand", "keiner", "keinem", "ninguem", "nenhum", "لا احد",
];

pub(super) fn is_discard(text: &str) -> bool {
    let simplified = simplify(text);
    DISCARD_PHRASES.contains(&simplified.trim())
}

/// Words that typically start a description of a customer.
#[rustfmt::skip]
const REFERRING_WORDS: &[&str] = &[
    "the", "both", "all", "first", "second", "last", "other", "el", "la", "los", "ambos", "le", "les", "celui", "celle", "der",
    "die", "den", "beide", "o", "os", "الاول", "الثاني",
];
const REFERENCE_WORDS_MAX: usize = 5;

/// Whether the text answers "who's it for?" instead of replying to a customer: "the tile guy", "Ben I think".
pub(super) fn describes_customer(text: &str, has_name: bool) -> bool {
    let simplified = simplify(text);
    let refers = has_name
        || simplified.split_whitespace().next().is_some_and(|first| REFERRING_WORDS.contains(&first));
    refers
        && simplified.split_whitespace().count() <= REFERENCE_WORDS_MAX
        && !simplified.contains(char::is_numeric)
}

/// A lone zero discards the held replies.
pub(super) fn is_zero(text: &str) -> bool {
    simplify(text).trim() == DISCARD_PHRASES[0]
}

pub(super) fn is_multiple_choices(text: &str) -> bool {
    let simplified = simplify(text);
    let numbers: Vec<&str> =
        simplified.split_whitespace().filter(|word| !CONJUNCTIONS.contains(word)).collect();
    numbers.len() > 1 && numbers.iter().all(|number| parse_lone_digit(number).is_some())
}

const CONJUNCTIONS: [&str; 6] = ["and", "y", "et", "und", "e", "و"];

/// `None` unless the whole text is a yes or a no.
pub(super) fn parse_yes_no(text: &str) -> Option<bool> {
    let simplified = simplify(text);
    let word = simplified.trim();
    YES.contains(&word).then_some(true).or_else(|| NO.contains(&word).then_some(false))
}

/// The number, if the whole text is one digit from 1 to 9.
pub(super) fn parse_lone_digit(text: &str) -> Option<usize> {
    let mut chars = text.trim_matches(NUMBER_PUNCTUATION).chars();
    chars.next().and_then(digit).filter(|_| chars.next().is_none())
}

/// A leading number and the rest: "1 Yes", "2) No". A time such as "10:30" does not count.
pub(super) fn split_leading_digit(text: &str) -> Option<(usize, &str)> {
    let (number, rest) = text.split_once(char::is_whitespace)?;
    let number = parse_lone_digit(number.trim_end_matches([':', ',', '-']))?;
    Some((number, rest.trim_start_matches([' ', '-', '–'])))
}

/// 1 to 9 in ASCII, Arabic, Persian or full-width digits.
fn digit(c: char) -> Option<usize> {
    let zero = ['0', '٠', '۰', '０'].into_iter().find(|zero| (*zero..).take(10).any(|digit| digit == c))?;
    Some(c as usize - zero as usize).filter(|number| *number > 0)
}

/// Numbers `chats`, keeping existing numbers. When numbers run out, reuses one from a chat that isn't listed.
pub(super) fn assign_numbers(
    mut offered: Vec<ConversationId>,
    chats: &[ConversationId],
) -> Vec<ConversationId> {
    for id in chats {
        if offered.contains(id) {
            continue;
        }
        match offered.iter().position(|other| !chats.contains(other)) {
            Some(free) if offered.len() >= NUMBERS_MAX => offered[free] = *id,
            _ => offered.push(*id),
        }
    }
    offered
}
