//! Short labels and quotes that identify customers and messages in a text.

use crate::text::line::single_line;
use crate::text::simplify::simplify;

/// Short enough for six customers to fit into a text.
const NAME_CHARS: usize = 14;
/// Maximum length of a message excerpt, and of a name shown with it.
const SHORT_EXCERPT_CHARS: usize = 10;
/// Maximum excerpt length when only one customer is listed.
const LONG_EXCERPT_CHARS: usize = 40;
/// A text shows all of these as `"`.
pub(crate) const QUOTE_MARKS: [char; 10] = ['"', '“', '”', '„', '‟', '″', '‶', '«', '»', '＂'];

/// The customer's name, or an excerpt of their last message if they have none. Both if `is_ambiguous`.
/// Only stored questions from earlier releases have these excerpts, and erasure must still find them.
pub fn label(name: Option<&str>, last_message: Option<&str>, is_ambiguous: bool) -> String {
    let first = |text, chars| single_line(text).take(chars).collect::<String>();
    let excerpt =
        last_message.map(|excerpt| format!("\"{}\"", first(excerpt, SHORT_EXCERPT_CHARS).trim_end()));
    match (name, excerpt) {
        (Some(name), Some(excerpt)) if is_ambiguous => {
            format!("{} ({excerpt})", first(name, SHORT_EXCERPT_CHARS))
        }
        (Some(name), _) => first(name, NAME_CHARS),
        (None, excerpt) => excerpt.unwrap_or_else(|| "the customer".to_owned()),
    }
}

/// The customer's name, shortened to fit in a question, or "the customer".
pub fn short_name(name: Option<&str>) -> String {
    let is_ambiguous = false;
    label(name, None, is_ambiguous)
}

/// Customers type their own names, so the part that could pass for one of our choices is quoted: `Kim "2 Oak St"`.
pub fn escape_name(name: &str) -> String {
    let is_syntax = |&(at, c): &(usize, char)| {
        let stands_alone = !name[..at].ends_with(char::is_alphanumeric)
            && !name[at + c.len_utf8()..].starts_with(char::is_alphanumeric);
        let may_be_choice = c.is_numeric() && (stands_alone || name[..at].ends_with(", "));
        may_be_choice || matches!(c, '?' | '？' | '؟') || QUOTE_MARKS.contains(&c)
    };
    let Some((at, _)) = name.char_indices().find(is_syntax) else { return name.to_owned() };

    let start = name[..at].trim_end_matches([' ', ',']);
    let rest = escape_quotes(&name[at..]);
    format!("{start} \"{rest}\"").trim_start().to_owned()
}

/// An inch mark would seem to end our quote, and make the words after it look like ours.
pub fn escape_quotes(words: &str) -> String {
    words.replace(QUOTE_MARKS, "''")
}

/// Tells apart customers in a question.
pub fn quote_briefly(message: &str) -> String {
    quote(message, LONG_EXCERPT_CHARS / 2)
}

/// Labels a single customer with an excerpt of their message.
pub fn quote_excerpt(excerpt: &str) -> String {
    quote(excerpt, LONG_EXCERPT_CHARS)
}

/// Quotes the whole words that fit in `chars_max`. Only a first word that's too long is cut.
pub fn quote(text: &str, chars_max: usize) -> String {
    let mut line: String = single_line(text.trim_end_matches('.')).take(chars_max + 1).collect();
    if let Some((limit, _)) = line.char_indices().nth(chars_max) {
        line = format!("{}...", line[..line.rfind(' ').unwrap_or(limit)].trim_end_matches([',', '.']));
    }
    format!("\"{}\"", line.trim_end())
}

/// Byte length of the common whole-word prefix; 0 if it covers one of the texts entirely.
pub fn common_prefix_len(all: &[&str]) -> usize {
    let Some((first, others)) = all.split_first() else { return 0 };
    let ends = first.match_indices(char::is_whitespace).map(|(at, space)| at + space.len());
    let is_same = |end: &usize| others.iter().all(|other| other.get(..*end) == first.get(..*end));
    let same = ends.take_while(is_same).last().unwrap_or_default();
    if all.iter().all(|excerpt| excerpt.len() > same) { same } else { 0 }
}

/// Whether two names look the same in a question.
pub(crate) fn is_same(one: &str, other: &str) -> bool {
    simplify(&short_name(Some(one))) == simplify(&short_name(Some(other)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn label_uses_name_or_message_excerpt() {
        for (name, text, is_ambiguous, expected) in [
            (Some("María Fernández-Gómez"), "My boiler\nis cold", false, "María Fernánde"),
            (Some("María Fernández-Gómez"), "My boiler\nis cold", true, "María Fern (\"My boiler\")"),
            (None, "  tap\n\ndrips a lot", false, "\"tap drips\""),
        ] {
            assert_eq!(label(name, Some(text), is_ambiguous), expected);
        }
    }

    #[test]
    fn name_cannot_look_like_a_choice() {
        for (name, expected) in [
            ("Kim, 2 Oak St", r#"Kim "2 Oak St""#),
            ("Lee, 2B Elm", r#"Lee "2B Elm""#),
            ("Al? Yes", r#"Al "? Yes""#),
            ("２ Ben", r#""２ Ben""#),
            ("Al», 2 Ben", r#"Al "'', 2 Ben""#),
            ("Phone 0199", "Phone 0199"),
            ("A1 Roofing, Inc.", "A1 Roofing, Inc."),
        ] {
            assert_eq!(escape_name(name), expected);
        }
    }

    #[test]
    fn common_prefix_ends_at_word_boundary() {
        assert_eq!(common_prefix_len(&["Hello, my sink leaks", "Hello, my tap drips"]), "Hello, my ".len());
        assert_eq!(common_prefix_len(&["Hello", "Hello, my tap drips"]), 0);
        assert_eq!(common_prefix_len(&["Hello you", "Hello you"]), "Hello ".len());
        assert_eq!(common_prefix_len(&["Ünal ruft an", "Über uns"]), 0);
    }
}
