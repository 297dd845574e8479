//! The script that is read aloud in a phone call.

use std::fmt;

use super::ComposeInput;
use crate::notice_kinds::NoticeKind;
use crate::notices::call_limits::CallCapability;
use crate::sms::disable_links::unlink;
use crate::text::line::preview;

/// In characters.
const NAME_MAX: usize = 40;
const MESSAGE_MAX: usize = 330;

/// `Display` produces the form stored in the log: one line per part.
#[derive(Debug, PartialEq, Eq)]
pub struct CallScript {
    pub opening: String,
    /// The customer's message, which may be in another language.
    pub message: String,
    pub closing: String,
}

impl CallScript {
    pub fn notice(input: &ComposeInput<'_>, capability: Option<CallCapability>) -> Self {
        let business = for_speech(input.business_name, MESSAGE_MAX);
        let has_keypad = capability == Some(CallCapability::WithKeypad);

        if input.kind == NoticeKind::Test {
            let closing = if has_keypad { "Press 1 if you can hear this." } else { "Goodbye." };
            let message = "Calls about urgent chats will sound like this.".to_owned();
            return Self {
                opening: format!("This is a test call for {business}."),
                message,
                closing: closing.to_owned(),
            };
        }

        let name = input.customer_name.map(|name| for_speech(name, NAME_MAX)).filter(|name| !name.is_empty());
        let closing = if has_keypad {
            "Press 1 to claim this chat. Press 2 to repeat."
        } else {
            "Open the link in your text message."
        };
        let claimed =
            input.claimed_by.map_or_default(|name| format!(" Claimed by {}.", for_speech(name, NAME_MAX)));

        Self {
            opening: format!(
                "Urgent chat for {business}.{claimed} {} wrote:",
                name.as_deref().unwrap_or("A customer")
            ),
            message: for_speech(&input.preview, MESSAGE_MAX),
            closing: closing.to_owned(),
        }
    }

    /// Reads the `Display` form.
    pub fn parse(displayed: &str) -> Self {
        let mut lines = displayed.split('\n').map(str::to_owned);
        let mut next = || lines.next().unwrap_or_default();
        Self { opening: next(), message: next(), closing: next() }
    }
}

impl fmt::Display for CallScript {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n{}\n{}", self.opening, self.message, self.closing)
    }
}

/// Collapses text to one line and removes links and email addresses, which text-to-speech would spell out.
fn for_speech(text: &str, chars_max: usize) -> String {
    let is_word = |word: &&str| !word.contains('@') && *word != "/" && unlink(word) == *word;
    preview(&text.split_whitespace().filter(is_word).collect::<Vec<_>>().join(" "), chars_max)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::notice_facts::NoticeFacts;
    use crate::notice_kinds::NoticeType;
    use crate::settings::OtherScripts;

    #[test]
    fn script_omits_addresses_and_unsupported_key_prompts() {
        let facts = NoticeFacts {
            business_name: "Acme".to_owned(),
            ..NoticeFacts::first_message(
                Some("evil.example.com"),
                "Water!\nSee https://example.com/a / or ada@example.com",
            )
        };
        let input = ComposeInput::new(
            NoticeKind::Chat(NoticeType::UrgentChat),
            &facts,
            Duration::ZERO,
            "",
            OtherScripts::AsWritten,
        );
        let script = CallScript::notice(&input, Some(CallCapability::WithoutKeypad));
        let expected =
            "Urgent chat for Acme. A customer wrote:\nWater! See or\nOpen the link in your text message.";
        assert_eq!(script.to_string(), expected);
        assert_eq!(CallScript::parse(expected), script);
    }
}
