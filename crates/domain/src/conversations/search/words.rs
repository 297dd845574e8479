//! Splits normalized text into words, so that both databases index and match the same ones.

use std::collections::BTreeSet;

/// This many trailing digits identify a number, with or without its country code.
pub const SIGNIFICANT_DIGITS: usize = 9;
/// Fewer digits may be a house number or a price.
pub const DIGITS_MIN: usize = 4;
/// A shorter word would be the start of too many others.
const PREFIX_CHARS_MIN: usize = 3;
const WORD_CHARS_MAX: usize = 50;
/// Every word of a document costs time in the write transaction. 200 real messages have far fewer.
const WORDS_MAX: usize = 3_000;
const ENDINGS_MAX: usize = 1_000;
/// Enough for three phone numbers in a row.
const RUN_DIGITS_MAX: usize = 45;

/// One word of a search. It has only letters and digits, so it's safe in any query syntax.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term(String);

/// A part of a search that the customer may have written as one word or as several, such as "a/c" or "1420 12".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TermGroup {
    joined: Term,
    /// Empty for a single word or an email address.
    parts: Vec<Term>,
}

impl TermGroup {
    /// Writes the condition in a database's query syntax.
    pub fn to_query(&self, term: impl Fn(&Term) -> String, and: &str, or: &str) -> String {
        let joined = term(&self.joined);
        let parts: Vec<_> = self.parts.iter().map(term).collect();
        if parts.is_empty() { joined } else { format!("({joined}{or}({}))", parts.join(and)) }
    }

    pub(super) fn terms(&self) -> impl Iterator<Item = &Term> {
        self.parts.iter().chain([&self.joined])
    }
}

impl Term {
    fn new(word: &str) -> Self {
        let mut word = bare(word);
        if is_number(&word) {
            word.drain(..word.len().saturating_sub(SIGNIFICANT_DIGITS));
        }
        Self(word)
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether it also matches longer words, as "leak" matches "leaking".
    pub fn is_prefix(&self) -> bool {
        self.0.chars().count() >= if is_number(&self.0) { DIGITS_MIN } else { PREFIX_CHARS_MIN }
    }

    pub(super) fn matches(&self, word: &str) -> bool {
        if self.is_prefix() { word.starts_with(&self.0) } else { word == self.0 }
    }
}

/// Besides plain words, includes each compound without its punctuation, and every ending of a phone number.
pub(super) fn in_document(text: &str) -> BTreeSet<String> {
    let all = compounds(text).flat_map(|compound| plain_words(compound).chain([compound])).map(bare);
    let endings = text.split(|c: char| c.is_alphabetic() || c == '\n').flat_map(|run| {
        let digits: String = run.chars().filter(char::is_ascii_digit).take(RUN_DIGITS_MAX).collect();
        let starts = 0..(digits.len() + 1).saturating_sub(DIGITS_MIN);
        starts.map(move |start| digits[start..].chars().take(SIGNIFICANT_DIGITS).collect())
    });
    let mut words = first_distinct(all, WORDS_MAX);
    words.extend(first_distinct(endings, ENDINGS_MAX));
    words
}

fn first_distinct(words: impl Iterator<Item = String>, limit: usize) -> BTreeSet<String> {
    let mut distinct = BTreeSet::new();
    for word in words.filter(|word| !word.is_empty()) {
        if distinct.insert(word) && distinct.len() == limit {
            break;
        }
    }
    distinct
}

/// Adjacent numbers form one group, since they may be a phone number.
pub(super) fn in_query(text: &str) -> Vec<TermGroup> {
    let compounds: Vec<&str> = compounds(text).filter(|compound| !bare(compound).is_empty()).collect();
    let groups = compounds.chunk_by(|one, next| is_number(&bare(one)) && is_number(&bare(next)));
    groups
        .map(|group| {
            let text = group.join(" ");
            let mut parts: Vec<_> = plain_words(&text).map(Term::new).collect();
            if parts.len() == 1 || text.trim_matches('@').contains('@') {
                parts.clear();
            }
            TermGroup { joined: Term::new(&text), parts }
        })
        .collect()
}

fn plain_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Such as "o'neill", "a/c", or an email address.
fn compounds(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && !"'@._+-/".contains(c))
}

fn bare(word: &str) -> String {
    word.chars().filter(|c| c.is_alphanumeric()).take(WORD_CHARS_MAX).collect()
}

fn is_number(word: &str) -> bool {
    word.bytes().all(|byte| byte.is_ascii_digit())
}
