//! Everything that the router knows about an SMS thread, and ways to look it up. It holds no rules.

use std::time::Duration;

use super::ActivityKind::{Call, Reply};
use super::name_matching::{
    find, is_addressed_as, is_introduced_as, is_label_of, is_named, is_part_of, is_start_of,
};
use super::parse_choice::is_same_text;
use super::{Activity, NotifiedChat, ThreadState};
use crate::ids::ConversationId;
use crate::phone_auto_replies::is_likely_unintended;
use crate::time::Timestamp;

/// An SMS thread at the moment a staff text arrives in it.
#[derive(Clone, Copy, Debug)]
pub struct SmsThread<'a> {
    pub state: &'a ThreadState,
    /// The texts that wait for an answer, oldest first.
    pub held: &'a [String],
    /// The chats that can be reached from this thread.
    pub chats: &'a [NotifiedChat],
    pub history: &'a [Activity],
    /// Whether the thread is a per-chat number's.
    pub is_dedicated: bool,
    pub our_call: Option<OurCall>,
    pub sender_name: &'a str,
    /// The names that the sender may sign a text with: their own, and the business's.
    pub signatures: &'a [String],
    pub teammates: &'a [String],
    /// The names of customers that the sender may know, but can't reach from this thread.
    pub other_customers: &'a [String],
    /// When the text arrived.
    pub now: Timestamp,
    /// Later than `now` after an outage.
    pub processed_at: Timestamp,
}

/// A call of ours that the text may have been sent to decline: "Can I call you later?"
#[derive(Clone, Copy, Debug)]
pub struct OurCall {
    /// `None` for a test call.
    pub chat: Option<ConversationId>,
}

/// Chats
impl SmsThread<'_> {
    pub(super) fn chat(&self, id: ConversationId) -> Option<&NotifiedChat> {
        self.chats.iter().find(|chat| chat.id == id)
    }

    pub(super) fn chat_of(&self, activity: &Activity) -> Option<&NotifiedChat> {
        self.chat(activity.chat?)
    }

    /// The customers with this first name or number.
    pub(super) fn addressed_as(&self, name: &str) -> Vec<&NotifiedChat> {
        find(self.chats, |chat| is_addressed_as(name, chat))
    }

    /// The customers whose name or digits are exactly these words.
    pub(super) fn labeled(&self, name: &str) -> Vec<&NotifiedChat> {
        find(self.chats, |chat| is_label_of(name, chat))
    }

    /// The customers that an answer or a command names. A surname counts if it's no one's first name, and a chat that
    /// the phone was never told about counts if there's no other.
    pub(super) fn named(&self, name: &str) -> Vec<&NotifiedChat> {
        let matches = find(self.chats, |chat| is_named(name, chat));
        let matches = prefer(matches, |chat| is_addressed_as(name, chat));
        prefer(matches, |chat| !chat.is_unannounced)
    }

    /// The nameless customers who wrote this name.
    pub(super) fn guesses(&self, name: &str) -> Vec<&NotifiedChat> {
        if name.contains(char::is_numeric) {
            return Vec::new();
        }

        find(self.chats, |chat| !chat.is_closed && is_introduced_as(name, chat))
    }

    /// The nameless customers who wrote every word of it as a name, capitalized in mid-sentence.
    pub(super) fn mentioning(&self, name: &str) -> Vec<&NotifiedChat> {
        find(self.chats, |chat| !chat.is_closed && is_part_of(name, &chat.possible_names.join(" ")))
    }

    pub(super) fn has_emergency_besides(&self, chat: &NotifiedChat) -> bool {
        self.chats.iter().any(|other| other.id != chat.id && other.is_newly_urgent)
    }
}

/// History
impl SmsThread<'_> {
    pub(super) fn age(&self, activity: &Activity) -> Duration {
        self.now.since(activity.until)
    }

    pub(super) fn latest(&self, is_wanted: impl Fn(&Activity) -> bool) -> Option<&Activity> {
        self.history
            .iter()
            .filter(|activity| is_wanted(activity))
            .max_by_key(|activity| (activity.until, activity.is_urgent, activity.chat))
    }

    pub(super) fn last_seen(&self, chat: &NotifiedChat) -> Option<Timestamp> {
        self.latest(|activity| activity.is_news() && activity.is_about(chat)).map(|latest| latest.until)
    }

    pub(super) fn was_seen_within(&self, chat: &NotifiedChat, window: Duration) -> bool {
        self.last_seen(chat).is_some_and(|at| self.now.since(at) < window)
    }

    pub(super) fn last_replied_chat(&self) -> Option<ConversationId> {
        self.latest(|activity| activity.kind == Reply)?.chat
    }

    pub(super) fn has_news_since(&self, at: Timestamp) -> bool {
        let began_at = |activity: &Activity| if activity.kind == Call { activity.at } else { activity.until };
        self.history.iter().any(|activity| activity.is_news() && began_at(activity) > at)
    }
}

/// Signatures
impl SmsThread<'_> {
    /// Whether these words are only the sender's or the business's name: "- Rosa, Bright Homes".
    pub(super) fn is_signature(&self, words: &str) -> bool {
        let first = words.split_whitespace().find(|word| word.contains(char::is_alphanumeric));
        let starts_a_name =
            first.is_some_and(|first| self.signatures.iter().any(|name| is_start_of(first, name)));

        starts_a_name && is_part_of(words, &self.signatures.join(" "))
    }

    /// Whether a word of the signature is also a customer's name.
    pub(super) fn may_name_customer(&self, signature: &str) -> bool {
        let mut words = signature.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        words.any(|word| !self.named(word).is_empty() || !self.mentioning(word).is_empty())
    }

    /// "1" for "1 - Rosa". A text that has no signature, or is nothing else, stays whole.
    pub(super) fn without_signature<'t>(&self, text: &'t str) -> &'t str {
        // Only a command or an answer matters, and none is longer than this.
        const GAPS_MAX: usize = 20;
        let is_gap = |c: char| c.is_whitespace() || c.is_ascii_punctuation() || "–—".contains(c);

        let mut splits = text.match_indices(is_gap).take(GAPS_MAX).map(|(at, _)| text.split_at(at));
        let signed = splits.find(|(words, rest)| {
            // "Spam?" isn't a command, so the question mark stays.
            !words.is_empty() && !rest.starts_with('?') && self.is_signature(rest)
        });
        signed.map_or(text, |(words, _)| words)
    }
}

/// Held texts
impl SmsThread<'_> {
    /// Whether choosing this customer needs a receipt. Once the thread has moved on, the sender can't tell what their
    /// answer did.
    pub fn should_confirm_answer(&self, chat: ConversationId) -> bool {
        self.state
            .question()
            .is_none_or(|question| !question.offers(chat) || self.has_news_since(question.written_at))
    }

    pub(super) fn is_held(&self, text: &str) -> bool {
        self.held.iter().any(|held| is_same_text(held, text))
    }

    pub(super) fn holds_only_auto_replies(&self) -> bool {
        self.held.iter().all(|held| is_likely_unintended(held))
    }
}

/// Keeps the preferred chats, or all of them if none is.
pub(super) fn prefer(
    mut chats: Vec<&NotifiedChat>,
    is_preferred: impl Fn(&NotifiedChat) -> bool,
) -> Vec<&NotifiedChat> {
    if chats.iter().any(|chat| is_preferred(chat)) {
        chats.retain(|chat| is_preferred(chat));
    }
    chats
}
