//! How a customer's message arrived. No column holds this, so it's decoded here from the stored markers.
//!
//! The store's `reports.rs` has the same test for a call in SQL.

use super::TextPrivacy;
use super::recovery::without_delay_note;
use crate::team::bearer_token::TokenHash;

// Prefixes start the message, so that staff see them even in a shortened notification.
pub const MISSED_CALL_PREFIX: &str = "(Missed call)";
pub const FORM_PREFIX: &str = "(Form)";
pub const OPTED_OUT_PREFIX: &str = "(Opted out of texts)";
/// Marks the text in which a stranger said "Wrong number".
pub const NUMBER_REMOVED_PREFIX: &str = "(Number removed from this chat)";
/// The only message in a chat that was created to hold an answered call.
pub const ANSWERED_CALL: &str = "(Answered call)";
/// The message of a caller who pressed the emergency key and said nothing.
pub const WORDLESS_EMERGENCY: &str = "(Missed call) (Pressed 9 for an emergency)";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageChannel {
    Widget,
    Sms,
    Call,
    Form,
}

impl MessageChannel {
    /// A customer can type a prefix, so use [`ChatOrigin`] to decide what they may do or read.
    pub fn decode(seq: i64, privacy: Option<TextPrivacy>, body: &str) -> Self {
        match privacy {
            Some(_) if body.starts_with(MISSED_CALL_PREFIX) || body == ANSWERED_CALL => Self::Call,
            Some(_) => Self::Sms,
            None if seq == 1 && body.starts_with(FORM_PREFIX) => Self::Form,
            None => Self::Widget,
        }
    }

    pub const fn is_phone(self) -> bool {
        matches!(self, Self::Sms | Self::Call)
    }
}

/// Whether a call's message has no voicemail.
pub fn is_wordless_call(body: &str) -> bool {
    without_delay_note(body) == MISSED_CALL_PREFIX
}

/// Where a chat started. Only a chat from the widget has a visitor token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChatOrigin {
    Widget,
    /// A text or call, in either direction.
    Phone,
    Form,
}

impl ChatOrigin {
    pub fn decode(token_hash: TokenHash) -> Self {
        if token_hash == TokenHash::NONE {
            Self::Phone
        } else if token_hash == TokenHash::FORM {
            Self::Form
        } else {
            Self::Widget
        }
    }
}

#[cfg(test)]
mod tests {
    use super::MessageChannel::{self, Call, Form, Sms, Widget};
    use super::TextPrivacy::{Shown, Withheld};

    #[test]
    fn prefix_counts_only_where_its_channel_could_have_written_it() {
        let decode = MessageChannel::decode;
        assert_eq!(decode(2, Some(Withheld), "(Missed call) It leaks"), Call);
        assert_eq!(decode(1, Some(Shown), "(Answered call)"), Call);
        assert_eq!(decode(1, None, "(Missed call) It leaks"), Widget);
        assert_eq!(decode(1, None, "(Form) It leaks"), Form);
        assert_eq!(decode(2, None, "(Form) It leaks"), Widget);
        assert_eq!(decode(1, Some(Shown), "(Form) It leaks"), Sms);
    }
}
