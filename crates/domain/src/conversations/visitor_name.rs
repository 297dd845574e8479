//! A customer with no name and no number is `Visitor 4821`, so that staff have something to type.
//!
//! The name is derived and never stored. `web/core/src/conversations/customer-name.ts` derives the same one.

use crate::ids::ConversationId;

const PREFIX: &str = "Visitor ";
const DIGITS: u32 = 4;
/// Tells apart the rare chats whose usual digits are the same.
const LONG_DIGITS: u32 = 6;
const PHONE_DIGITS: usize = 4;

pub fn visitor_name(chat: ConversationId) -> String {
    format!("{PREFIX}{}", visitor_digits(chat))
}

pub(crate) fn is_visitor_name(name: &str) -> bool {
    let is_digits =
        |rest: &str| rest.len() == DIGITS as usize && rest.bytes().all(|byte| byte.is_ascii_digit());
    name.strip_prefix(PREFIX).is_some_and(is_digits)
}

pub(crate) fn visitor_digits(chat: ConversationId) -> String {
    digits_of(chat, DIGITS)
}

pub(crate) fn long_visitor_digits(chat: ConversationId) -> String {
    digits_of(chat, LONG_DIGITS)
}

/// They come from the ID's random end, and never start with the `0` that's a command.
fn digits_of(chat: ConversationId, count: u32) -> String {
    let [.., a, b, c, d] = chat.as_uuid().into_bytes();
    let lowest = 10_u32.pow(count - 1);
    (lowest + u32::from_be_bytes([a, b, c, d]) % (9 * lowest)).to_string()
}

/// "Phone 0199", which is short enough to type. An empty number is a hidden one.
pub fn sms_sender_name(e164: &str) -> String {
    if e164.is_empty() {
        return "Hidden number".to_owned();
    }
    format!("Phone {}", e164.get(e164.len().saturating_sub(PHONE_DIGITS)..).unwrap_or(e164))
}

/// Whether it's "Phone 0199", "Hidden number", or "Visitor 4821".
pub fn is_placeholder_name(name: &str) -> bool {
    is_visitor_name(name) || name == sms_sender_name(name.trim_start_matches(|c: char| !c.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The admin panel's test has the same examples.
    #[test]
    fn name_has_four_digits_from_the_end_of_the_id() {
        for (id, expected) in [
            ("019b0000-0000-7000-8000-000000000000", "Visitor 1000"),
            ("019b0000-0000-7000-8000-abcd00000eed", "Visitor 4821"),
            ("019b0000-0000-7000-8000-0000ffffffff", "Visitor 6295"),
        ] {
            assert_eq!(visitor_name(id.parse().unwrap()), expected);
            assert!(is_visitor_name(expected));
        }
        assert!(!is_visitor_name("Visitor Center"));
    }
}
