//! Turns a customer's SMS into a message.

use crate::conversations::files::Attachments;
use crate::conversations::message_input::MessageBody;
use crate::phone::PhoneNumber;

pub const UNSUPPORTED_ATTACHMENT: &str = "(Sent an attachment that can't be displayed)";
/// Above the provider's SMS limit and below our message limit.
const CHARS_MAX: usize = 3_000;

/// Returns `None` if the SMS is empty or not from a phone number: short codes and sender names are automated.
pub fn message_from_sms(
    from: &str,
    body: &str,
    files: &Attachments,
    has_unsupported: bool,
) -> Option<MessageBody> {
    PhoneNumber::from_e164_stored(from).ok()?;

    let text: String = body.chars().take(CHARS_MAX).collect();
    let text = if has_unsupported { format!("{text} {UNSUPPORTED_ATTACHMENT}") } else { text };
    MessageBody::parse_with_files(&text, files).ok()
}
