//! The forwarding rule: a staff text is forwarded without confirmation only if our last text to the sender,
//! and everything since on any channel, was about that one customer.

use super::Choice;
use crate::ids::ConversationId;
use crate::time::Timestamp;

/// Something that a recipient received or did. A bundle has one entry for each chat.
#[derive(Clone, Copy, Debug)]
pub struct Activity {
    pub at: Timestamp,
    pub kind: ActivityKind,
    /// `None` if it wasn't about a customer, such as a shift change.
    pub chat: Option<ConversationId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActivityKind {
    /// A notification from the main number.
    Text,
    /// Our response to one of their texts, from the main number.
    Receipt,
    /// Anything on another channel, or a text from another number or in an unknown state.
    Other,
    /// A reply of their own, or a receipt that may not be in this thread. Neither shows what the customer wrote.
    Reply,
}

/// What a recipient may be responding to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplyContext {
    pub(super) chats: Vec<ConversationId>,
    pub(super) has_other_topic: bool,
    has_open_question: bool,
}

impl ReplyContext {
    pub fn from_history(history: &[Activity], choice: Option<&Choice>) -> Self {
        let latest =
            |kind| history.iter().filter(|activity| activity.kind == kind).map(|activity| activity.at).max();
        let notified_at = latest(ActivityKind::Text);
        let has_open_question = choice.is_some_and(|choice| {
            choice.chosen.is_none() && !choice.offered.is_empty() && Some(choice.at) >= notified_at
        });
        // Our own "Send to Ann?" must not make Ann the topic.
        let since =
            if has_open_question { notified_at } else { notified_at.max(latest(ActivityKind::Receipt)) };
        let topics =
            || history.iter().filter(|activity| Some(activity.at) >= since).map(|activity| activity.chat);
        let mut chats: Vec<_> = topics().flatten().collect();
        chats.sort_unstable();
        chats.dedup();
        Self { chats, has_other_topic: topics().any(|chat| chat.is_none()), has_open_question }
    }

    pub(super) fn allows_forwarding_to(&self, chat: ConversationId) -> bool {
        self.chats == [chat] && !self.has_other_topic && !self.has_open_question
    }
}

#[cfg(test)]
mod tests {
    use super::ActivityKind::{Other, Receipt, Text};
    use super::*;
    use crate::time::ManualClock;

    #[test]
    fn only_activity_since_last_text_counts() {
        let clock = ManualClock::new(Timestamp::default());
        let [id, other] = [(); 2].map(|()| ConversationId::mint(&clock));
        let (ada, bob) = (Some(id), Some(other));
        let question = Choice { offered: vec![id], chosen: None, at: Timestamp::from_micros(2) };
        for (first, second, choice, is_forwarded) in [
            ((1, Text, bob), (2, Text, ada), None, true),
            ((1, Text, ada), (2, Other, ada), None, true),
            ((1, Text, None), (2, Receipt, ada), None, true),
            ((2, Receipt, ada), (3, Text, ada), Some(&question), true),
            ((1, Text, ada), (1, Text, bob), None, false),
            ((1, Text, ada), (2, Text, None), None, false),
            ((1, Text, ada), (2, Other, bob), None, false),
            ((1, Text, bob), (2, Other, ada), None, false),
            ((1, Text, None), (2, Receipt, ada), Some(&question), false),
        ] {
            let history = [first, second].map(|(at, kind, chat)| Activity {
                at: Timestamp::from_micros(at),
                kind,
                chat,
            });
            assert_eq!(
                ReplyContext::from_history(&history, choice).allows_forwarding_to(id),
                is_forwarded,
                "{history:?}"
            );
        }
    }
}
