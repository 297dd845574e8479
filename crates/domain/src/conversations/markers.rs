//! The notes that Deskbell puts at the start of a customer's message, where staff see them even in a short notification.
//!
//! Anyone can type one, so use the message's channel to tell how it arrived.

use super::recovery::without_delay_note;

pub const MISSED_CALL_PREFIX: &str = "(Missed call)";
pub const FORM_PREFIX: &str = "(Form)";
pub const OPTED_OUT_PREFIX: &str = "(Opted out of texts)";
/// Marks the text in which a stranger said "Wrong number".
pub const NUMBER_REMOVED_PREFIX: &str = "(Number removed from this chat)";
/// The only message in a chat that was created to hold an answered call.
pub const ANSWERED_CALL: &str = "(Answered call)";
/// The message of a caller who pressed the emergency key and said nothing.
pub const WORDLESS_EMERGENCY: &str = "(Missed call) (Pressed 9 for an emergency)";

/// Whether a call's message has no voicemail.
pub fn is_wordless_call(body: &str) -> bool {
    without_delay_note(body) == MISSED_CALL_PREFIX
}
