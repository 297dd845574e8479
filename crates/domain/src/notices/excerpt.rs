//! Chooses which of a customer's words a notification quotes.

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

/// An event's two quotes of the same messages.
#[derive(Debug, PartialEq, Eq)]
pub struct Quotes {
    pub preview: String,
    /// Empty if `preview` has the whole text.
    pub excerpt: String,
}

impl Quotes {
    /// A bare "URGENT" is left out, unless that's all there is.
    pub fn new(messages: &[String]) -> Self {
        let is_described = messages.len() > 1 && !messages.iter().all(|message| is_acceptance(message));
        let messages: Vec<&str> = messages
            .iter()
            .map(String::as_str)
            .filter(|message| !is_described || !is_acceptance(message))
            .collect();

        let excerpt = join(&messages, EXCERPT_CHARS, whole_words);
        if excerpt.chars().count() <= PREVIEW_CHARS {
            return Self { preview: excerpt, excerpt: String::new() };
        }
        Self { preview: join(&messages, PREVIEW_CHARS, preview), excerpt }
    }

    pub fn longest(&self) -> &str {
        if self.excerpt.is_empty() { &self.preview } else { &self.excerpt }
    }
}

/// Always includes the first message, which says what's wrong, and the latest, which may be the important one.
fn join(messages: &[&str], chars_max: usize, shorten: fn(&str, usize) -> String) -> String {
    let Some((first, later)) = messages.split_first() else { return String::new() };
    let room = chars_max - single_line(first).take(FIRST_CHARS_MIN).count();

    let mut tail = String::new();
    for message in later.iter().rev() {
        let longer = format!("{SEPARATOR}{}{tail}", shorten(message, room - SEPARATOR.len()));
        if longer.chars().count() > room {
            break;
        }
        tail = longer;
    }

    shorten(first, chars_max - tail.chars().count()) + &tail
}

pub(super) fn whole_words(text: &str, chars_max: usize) -> String {
    let line: String = single_line(text).take(chars_max + 1).collect();
    if line.chars().count() <= chars_max {
        return line;
    }
    let limit = line.chars().take(chars_max.saturating_sub(ELLIPSIS.len())).map(char::len_utf8).sum();
    format!("{}{ELLIPSIS}", &line[..word_end(&line, limit)])
}

/// The end of the last whole word within `limit` bytes. Half of a house number or a price would mislead.
pub(super) fn word_end(text: &str, limit: usize) -> usize {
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

    fn quotes(messages: &[&str]) -> Quotes {
        Quotes::new(&messages.iter().map(|message| (*message).to_owned()).collect::<Vec<_>>())
    }

    #[test]
    fn excerpt_has_300_characters_and_ends_at_a_word() {
        let whole = "water ".repeat(49) + "heater";
        assert_eq!(quotes(&[&whole]).excerpt, whole);
        assert_eq!(quotes(&[&whole]).preview.chars().count(), PREVIEW_CHARS);
        assert!(quotes(&[&(whole + " leaks")]).excerpt.ends_with(" water..."));
        assert_eq!(quotes(&[&format!("a {}", "水".repeat(400))]).excerpt.chars().count(), EXCERPT_CHARS);
    }

    #[test]
    fn first_and_latest_messages_are_always_quoted() {
        assert_eq!(quotes(&["It drips", "URGENT", "12 Elm Street"]).longest(), "It drips / 12 Elm Street");
        let long = "water ".repeat(60);
        let Quotes { preview, excerpt } =
            quotes(&[&long, "where is the valve", &long, "it hit the fuse box"]);
        for (quote, limit) in [(preview, PREVIEW_CHARS), (excerpt, EXCERPT_CHARS)] {
            assert!(quote.starts_with("water ") && quote.ends_with("... / it hit the fuse box"), "{quote}");
            assert!(quote.chars().count() <= limit);
        }
    }
}
