//! Takes a removed message's words out of the message, and out of the notices that quote it.
//!
//! Labels, receipts, and older notices don't record which messages they quote, so quotes are found by their words. They
//! may have been shortened, put on one line, joined to other messages, or wrapped in quotation marks.

use super::opening::without_markers;
use crate::conversations::markers::{
    FORM_PREFIX, MISSED_CALL_PREFIX, NUMBER_REMOVED_PREFIX, OPTED_OUT_PREFIX,
};
use crate::text::labels::QUOTE_MARKS;
use crate::text::line::SEPARATOR;

pub const MESSAGE_REMOVED: &str = "(Message removed)";
pub const NOTE_REMOVED: &str = "(Note removed)";
const ELLIPSIS: &str = "...";

/// What a removed message says instead. It keeps the prefix that shows staff how it arrived.
pub fn body_after_removal(body: &str) -> String {
    let prefixes = [MISSED_CALL_PREFIX, FORM_PREFIX, OPTED_OUT_PREFIX, NUMBER_REMOVED_PREFIX];
    match prefixes.into_iter().find(|prefix| body.starts_with(prefix)) {
        Some(prefix) => format!("{prefix} {MESSAGE_REMOVED}"),
        None => MESSAGE_REMOVED.to_owned(),
    }
}

/// Finds and replaces quotes of one message.
#[derive(Debug)]
pub struct Redactor {
    /// The message's characters that survive quoting.
    letters: Vec<char>,
}

impl Redactor {
    pub fn new(body: &str) -> Self {
        Self { letters: without_markers(body).chars().filter(|c| survives_quoting(*c)).collect() }
    }

    /// Returns whether any of the texts quoted the message. The same words within a longer message are left alone.
    pub fn redact_all(&self, texts: Vec<&mut String>) -> bool {
        let mut has_changed = false;
        for text in texts {
            has_changed |= self.redact(text);
        }
        has_changed
    }

    fn redact(&self, text: &mut String) -> bool {
        let mut has_changed = false;
        let mut at = 0;
        while let Some(next) = text[at..].chars().next() {
            let (before, rest) = text.split_at(at);
            match self.quote_len(before, rest) {
                Some(len) => {
                    text.replace_range(at..at + len, MESSAGE_REMOVED);
                    at += MESSAGE_REMOVED.len();
                    has_changed = true;
                }
                None => at += next.len_utf8(),
            }
        }
        has_changed
    }

    /// The length in bytes of the quote at the start of `rest`, if there is one.
    fn quote_len(&self, before: &str, rest: &str) -> Option<usize> {
        // A label can skip the words that two customers have in common.
        if before.strip_suffix(ELLIPSIS).is_some_and(|before| before.ends_with('"')) {
            return (0..self.letters.len()).find_map(|skipped| matching_len(rest, &self.letters[skipped..]));
        }

        // A parenthesis ends a prefix, such as "(photo)".
        let starts_quote =
            before.is_empty() || [SEPARATOR, "\"", ") "].iter().any(|end| before.ends_with(end));
        if starts_quote { matching_len(rest, &self.letters) } else { None }
    }
}

/// How much of `text` is all of `letters`, or else their beginning followed by an ellipsis.
fn matching_len(text: &str, letters: &[char]) -> Option<usize> {
    let mut longest = None;
    let in_text = text.char_indices().filter(|(_, c)| survives_quoting(*c));

    for (index, ((at, found), expected)) in in_text.zip(letters).enumerate() {
        if found != *expected {
            break;
        }

        let rest = &text[at + found.len_utf8()..];
        let after_gap = rest.trim_start_matches(|c| !survives_quoting(c));
        let gap = &rest[..rest.len() - after_gap.len()];

        let is_whole = index + 1 == letters.len();
        let ends_quote = after_gap.is_empty() || after_gap.starts_with(['/', '(']) || gap.contains('"');
        if ends_quote && (is_whole || gap.contains(ELLIPSIS)) {
            longest = Some(text.len() - rest.trim_start_matches(['.', ',']).len());
        }
    }
    longest
}

/// Quoting collapses whitespace, rewrites quotation marks, and drops a final period or comma.
fn survives_quoting(c: char) -> bool {
    !c.is_whitespace() && !c.is_control() && !QUOTE_MARKS.contains(&c) && !matches!(c, '\'' | '.' | ',')
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::conversations::opening::quote_opening;
    use crate::notice_facts::excerpt::{Quote, fit_excerpt, fit_preview, join};

    fn redacted(message: &str, text: &str) -> String {
        let mut text = text.to_owned();
        Redactor::new(message).redact(&mut text);
        text
    }

    #[test]
    fn quotes_are_replaced_and_other_messages_are_kept() {
        for (message, text, expected) in [
            (
                "Card:\n4111 1111.",
                "It drips / Card: 4111 1111. / Thanks",
                "It drips / (Message removed) / Thanks",
            ),
            ("Card 4111 / 12 / 28", "Card 4111 / 12 / 28 / Thanks", "(Message removed) / Thanks"),
            ("(Missed call) Code 4321", "(Missed call) Code 4321", "(Missed call) (Message removed)"),
            ("Code 4321", "(photo) Code 4321", "(photo) (Message removed)"),
            ("A 2\" pipe, code 4321", r#"sent to "A 2'' pipe...""#, r#"sent to "(Message removed)""#),
            ("Hi, my code is 4321", r#"1 "...code is 4321""#, r#"1 "...(Message removed)""#),
            ("No", "No water / No / Piano", "No water / (Message removed) / Piano"),
            ("It drips a lot", "It drips", "It drips"),
            ("", "It drips", "It drips"),
        ] {
            assert_eq!(redacted(message, text), expected);
        }
    }

    #[test]
    fn removal_keeps_how_the_message_arrived() {
        assert_eq!(body_after_removal("(Form) Card: 4111"), "(Form) (Message removed)");
        assert_eq!(without_markers(&body_after_removal("(Missed call) Card 4111")), "");
    }

    proptest! {
        #[test]
        fn no_quote_keeps_a_digit(message in "[0-9]([0-9é👍'\"“.,/()]{0,30}[ \n]{1,2}){0,40}[0-9]") {
            let quotes = ["Hello", &message, "Thanks"].map(|words| Quote::new(None, words));
            for quote in [join(&fit_preview(&quotes)), join(&fit_excerpt(&quotes)), quote_opening(&message, 36).unwrap()] {
                let left = redacted(&message, &quote);
                prop_assert!(!left.contains(|c: char| c.is_ascii_digit()), "{quote} became {left}");
            }
        }
    }
}
