//! The thread rule: which chat a customer's text belongs to, and who may read the replies.
//!
//! Staff see one thread for the website and for texts. Anyone can type a number, though, so the visitor sees neither
//! that number's texts nor the replies to them.

use std::time::Duration;

use crate::ids::ConversationId;
use crate::time::Timestamp;

/// For this long after a text in an open chat, entering the number in another chat doesn't redirect its
/// texts.
const ACTIVE_FOR: Duration = Duration::from_secs(2 * 86_400);

/// A chat that has the sender's number.
#[derive(Clone, Copy, Debug)]
pub struct Candidate {
    pub id: ConversationId,
    pub is_open: bool,
    /// Whether the sender has used this chat and it is still urgent.
    pub is_emergency: bool,
    /// The last text in either direction; `None` if the number was only typed.
    pub texted_at: Option<Timestamp>,
    pub last_message_at: Timestamp,
}

/// Picks an open urgent chat if there is one. Otherwise picks the chat with the most recent text, unless it
/// has ended and the customer has since returned to the website.
pub fn chat_for_text(candidates: &[Candidate], now: Timestamp) -> Option<ConversationId> {
    let texted = candidates.iter().max_by_key(|chat| {
        (chat.is_open && chat.is_emergency, chat.texted_at, chat.is_open, chat.last_message_at)
    })?;

    let is_active = texted.is_open && texted.texted_at.is_some_and(|at| now.since(at) < ACTIVE_FOR);
    if is_active {
        return Some(texted.id);
    }

    let newer = candidates
        .iter()
        .filter(|chat| chat.is_open && texted.texted_at.is_none_or(|at| chat.last_message_at > at));
    Some(newer.max_by_key(|chat| chat.last_message_at).unwrap_or(texted).id)
}

/// A website chat whose current number has texted or called.
#[derive(Clone, Copy, Debug)]
pub struct SharedThread {
    /// Whether the number has opted out, or has only called and turned out to be a landline.
    pub is_untextable: bool,
    /// Whether the visitor has written since staff replied to the last text.
    pub has_visitor_returned: bool,
}

impl SharedThread {
    /// A visitor can't redirect replies by writing in between. Only the phone's owner can, by opting out.
    pub const fn is_text_only(self) -> bool {
        !(self.is_untextable && self.has_visitor_returned)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::ManualClock;

    #[test]
    fn texts_go_to_urgent_chat_until_it_closes() {
        let clock = ManualClock::new(Timestamp::default());
        let [older, newer] = [1, 2].map(Timestamp::from_micros).map(|at| Candidate {
            id: ConversationId::mint(&clock),
            is_open: true,
            is_emergency: false,
            texted_at: Some(at),
            last_message_at: at,
        });
        for (is_open, is_emergency, expected) in
            [(true, true, older), (true, false, newer), (false, true, newer)]
        {
            let chats = [Candidate { is_open, is_emergency, ..older }, newer];
            assert_eq!(chat_for_text(&chats, newer.last_message_at), Some(expected.id));
        }
    }
}
