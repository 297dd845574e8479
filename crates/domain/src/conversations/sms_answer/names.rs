//! Matches customers' names in hastily typed replies.

use crate::notices::wording::as_sent;
use crate::text::simplify::simplify;

/// The fewest letters that identify a name.
const TELLING_LETTERS: usize = 3;
/// The name prefix of customers who have only texted: "Phone 0199".
const TEXTER: &str = "phone";
/// Names that are also ordinary words.
const WORDS: [&str; 5] = [TEXTER, "the", "will", "may", "mark"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    /// The words are prefixes of the name's parts: "Jose N", "ann" for Anna.
    Begun,
    /// The words are whole parts of the name: "ann" for Ann, "to Ivan".
    Whole,
}

/// `None` unless the words are only the name, as written or as transliterated in our texts.
pub(super) fn fit(words: &str, name: &str) -> Option<Fit> {
    as_sent(name).iter().filter_map(|name| fit_one(words, name)).max()
}

fn fit_one(words: &str, name: &str) -> Option<Fit> {
    let (words, name) = (simplify(words), simplify(name));
    let begins_part = |word: &str| name.split_whitespace().any(|part| part.starts_with(word));
    let is_part = |word: &str| name.split_whitespace().any(|part| part == word);
    let mut words = words.split_whitespace().skip_while(|word| matches!(*word, "to" | "for")).peekable();
    let first = *words.peek()?;
    let is_told = is_part(first) || (first.chars().count() >= TELLING_LETTERS && begins_part(first));
    let words: Vec<&str> = words.collect();
    if words.iter().all(|word| is_part(word)) {
        return Some(Fit::Whole);
    }
    (is_told && words.iter().all(|word| begins_part(word))).then_some(Fit::Begun)
}

/// Requires the whole first name: "Mon" may be a day, and "Price" may not be a surname.
pub(super) fn begins_with_first_name(words: &str, name: &str) -> bool {
    let words = simplify(words);
    let first = words.split_whitespace().find(|word| !matches!(*word, "to" | "for"));
    words.trim() != TEXTER
        && as_sent(name).iter().any(|name| simplify(name).split_whitespace().next() == first)
}

/// Whether the text is a question addressed to `name`: "Leo, can you take this one?"
pub(super) fn is_asked(words: &str, name: &str) -> bool {
    let (words_folded, name) = (simplify(words), simplify(name));
    let first = words_folded.split_whitespace().next().unwrap_or_default();
    let is_called = first.chars().count() >= TELLING_LETTERS && name.split_whitespace().next() == Some(first);
    is_called && !WORDS.contains(&first) && words.contains(['?', '؟'])
}

/// Whether the text contains any part of `name`.
pub(super) fn is_in(words: &str, name: &str) -> bool {
    let words = simplify(words);
    as_sent(name).iter().any(|name| {
        let name = simplify(name);
        let mut telling = name.split_whitespace().filter(|part| part.chars().count() >= TELLING_LETTERS);
        telling.any(|part| !WORDS.contains(&part) && words.contains(&format!(" {part} ")))
    })
}

/// Whether the text starts with the first name and a colon, allowing one typo: "Ana: at ten" for Anna.
pub(super) fn may_be_addressed(words: &str, name: &str) -> bool {
    let (Some((typed, _)), Some(first)) = (words.split_once([':', '：']), name.split_whitespace().next())
    else {
        return false;
    };
    strsim::osa_distance(&typed.trim().to_lowercase(), &first.to_lowercase())
        <= usize::from(first.chars().count() > 2)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whoever_has_only_texted_is_named_by_their_digits() {
        let name = crate::reaching::name_of_texter("+14155550199");
        assert!(!begins_with_first_name("Phone", &name) && !is_in("I phone you", &name));
        assert!(begins_with_first_name("Phone 0199", &name) && is_in("that was for 0199", &name));
    }
}
