//! Parses the shortest texts: a digit, a yes, or a no.

use crate::phone_auto_replies::reactions::QUOTES;
use crate::text::language::YES;
use crate::text::simplify::simplify;

/// Characters that may surround a number, besides quotes; the last two form a keycap emoji.
const NUMBER_PUNCTUATION: [char; 9] = [' ', '.', ',', ')', '(', '#', '!', '\u{fe0f}', '\u{20e3}'];

/// These confirm our question, but don't mean yes to just anything.
const CONFIRMATIONS: [&str; 4] = ["ok", "okay", "sure", "send"];
/// "Cancel" is left out: the provider treats it as STOP.
#[rustfmt::skip]
const NO: &[&str] = &[
    "no", "nope", "non", "nein", "nao", "لا", "كلا",
    "discard", "nobody", "no one", "noone", "none", "neither", "none of them", "never mind", "nevermind", "forget it",
    "nadie", "ninguno", "ninguna", "personne", "aucun", "niemand", "keiner", "keinem", "ninguem", "nenhum", "لا احد",
];

/// `None` unless the whole text is a yes or a no.
pub(super) fn parse_yes_no(text: &str) -> Option<bool> {
    let simplified = simplify(text);
    let word = simplified.trim();
    let is_thumbs_up = text.starts_with('👍') && !text.contains(char::is_alphanumeric);

    if YES.contains(&word) || CONFIRMATIONS.contains(&word) || is_thumbs_up {
        return Some(true);
    }
    NO.contains(&word).then_some(false)
}

/// The number, if the whole text is one ASCII, Arabic, Persian, or full-width digit.
pub(super) fn parse_lone_digit(text: &str) -> Option<usize> {
    let digit: char =
        text.trim_matches(|c| NUMBER_PUNCTUATION.contains(&c) || QUOTES.contains(&c)).parse().ok()?;
    ['0', '٠', '۰', '０'].into_iter().find_map(|zero| (zero..).take(10).position(|other| other == digit))
}

/// A leading digit and the rest, which may be empty: "1 Yes", "2) No".
pub(super) fn split_leading_digit(text: &str) -> Option<(usize, &str)> {
    let (number, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    Some((parse_lone_digit(number)?, rest.trim_start_matches([' ', '-', '–'])))
}

/// Whether a text was typed again. Punctuation within it counts: "1.50" isn't "1-50".
pub fn is_same_text(one: &str, other: &str) -> bool {
    let fold = |text: &str| text.trim_end_matches(['.', '!']).to_lowercase();
    !one.is_empty() && fold(one) == fold(other)
}
