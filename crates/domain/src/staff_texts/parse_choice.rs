//! Parses answers and commands: a digit, a yes, or a no.

use crate::text::simplify::simplify;

/// Characters that may surround a number; the last two form a keycap emoji.
const NUMBER_PUNCTUATION: [char; 10] = [' ', '.', ',', ')', '(', '#', '!', '"', '\u{fe0f}', '\u{20e3}'];

const YES: [&str; 11] = ["y", "yes", "yep", "yup", "yeah", "si", "oui", "ja", "sim", "نعم", "اجل"];
/// These confirm our question, but don't mean yes to just anything.
const CONFIRMATIONS: [&str; 4] = ["ok", "okay", "sure", "send"];
/// "Cancel" is left out: the provider treats it as STOP.
#[rustfmt::skip]
const NO: &[&str] = &[
    "no", "nope", "non", "nein", "nao", "لا", "كلا",
    "discard", "nobody", "no one", "noone", "none", "neither", "none of them", "never mind", "nevermind", "forget it",
    "keep it waiting",
    "nadie", "ninguno", "ninguna", "personne", "aucun", "niemand", "keiner", "keinem", "ninguem", "nenhum", "لا احد",
];

pub(super) const DISMISS: usize = 0;
pub(super) const CLAIM: usize = 1;
/// People copy our own words, which aren't for the customer. Each is listed with the command that it stands for.
const LABELS: [(&str, usize); 5] = [
    ("not urgent", DISMISS),
    ("claim", CLAIM),
    ("claim it", CLAIM),
    ("only claim it", CLAIM),
    ("to claim", CLAIM),
];

/// The parts of a text that could make it an answer or a command.
#[derive(Clone, Copy)]
pub(super) struct Shorthand<'t> {
    pub(super) text: &'t str,
    /// Set if the whole text is a digit.
    pub(super) lone_digit: Option<usize>,
    /// Set if the whole text is a yes or a no.
    pub(super) yes_no: Option<bool>,
    /// Set if the first word is a digit.
    pub(super) digit: Option<usize>,
    /// The text without that digit.
    pub(super) words: &'t str,
    pub(super) words_yes_no: Option<bool>,
    /// The command that `words` spell out.
    pub(super) label: Option<usize>,
}

impl<'t> Shorthand<'t> {
    pub(super) fn parse(text: &'t str) -> Self {
        let (digit, words) = split_leading_digit(text).unzip();
        let words = words.unwrap_or(text);
        let label = LABELS.iter().find(|(label, _)| is_same_text(label, words));

        Self {
            text,
            lone_digit: parse_lone_digit(text),
            yes_no: parse_yes_no(text),
            digit,
            words,
            words_yes_no: parse_yes_no(words),
            label: label.map(|(_, command)| *command),
        }
    }

    /// True for "2 hours", but not for "2", "2 yes", or "1 claim it".
    pub(super) const fn has_own_words(&self) -> bool {
        !self.words.is_empty() && self.words_yes_no.is_none() && self.label.is_none()
    }

    /// "0 spam" is a command, but "1 hour" isn't, and "0 discard" is an answer.
    pub(super) fn worded_command(&self) -> Option<usize> {
        if self.digit == Some(DISMISS) && self.has_own_words() { self.digit } else { self.label }
    }
}

pub fn is_yes(text: &str) -> bool {
    YES.contains(&simplify(text).trim())
}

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
    let digit: char = text.trim_matches(NUMBER_PUNCTUATION).parse().ok()?;
    ['0', '٠', '۰', '０'].into_iter().find_map(|zero| (zero..).take(10).position(|other| other == digit))
}

/// A leading digit and the rest, which may be empty: "1 Yes", "2) No".
fn split_leading_digit(text: &str) -> Option<(usize, &str)> {
    let (number, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    Some((parse_lone_digit(number)?, rest.trim_start_matches([' ', '-', '–'])))
}

/// Whether a text was typed again. Punctuation within it counts: "1.50" isn't "1-50".
pub fn is_same_text(one: &str, other: &str) -> bool {
    let fold = |text: &str| text.trim_end_matches(['.', '!']).to_lowercase();
    !one.is_empty() && fold(one) == fold(other)
}
