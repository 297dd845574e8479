//! An announcement quotes every unread message, since a phone may have missed some. Each text then leaves out the
//! ones that its phone has shown.

use crate::delivery::Delivery;
use crate::ids::ConversationId;
use crate::notices::excerpt::Quotes;
use crate::notices::templates::as_quoted;
use crate::text::line::SEPARATOR;
use crate::time::Timestamp;

/// An earlier text that's assumed to have arrived. Field order must match the store's column order.
#[derive(Debug)]
#[cfg_attr(feature = "diesel", derive(diesel::Queryable))]
pub struct SentText {
    pub chat: Option<ConversationId>,
    pub phone: String,
    pub at: Timestamp,
    pub body: String,
}

pub(super) fn omit_shown_messages(notice: &mut Delivery, sent: &[SentText]) {
    if !notice.is_text() {
        return;
    }
    let Some(chat) = notice.facts.chat() else { return };
    let Some((latest, earlier)) = chat.recap.split_last() else { return };

    // In "Tuesday / No, Wednesday / Tuesday", the text about the first "Tuesday" didn't show the second.
    let was_shown = |words: &str, written_at: Timestamp| {
        sent.iter()
            .filter(|text| text.chat == notice.conversation_id && text.phone == notice.phone)
            .any(|text| text.at >= written_at && shows(&text.body, words))
    };

    let cause = chat.emergency.cause.iter().filter(|cause| !was_shown(cause, Timestamp::default()));
    let messages =
        earlier.iter().filter(|message| !was_shown(&message.excerpt, message.written_at)).chain([latest]);
    let kept: Vec<_> = cause.chain(messages.map(|message| &message.excerpt)).cloned().collect();
    Quotes::new(&kept).longest().clone_into(&mut notice.facts.preview);
}

/// Whether a text quotes this message, rather than a longer one that contains it.
fn shows(body: &str, message: &str) -> bool {
    let quoted = as_quoted(message);
    let shortened = quoted.strip_suffix("...");
    body.match_indices(shortened.unwrap_or(&quoted)).any(|(at, found)| {
        let rest = &body[at + found.len()..];
        let is_start = [": ", SEPARATOR].iter().any(|before| body[..at].ends_with(before));
        let is_end = [SEPARATOR, " - ", " http"].iter().any(|after| rest.starts_with(after));
        is_start && (is_end || shortened.is_some())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_messages_count_as_shown() {
        let body =
            "Acme: New message from Ada: Yes it's 1 1/4 / (thumbs up) / It drips on... https://a.example";
        for message in ["Yes it’s 1¼", "👍", "It drips..."] {
            assert!(shows(body, message), "{message}");
        }
        for message in ["Yes", "Ada", "1/4", "It drips on the fuse box"] {
            assert!(!shows(body, message), "{message}");
        }
    }
}
