//! A customer with no name is known by their digits and opening words: `3006 "Sam its Mike. Drywall..."`.

use super::recovery::without_delay_note;
use super::removal::MESSAGE_REMOVED;
use crate::conversations::markers::{
    ANSWERED_CALL, FORM_PREFIX, MISSED_CALL_PREFIX, OPTED_OUT_PREFIX, WORDLESS_EMERGENCY,
};
use crate::conversations::visitor_name::is_placeholder_name;
use crate::text::labels::{escape_quotes, quote};

/// Enough to get past a greeting, while three choices fit into two segments.
pub const OPENING_CHARS: usize = 36;
/// Customers introduce themselves within this many messages.
pub const OPENING_MESSAGES: i64 = 5;
/// A shorter message, such as "Hi there", could be anyone's.
const DISTINCTIVE_CHARS: usize = 15;
const MARKERS: [&str; 5] =
    [OPTED_OUT_PREFIX, WORDLESS_EMERGENCY, MISSED_CALL_PREFIX, ANSWERED_CALL, FORM_PREFIX];

pub fn is_nameless(name: Option<&str>) -> bool {
    name.is_none_or(is_placeholder_name)
}

/// A message without what Deskbell added to it, such as "(Missed call)".
pub fn without_markers(body: &str) -> &str {
    let body = without_delay_note(body);
    let words = MARKERS.iter().find_map(|marker| body.strip_prefix(marker)).unwrap_or(body).trim();
    if words == MESSAGE_REMOVED { "" } else { words }
}

/// The words to know a customer by. `None` if their first messages have none.
pub fn choose_opening(first_messages: &[String]) -> Option<&str> {
    let worded = || first_messages.iter().map(|body| without_markers(body)).filter(|words| !words.is_empty());
    worded()
        .find(|words| words.chars().count() >= DISTINCTIVE_CHARS)
        .or_else(|| worded().max_by_key(|words| words.len()))
}

/// A much longer message after a short opening, such as "Is this the plumber?", probably describes the job.
pub fn choose_detail(first_messages: &[String]) -> Option<&str> {
    let opening = choose_opening(first_messages).filter(|opening| opening.chars().count() < OPENING_CHARS)?;
    first_messages.iter().map(|body| without_markers(body)).find(|words| words.len() > 2 * opening.len())
}

/// `None` if the customer has a name, or `opening` has no words.
pub fn nameless_label(name: Option<&str>, opening: &str, chars_max: usize) -> Option<String> {
    if !is_nameless(name) {
        return None;
    }

    let words = quote_opening(opening, chars_max)?;
    let Some(placeholder) = name else { return Some(words) };
    let digits = placeholder.find(|c: char| c.is_ascii_digit()).map_or(placeholder, |at| &placeholder[at..]);
    Some(format!("{digits} {words}"))
}

/// `None` if the message has no words.
pub fn quote_opening(opening: &str, chars_max: usize) -> Option<String> {
    let words = escape_quotes(without_markers(opening));
    (!words.is_empty()).then(|| quote(&words, chars_max))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn label_has_digits_and_the_customers_own_words() {
        for (name, messages, expected) in [
            (Some("Phone 0199"), &["(Missed call) It's Ada"][..], Some(r#"0199 "It's Ada""#)),
            (
                Some("Phone 0199"),
                &["(Answered call)", "Hi", "My kitchen sink drips"],
                Some(r#"0199 "My kitchen sink...""#),
            ),
            (Some("Hidden number"), &["(Missed call) A 2\" pipe"], Some(r#"Hidden number "A 2'' pipe""#)),
            (None, &["(Form) New fence"], Some(r#""New fence""#)),
            (Some("Phone 0199"), &[WORDLESS_EMERGENCY], None),
            (Some("Ada"), &["It drips"], None),
        ] {
            let messages: Vec<_> = messages.iter().map(ToString::to_string).collect();
            let label = choose_opening(&messages).and_then(|opening| nameless_label(name, opening, 20));
            assert_eq!(label.as_deref(), expected);
        }
    }
}
