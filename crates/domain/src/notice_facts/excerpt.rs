//! Chooses which of a customer's words a notification quotes.

use serde::{Deserialize, Serialize};

use crate::text::line::{SEPARATOR, preview, single_line};
use crate::urgency::offer::is_acceptance;

pub const EXCERPT_CHARS: usize = 300;
/// The limit of an event's `preview`.
pub const PREVIEW_CHARS: usize = 200;
const ELLIPSIS: &str = "...";
/// The first message keeps this much, however long the later ones are.
const FIRST_CHARS_MIN: usize = 60;
/// A longer run without spaces is cut anywhere, since some languages use none.
const WORD_CHARS_MAX: usize = 20;

/// One of a customer's messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    /// `None` if the event didn't say which message it is.
    pub seq: Option<i64>,
    pub words: String,
}

impl Quote {
    pub fn new(seq: Option<i64>, message: &str) -> Self {
        Self { seq, words: whole_words(message, EXCERPT_CHARS) }
    }

    pub fn extent(&self) -> Option<QuoteExtent> {
        Some(QuoteExtent { seq: self.seq?, bytes: self.words.len() })
    }
}

/// How much of which message a quote has. A long message is cut to fit, and its end may be the address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuoteExtent {
    pub seq: i64,
    pub bytes: usize,
}

impl QuoteExtent {
    pub const fn covers(self, other: Self) -> bool {
        self.seq == other.seq && self.bytes >= other.bytes
    }
}

/// The quotes that a notification has room for, shortened to fit.
pub fn fit_excerpt(quotes: &[Quote]) -> Vec<Quote> {
    fit(quotes, EXCERPT_CHARS, whole_words)
}

/// Like [`fit_excerpt`], for an event's `preview`.
pub fn fit_preview(quotes: &[Quote]) -> Vec<Quote> {
    fit(quotes, PREVIEW_CHARS, preview)
}

pub fn join(quotes: &[Quote]) -> String {
    Vec::from_iter(quotes.iter().map(|quote| quote.words.as_str())).join(SEPARATOR)
}

/// Always includes the first message, which says what's wrong, and the latest, which may be the important one. A bare
/// "URGENT" is left out, unless that's all there is.
fn fit(quotes: &[Quote], chars_max: usize, shorten: fn(&str, usize) -> String) -> Vec<Quote> {
    let is_described = quotes.len() > 1 && !quotes.iter().all(|quote| is_acceptance(&quote.words));
    let mut quotes = quotes.iter().filter(|quote| !is_described || !is_acceptance(&quote.words));
    let Some(first) = quotes.next() else { return Vec::new() };

    let shortened = |quote: &Quote, chars| Quote { seq: quote.seq, words: shorten(&quote.words, chars) };
    let room = chars_max - first.words.chars().take(FIRST_CHARS_MIN).count();

    let mut kept = Vec::new();
    let mut used = 0;
    for later in quotes.rev().map(|quote| shortened(quote, room - SEPARATOR.len())) {
        let chars = SEPARATOR.len() + later.words.chars().count();
        if used + chars > room {
            break;
        }
        used += chars;
        kept.push(later);
    }

    kept.push(shortened(first, chars_max - used));
    kept.reverse();
    kept
}

pub(crate) fn whole_words(text: &str, chars_max: usize) -> String {
    let line: String = single_line(text).take(chars_max + 1).collect();
    if line.chars().count() <= chars_max {
        return line;
    }
    let limit = line.chars().take(chars_max.saturating_sub(ELLIPSIS.len())).map(char::len_utf8).sum();
    format!("{}{ELLIPSIS}", &line[..word_end(&line, limit)])
}

/// The end of the last whole word within `limit` bytes. Half of a house number or a price would mislead.
pub(crate) fn word_end(text: &str, limit: usize) -> usize {
    if text[limit..].starts_with(' ') {
        return limit;
    }
    text[..limit]
        .rfind(' ')
        .filter(|space| text[*space..limit].chars().count() <= WORD_CHARS_MAX)
        .unwrap_or(limit)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn quotes(messages: &[&str]) -> Vec<Quote> {
        (1..).zip(messages).map(|(seq, message)| Quote::new(Some(seq), message)).collect()
    }

    fn excerpt(messages: &[&str]) -> String {
        join(&fit_excerpt(&quotes(messages)))
    }

    #[test]
    fn excerpt_has_300_characters_and_ends_at_a_word() {
        let whole = "water ".repeat(49) + "heater";
        assert_eq!(excerpt(&[&whole]), whole);
        assert_eq!(join(&fit_preview(&quotes(&[&whole]))).chars().count(), PREVIEW_CHARS);
        assert!(excerpt(&[&(whole + " leaks")]).ends_with(" water..."));
        assert_eq!(excerpt(&[&format!("a {}", "水".repeat(400))]).chars().count(), EXCERPT_CHARS);
    }

    #[test]
    fn first_and_latest_messages_are_always_quoted() {
        assert_eq!(excerpt(&["It drips", "URGENT", "12 Elm Street"]), "It drips / 12 Elm Street");

        let long = "water ".repeat(60);
        let all = quotes(&[&long, "where is the valve", &long, "it hit the fuse box"]);
        for (kept, limit) in [(fit_preview(&all), PREVIEW_CHARS), (fit_excerpt(&all), EXCERPT_CHARS)] {
            assert_eq!(Vec::from_iter(kept.iter().filter_map(|quote| quote.seq)), [1, 4]);
            assert!(
                join(&kept).ends_with("... / it hit the fuse box") && join(&kept).chars().count() <= limit
            );
        }
    }
}
