//! Labels for customers in the "who's it for?" question.

use crate::conversations::body::single_line;
use crate::text::simplify::simplify;

/// Short enough for six customers to fit into a text.
const NAME_CHARS: usize = 14;
/// Maximum length of a message excerpt, and of a name shown with it.
const BESIDE_CHARS: usize = 10;
/// Maximum excerpt length when only one customer is listed.
const ALONE_CHARS: usize = 40;

/// The customer's name, or an excerpt of their last message if they have none. Both if `is_ambiguous`.
pub fn label(name: Option<&str>, last_words: Option<&str>, needs_words: bool) -> String {
    let first = |text, chars| single_line(text).take(chars).collect::<String>();
    let words = last_words.map(|words| format!("\"{}\"", first(words, BESIDE_CHARS).trim_end()));
    match (name, words) {
        (Some(name), Some(words)) if needs_words => format!("{} ({words})", first(name, BESIDE_CHARS)),
        (Some(name), _) => first(name, NAME_CHARS),
        (None, words) => words.unwrap_or_else(|| "the customer".to_owned()),
    }
}

/// Labels a single customer with an excerpt of their message.
pub fn quoted(words: &str) -> String {
    let words: String = single_line(words.trim_end_matches('.')).take(ALONE_CHARS).collect();
    format!("\"{}\"", words.trim_end())
}

/// Byte length of the common whole-word prefix; 0 if it covers one of the texts entirely.
pub fn same_beginning(all: &[&str]) -> usize {
    let Some((first, others)) = all.split_first() else { return 0 };
    let ends = first.match_indices(char::is_whitespace).map(|(at, space)| at + space.len());
    let is_same = |end: &usize| others.iter().all(|other| other.get(..*end) == first.get(..*end));
    let same = ends.take_while(is_same).last().unwrap_or_default();
    if all.iter().all(|words| words.len() > same) { same } else { 0 }
}

/// Whether two names look the same in a question.
pub(super) fn is_same(one: &str, other: &str) -> bool {
    let shown = |name| simplify(&label(Some(name), None, false));
    shown(one) == shown(other)
}
