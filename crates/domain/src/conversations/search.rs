//! Case- and accent-insensitive search that does not depend on the database's locale.

use std::ops::RangeInclusive;

use serde::Serialize;
use unicode_normalization::char::{decompose_canonical, is_combining_mark};

/// Latin, Greek, Cyrillic and Arabic with their accented letters, and quotation marks.
const FOLDABLE_RANGES: [RangeInclusive<char>; 2] = [' '..='\u{6ff}', '\u{1e00}'..='\u{201f}'];
/// Characters shown before and after a match. An inbox row fits about 40.
const SNIPPET_CONTEXT: (usize, usize) = (16, 80);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchQuery(Vec<char>);

/// A search match with its surrounding text. Render it as plain text, never as HTML.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[cfg_attr(feature = "openapi", schema(as = Hit))]
pub struct SearchMatch {
    /// Whether the match is in a note instead of a message.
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
        Self(folded_chars(text).map(|(_, letter)| letter).collect())
    }

    /// For each letter, the characters that match it. Assumes that the searched text has "ß" replaced by "ss".
    pub fn variants(&self) -> Vec<Vec<char>> {
        let mut all: Vec<Vec<char>> = self.0.iter().map(|letter| vec![*letter]).collect();
        for written in FOLDABLE_RANGES.into_iter().flatten() {
            let letter = fold_char(written);
            for variants in all.iter_mut().filter(|known| known[0] == letter && letter != written) {
                variants.push(written);
            }
        }
        all
    }

    /// `None` if the search is a single word.
    pub fn longest_word(&self) -> Option<Self> {
        let word = self.0.split(|letter| !letter.is_alphanumeric()).max_by_key(|word| word.len())?;
        (word.len() < self.0.len()).then(|| Self(word.to_vec()))
    }

    /// The first match in a message or note.
    pub fn find_match(&self, text: &str, in_note: bool) -> Option<SearchMatch> {
        let (offsets, written): (Vec<usize>, Vec<char>) = folded_chars(text).unzip();
        let first = written.windows(self.0.len().max(1)).position(|part| part == self.0)?;
        let (from, last) = (offsets[first], offsets[first + self.0.len() - 1]);
        let to = offsets[first..].iter().copied().find(|offset| *offset > last).unwrap_or(text.len());
        let before = match text[..from].char_indices().rev().nth(SNIPPET_CONTEXT.0) {
            Some((cut, _)) => {
                let words = &text[cut..from];
                format!("…{}", words.split_once(' ').map_or(words, |(_, whole)| whole))
            }
            None => text[..from].to_owned(),
        };
        let after = text[to..].chars().take(SNIPPET_CONTEXT.1).collect();
        Some(SearchMatch { in_note, before, found: text[from..to].to_owned(), after })
    }
}

/// The text's normalized characters, each with its byte offset.
fn folded_chars(text: &str) -> impl Iterator<Item = (usize, char)> {
    let is_accent = |written: char| is_combining_mark(written) && written <= '\u{36f}';
    text.char_indices().filter(move |(_, written)| !is_accent(*written)).flat_map(|(offset, written)| {
        let (letter, times) = if written == 'ß' { ('s', 2) } else { (fold_char(written), 1) };
        std::iter::repeat_n((offset, letter), times)
    })
}

fn fold_char(written: char) -> char {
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

    fn highlight(search: &str, text: &str) -> Option<String> {
        let hit = SearchQuery::new(search).find_match(text, false)?;
        Some(format!("{}[{}]{}", hit.before, hit.found, hit.after))
    }

    #[test]
    fn match_preserves_original_spelling() {
        for (search, text, expected) in [
            ("jose", "Ask for JOSÉ, please", "Ask for [JOSÉ], please"),
            ("josé", "Jose\u{301} is in", "[Jose\u{301}] is in"),
            ("strasse 1", "Hauptstraße 12", "Haupt[straße 1]2"),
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
}
