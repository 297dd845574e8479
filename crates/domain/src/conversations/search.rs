//! Case- and accent-insensitive search that does not depend on the database's locale.

mod words;

use std::cmp::Reverse;
use std::ops::RangeInclusive;

use serde::Serialize;
use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::decompose_canonical;
use uuid::Uuid;

pub use self::words::{DIGITS_MIN, SIGNIFICANT_DIGITS, Term, TermGroup};
use crate::text::clean_input::normalize_digits;
use crate::text::simplify::PHRASE_LIGATURES;

/// Latin, Greek, Cyrillic and Arabic with their accented letters, and quotation marks.
const FOLDABLE_RANGES: [RangeInclusive<char>; 2] = [' '..='\u{6ff}', '\u{1e00}'..='\u{201f}'];
/// Characters shown before and after a match. An inbox row fits about 40.
const SNIPPET_CONTEXT: (usize, usize) = (16, 80);
/// A longer chat is still found, but may have no snippet.
const SNIPPET_SOURCE_BYTES_MAX: usize = 40_000;
/// Keeps a document within PostgreSQL's limit of 1 MB. Real chats stay far below it.
const WORDS_MAX_BYTES: usize = 300_000;

/// What the index stores for a text.
#[derive(Debug)]
pub struct SearchDocument {
    /// Distinct words of letters and digits, separated by spaces.
    pub words: String,
    pub content: String,
}

impl SearchDocument {
    pub fn new(text: &str) -> Self {
        let content = normalize(text);
        let mut words = Vec::from_iter(words::in_document(&content)).join(" ");
        words.truncate(words.floor_char_boundary(WORDS_MAX_BYTES));
        Self { words, content }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchQuery {
    letters: Vec<char>,
    terms: Vec<TermGroup>,
}

/// A message or note to search in.
#[derive(Clone, Debug)]
pub struct SearchedText {
    pub id: Uuid,
    pub body: String,
}

/// A search match with its surrounding text. Render it as plain text, never as HTML.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SearchMatch {
    /// The ID of the message or note, or the chat's own ID for a match in its job details.
    #[cfg_attr(feature = "openapi", schema(value_type = String, format = Uuid, required = false))]
    pub id: Uuid,
    /// Whether the match is in a note or the job details instead of a message.
    pub in_note: bool,
    /// A few words before the match.
    pub before: String,
    /// The matching text, as originally written.
    pub found: String,
    /// The words after the match.
    pub after: String,
}

impl SearchQuery {
    pub fn new(text: &str) -> Self {
        let normalized = normalize(text);
        Self { letters: normalized.chars().collect(), terms: words::in_query(&normalized) }
    }

    /// The text to find in [`SearchDocument::content`].
    pub fn normalized(&self) -> String {
        self.letters.iter().collect()
    }

    /// The terms to find in [`SearchDocument::words`].
    pub fn terms(&self) -> &[TermGroup] {
        &self.terms
    }

    /// For each letter, the characters that match it. Assumes that the searched text has "ß" replaced by "ss".
    pub fn variants(&self) -> Vec<Vec<char>> {
        let mut all: Vec<Vec<char>> = self.letters.iter().map(|letter| vec![*letter]).collect();
        for written in FOLDABLE_RANGES.into_iter().flatten() {
            let letter = fold_char(written);
            for variants in all.iter_mut().filter(|known| known[0] == letter && letter != written) {
                variants.push(written);
            }
        }
        all
    }

    /// The first text that has the whole phrase, or else the one with the most terms, highlighting its longest.
    pub fn best_match(&self, messages: &[SearchedText], notes: &[SearchedText]) -> Option<SearchMatch> {
        let texts = || {
            within_budget(messages)
                .map(|text| (text, false))
                .chain(within_budget(notes).map(|text| (text, true)))
        };
        if let Some(phrase) = texts().find_map(|(text, in_note)| self.find_match(text, in_note)) {
            return Some(phrase);
        }

        let terms_in = |text: &str| -> Vec<&str> {
            let words = words::in_document(&normalize(text));
            self.terms
                .iter()
                .flat_map(TermGroup::terms)
                .filter(|term| words.iter().any(|word| term.matches(word)))
                .map(Term::as_str)
                .collect()
        };
        let (terms, text, in_note) = texts()
            .map(|(text, in_note)| (terms_in(&text.body), text, in_note))
            .min_by_key(|(terms, ..)| Reverse(terms.len()))?;

        let longest = terms.into_iter().max_by_key(|term| term.len())?;
        // A phone number may be written in groups.
        longest.char_indices().find_map(|(start, _)| Self::new(&longest[start..]).find_match(text, in_note))
    }

    /// The first match in a message or note.
    fn find_match(&self, source: &SearchedText, in_note: bool) -> Option<SearchMatch> {
        let text = &source.body;
        let (offsets, written): (Vec<usize>, Vec<char>) = folded_chars(text).unzip();
        let first = written.windows(self.letters.len().max(1)).position(|part| part == self.letters)?;
        let from = offsets[first];
        let last = offsets[first + self.letters.len() - 1];
        let to = offsets[first..].iter().copied().find(|offset| *offset > last).unwrap_or(text.len());
        let before = match text[..from].char_indices().rev().nth(SNIPPET_CONTEXT.0) {
            Some((cut, _)) => {
                let words = &text[cut..from];
                format!("…{}", words.split_once(' ').map_or(words, |(_, whole)| whole))
            }
            None => text[..from].to_owned(),
        };
        let after = text[to..].chars().take(SNIPPET_CONTEXT.1).collect();
        Some(SearchMatch { id: source.id, in_note, before, found: text[from..to].to_owned(), after })
    }
}

fn within_budget(texts: &[SearchedText]) -> impl Iterator<Item = &SearchedText> {
    let mut bytes = 0;
    texts.iter().take_while(move |text| {
        bytes += text.body.len();
        bytes <= SNIPPET_SOURCE_BYTES_MAX
    })
}

fn normalize(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let text = normalize_digits(text).replace(PHRASE_LIGATURES, " ");
    folded_chars(&text.nfkc().collect::<String>()).map(|(_, letter)| letter).collect()
}

/// The text's normalized characters, each with its byte offset.
fn folded_chars(text: &str) -> impl Iterator<Item = (usize, char)> {
    let is_accent = |written: char| matches!(written, '\u{300}'..='\u{36f}' | '\u{64b}'..='\u{652}');
    text.char_indices().filter(move |(_, written)| !is_accent(*written)).flat_map(|(offset, written)| {
        let (letter, times) = if written == 'ß' { ('s', 2) } else { (fold_char(written), 1) };
        std::iter::repeat_n((offset, letter), times)
    })
}

fn fold_char(written: char) -> char {
    if written.is_ascii() {
        return written.to_ascii_lowercase();
    }
    if !FOLDABLE_RANGES.iter().any(|range| range.contains(&written)) {
        return written;
    }

    let mut base = None;
    decompose_canonical(written, |part| base = base.or(Some(part)));
    match base.and_then(|base| base.to_lowercase().next()).unwrap_or(written) {
        // These have no Unicode decomposition.
        'ø' => 'o',
        'ł' => 'l',
        'đ' => 'd',
        'ı' => 'i',
        'ς' => 'σ',
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        letter => letter,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn message(body: &str) -> SearchedText {
        SearchedText { id: Uuid::nil(), body: body.to_owned() }
    }

    fn highlight(search: &str, text: &str) -> Option<String> {
        let hit = SearchQuery::new(search).best_match(&[message(text)], &[])?;
        Some(format!("{}[{}]{}", hit.before, hit.found, hit.after))
    }

    #[test]
    fn match_preserves_original_spelling() {
        for (search, text, expected) in [
            ("jose", "Ask for JOSÉ, please", "Ask for [JOSÉ], please"),
            ("josé", "Jose\u{301} is in", "[Jose\u{301}] is in"),
            ("strasse 1", "Hauptstraße 12", "Haupt[straße 1]2"),
            ("leak heater", "My heater is leaking", "My [heater] is leaking"),
            ("2125550151", "At 212-555-0151", "At 212-555-[0151]"),
            ("stras", "Straße", "[Straß]e"),
            (
                "key",
                "We are out all day, but the spare key is under the mat",
                "…but the spare [key] is under the mat",
            ),
        ] {
            assert_eq!(highlight(search, text).as_deref(), Some(expected));
        }
        assert_eq!([highlight("jose", "Josh"), highlight("\u{301}", "José")], [None, None]);
    }

    #[test]
    fn gibberish_adds_a_bounded_number_of_words() {
        for separator in ["", " ", "x "] {
            let gibberish =
                (10_000..20_000).map(|number| number.to_string()).collect::<Vec<_>>().join(separator);
            let document = SearchDocument::new(&format!("Zoe\n212-555-0151\n{gibberish}"));
            let words: Vec<_> = document.words.split(' ').collect();
            assert!(words.len() <= 4_000 && words.contains(&"zoe") && words.contains(&"125550151"));
        }
    }

    #[test]
    fn ligatures_and_long_chats_do_not_multiply_the_work() {
        let text = "\u{fdfa}".repeat(4_000);
        assert!(SearchDocument::new(&text).content.len() <= text.len());
        let mut messages = vec![message(&text); 4];
        messages.push(message("Kitchen leak"));
        assert_eq!(SearchQuery::new("leak").best_match(&messages, &[]), None);
    }
}
