//! Matches customers' names in hastily typed replies.

use crate::notices::templates::sent_forms;
use crate::text::simplify::simplify;

/// The fewest letters that identify a name.
const MIN_NAME_LETTERS: usize = 3;
/// The name prefix of customers who have only texted: "Phone 0199".
const SMS_CUSTOMER_PREFIX: &str = "phone";
/// Names that are also ordinary words.
const COMMON_WORDS: [&str; 5] = [SMS_CUSTOMER_PREFIX, "the", "will", "may", "mark"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum NameMatch {
    /// The words are prefixes of the name's parts: "Jose N", "ann" for Anna.
    Prefix,
    /// The words are whole parts of the name: "ann" for Ann, "to Ivan".
    Exact,
}

/// `None` unless the words are only the name, as written or as transliterated in our texts.
pub(super) fn match_name(words: &str, name: &str) -> Option<NameMatch> {
    sent_forms(name).iter().filter_map(|name| match_spelling(words, name)).max()
}

fn match_spelling(words: &str, name: &str) -> Option<NameMatch> {
    let (words, name) = (simplify(words), simplify(name));
    let begins_part = |word: &str| name.split_whitespace().any(|part| part.starts_with(word));
    let is_part = |word: &str| name.split_whitespace().any(|part| part == word);
    let mut words = words.split_whitespace().skip_while(|word| matches!(*word, "to" | "for")).peekable();
    let first = *words.peek()?;
    let is_distinctive = is_part(first) || (first.chars().count() >= MIN_NAME_LETTERS && begins_part(first));
    let words: Vec<&str> = words.collect();
    if words.iter().all(|word| is_part(word)) {
        return Some(NameMatch::Exact);
    }
    (is_distinctive && words.iter().all(|word| begins_part(word))).then_some(NameMatch::Prefix)
}

/// Requires the whole first name: "Mon" may be a day, and "Price" may not be a surname.
pub(super) fn begins_with_first_name(words: &str, name: &str) -> bool {
    let words = simplify(words);
    let first = words.split_whitespace().find(|word| !matches!(*word, "to" | "for"));
    words.trim() != SMS_CUSTOMER_PREFIX
        && sent_forms(name).iter().any(|name| simplify(name).split_whitespace().next() == first)
}

/// Whether the text is a question addressed to `name`: "Leo, can you take this one?"
pub(super) fn is_question_to(words: &str, name: &str) -> bool {
    let (words_folded, name) = (simplify(words), simplify(name));
    let first = words_folded.split_whitespace().next().unwrap_or_default();
    let starts_with_name =
        first.chars().count() >= MIN_NAME_LETTERS && name.split_whitespace().next() == Some(first);
    starts_with_name && !COMMON_WORDS.contains(&first) && words.contains(['?', '؟'])
}

/// Whether the text contains any part of `name`.
pub(super) fn mentions(words: &str, name: &str) -> bool {
    let words = simplify(words);
    sent_forms(name).iter().any(|name| {
        let name = simplify(name);
        let mut distinctive_parts =
            name.split_whitespace().filter(|part| part.chars().count() >= MIN_NAME_LETTERS);
        distinctive_parts.any(|part| !COMMON_WORDS.contains(&part) && words.contains(&format!(" {part} ")))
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
    fn sms_only_customer_is_matched_by_digits() {
        let name = crate::offline_replies::sms_sender_name("+14155550199");
        assert!(!begins_with_first_name("Phone", &name) && !mentions("I phone you", &name));
        assert!(begins_with_first_name("Phone 0199", &name) && mentions("that was for 0199", &name));
    }
}
