//! The script that is read aloud in a phone call.

use std::fmt;

use super::ComposeInput;
use crate::conversations::body::preview;
use crate::notices::calls::Calling;
use crate::notices::kind::NoticeKind;
use crate::sms::unlink::unlink;

/// In characters.
const NAME_MAX: usize = 40;
const WORDS_MAX: usize = 330;

/// `Display` produces the form stored in the log: one line per part.
#[derive(Debug, PartialEq, Eq)]
pub struct CallText {
    pub opening: String,
    /// The customer's message, which may be in another language.
    pub words: String,
    pub ending: String,
}

impl CallText {
    pub fn notice(input: &ComposeInput<'_>, calling: Option<Calling>) -> Self {
        let (business, has_keys) =
            (spoken(input.business_name, WORDS_MAX), calling == Some(Calling::WithKeys));
        if input.kind == NoticeKind::Test {
            let ending = if has_keys { "Press 1 if you can hear this." } else { "Goodbye." };
            let words = "Calls about urgent chats will sound like this.".to_owned();
            return Self {
                opening: format!("This is a test call for {business}."),
                words,
                ending: ending.to_owned(),
            };
        }
        let name = input.customer_name.map(|name| spoken(name, NAME_MAX)).filter(|name| !name.is_empty());
        let ending = match has_keys {
            true => "Press 1 to claim this chat. Press 2 to repeat.",
            false => "Open the link in your text message.",
        };
        let claimed = input
            .claimed_by
            .map(|name| format!(" Claimed by {}.", spoken(name, NAME_MAX)))
            .unwrap_or_default();
        Self {
            opening: format!(
                "Urgent chat for {business}.{claimed} {} wrote:",
                name.as_deref().unwrap_or("A customer")
            ),
            words: spoken(input.preview, WORDS_MAX),
            ending: ending.to_owned(),
        }
    }

    /// Reads the `Display` form.
    pub fn parse(displayed: &str) -> Self {
        let mut lines = displayed.split('\n').map(str::to_owned);
        let mut next = || lines.next().unwrap_or_default();
        Self { opening: next(), words: next(), ending: next() }
    }
}

impl fmt::Display for CallText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n{}\n{}", self.opening, self.words, self.ending)
    }
}

/// Collapses text to one line and removes links and email addresses, which text-to-speech would spell out.
fn spoken(text: &str, chars_max: usize) -> String {
    let is_word = |word: &&str| !word.contains('@') && *word != "/" && unlink(word) == *word;
    preview(&text.split_whitespace().filter(is_word).collect::<Vec<_>>().join(" "), chars_max)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::notices::facts::NoticeFacts;
    use crate::notices::kind::NoticeType;
    use crate::notices::wording::OtherScripts;

    #[test]
    fn it_spells_out_no_address_and_offers_only_a_key_that_can_be_heard() {
        let facts = NoticeFacts {
            business_name: "Acme".to_owned(),
            customer_name: Some("evil.example.com".to_owned()),
            preview: "Water!\nSee https://example.com/a / or ada@example.com".to_owned(),
            ..NoticeFacts::default()
        };
        let notice = (NoticeKind::Chat(NoticeType::UrgentChat), &facts);
        let input = ComposeInput::new(notice, Duration::ZERO, "", OtherScripts::AsWritten);
        let said = CallText::notice(&input, Some(Calling::WithoutKeys));
        let expected =
            "Urgent chat for Acme. A customer wrote:\nWater! See or\nOpen the link in your text message.";
        assert_eq!(said.to_string(), expected);
        assert_eq!(CallText::parse(expected), said);
    }
}
