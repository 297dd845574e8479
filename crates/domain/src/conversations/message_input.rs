//! Message text and the contact details that customers enter.
//!
//! All of it is untrusted input. The types limit size and shape, and redact `Debug` to keep it out of logs.
//! They don't sanitize markup: always render the values as plain text.

mod customer_details;
mod email;

pub use customer_details::{ContactEmail, ContactPhone, CustomerName, DetailError, Locale, PageUrl};
pub use email::{find_email_address, is_same_mailbox, mailto_uri, mask_email, normalize_email};

use std::fmt;

use serde::Serialize;

use super::files::Attachments;

/// In Unicode scalar values, after trimming.
pub const BODY_MAX_CHARS: usize = 4_000;

/// Message text: trimmed, up to 4,000 characters, no NUL, otherwise unchanged. May be empty only if the
/// message has attachments.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct MessageBody(String);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BodyError {
    #[error("a message can't be empty")]
    Empty,
    #[error("a message can't be longer than 4,000 characters")]
    TooLong,
    /// PostgreSQL's `text` cannot hold U+0000.
    #[error("a message can't contain NUL characters (U+0000)")]
    Nul,
}

impl MessageBody {
    pub fn parse(raw: &str) -> Result<Self, BodyError> {
        Self::parse_with_files(raw, &Attachments::default())
    }

    pub fn parse_with_files(raw: &str, files: &Attachments) -> Result<Self, BodyError> {
        let text = raw.trim();
        if text.is_empty() && files.is_empty() {
            return Err(BodyError::Empty);
        }
        if exceeds(text, BODY_MAX_CHARS) {
            return Err(BodyError::TooLong);
        }
        if text.as_bytes().contains(&0) {
            return Err(BodyError::Nul);
        }
        Ok(Self(text.to_owned()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    pub fn into_string(self) -> String {
        self.0
    }
}

impl fmt::Debug for MessageBody {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "MessageBody({} bytes)", self.0.len())
    }
}

/// Counts characters only when the byte length is inconclusive.
fn exceeds(text: &str, max: usize) -> bool {
    text.len() > max && (text.len() > max * 4 || text.chars().nth(max).is_some())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::text::line::preview;

    #[test]
    fn length_is_counted_in_characters_after_trimming() {
        for (raw, outcome) in [
            (String::new(), Err(BodyError::Empty)),
            (" \n\t\u{a0}\u{3000}".to_owned(), Err(BodyError::Empty)),
            ("a".to_owned(), Ok(())),
            ("a".repeat(4_000), Ok(())),
            (format!("\n {} ", "a".repeat(4_000)), Ok(())),
            ("a".repeat(4_001), Err(BodyError::TooLong)),
            ("🔥".repeat(4_000), Ok(())),
            ("🔥".repeat(4_001), Err(BodyError::TooLong)),
            ("é".repeat(4_001), Err(BodyError::TooLong)),
            ("a".repeat(10_000_000), Err(BodyError::TooLong)),
            ("a\0b".to_owned(), Err(BodyError::Nul)),
        ] {
            assert_eq!(MessageBody::parse(&raw).map(|_| ()), outcome, "{} bytes", raw.len());
        }
    }

    #[test]
    fn content_is_preserved_byte_for_byte() {
        let sent = "e\u{301}\r\n\t\u{7}\u{200d}<b>\u{202e}x";
        assert_eq!(MessageBody::parse(sent).unwrap().as_str(), sent);
    }

    #[test]
    fn preview_is_one_short_line() {
        let body = MessageBody::parse("My sink\r\n\t leaks!\u{0b}\u{7}Help\u{2028}now").unwrap();
        assert_eq!(preview(body.as_str(), 100), "My sink leaks! Help now");
        assert_eq!(preview(body.as_str(), 23), "My sink leaks! Help now");
        assert_eq!(preview(body.as_str(), 22), "My sink leaks! Help...");
        assert_eq!(preview(body.as_str(), 11), "My sink...");
        assert_eq!(preview(body.as_str(), 2), "..");
        assert_eq!(preview(body.as_str(), 0), "");
    }

    #[test]
    fn debug_output_redacts_text() {
        assert_eq!(format!("{:?}", MessageBody::parse("secret").unwrap()), "MessageBody(6 bytes)");
    }

    proptest! {
        #[test]
        fn parsed_body_equals_trimmed_input(raw in any::<String>()) {
            if let Ok(body) = MessageBody::parse(&raw) {
                prop_assert_eq!(body.as_str(), raw.trim());
            }
        }

        #[test]
        fn preview_fits_limit_without_control_characters(raw in "(?s).{1,60}", max in 0usize..40) {
            if let Ok(body) = MessageBody::parse(&raw) {
                let preview = preview(body.as_str(), max);
                prop_assert!(preview.chars().count() <= max);
                prop_assert!(!preview.chars().any(char::is_control));
                prop_assert!(!preview.contains("  "));
            }
        }
    }
}
