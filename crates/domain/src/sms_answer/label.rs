//! What customers are called in a question.

use crate::body::single_line;
use crate::fold::fold_text;

/// How much is shown of a name: six customers have to fit into a text.
const NAME_CHARS: usize = 14;
/// How much is shown of words, and of a name beside them.
const BESIDE_CHARS: usize = 10;
/// How much is shown of words where nobody else is listed.
const ALONE_CHARS: usize = 40;

/// A customer among others: by name; by what they wrote last if they gave none, and by both if the name does not tell.
pub fn label(name: Option<&str>, last_words: Option<&str>, needs_words: bool) -> String {
    let first = |text, chars| single_line(text).take(chars).collect::<String>();
    let words = last_words.map(|words| format!("\"{}\"", first(words, BESIDE_CHARS).trim_end()));
    match (name, words) {
        (Some(name), Some(words)) if needs_words => format!("{} ({words})", first(name, BESIDE_CHARS)),
        (Some(name), _) => first(name, NAME_CHARS),
        (None, words) => words.unwrap_or_else(|| "the customer".to_owned()),
    }
}

/// A customer alone, by their words.
pub fn quoted(words: &str) -> String {
    let words: String = single_line(words.trim_end_matches('.')).take(ALONE_CHARS).collect();
    format!("\"{}\"", words.trim_end())
}

/// How many bytes these words begin with alike, to the end of a word; none if one of them is no more than that.
pub fn same_beginning(all: &[&str]) -> usize {
    let Some((first, others)) = all.split_first() else { return 0 };
    let ends = first.match_indices(char::is_whitespace).map(|(at, space)| at + space.len());
    let is_same = |end: &usize| others.iter().all(|other| other.get(..*end) == first.get(..*end));
    let same = ends.take_while(is_same).last().unwrap_or_default();
    if all.iter().all(|words| words.len() > same) { same } else { 0 }
}

/// Whether two names look the same in a question.
pub(super) fn is_same(one: &str, other: &str) -> bool {
    let shown = |name| fold_text(&label(Some(name), None, false));
    shown(one) == shown(other)
}
