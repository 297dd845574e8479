//! Decides which customer, if any, a staff text is for.
//!
//! 1. A plain text is forwarded only as a prompt response to the last announced message, or to continue a text
//!    that was just forwarded. A late one gets a receipt, or a question if it's a short response.
//! 2. Any other topic forces a question, and so do auto-replies, other people's names, and a call from us.
//!    A new emergency outweighs topics that are over 15 minutes old.
//! 3. `Name:`, `Name,`, `Hi Name`, or `number:` goes to its one open match, or gets a question, as a guessed name always does.
//! 4. In a question, 1 is the likeliest customer. If that person has no chat, there is no 1.
//! 5. A thread has one question, and its numbers never change their meaning. More texts join it, unless they
//!    may be for someone else: then they replace it, under new numbers. After a mere reminder, the new text is
//!    asked about first, and the held ones after it.
//! 6. Held texts expire, and every text that isn't sent is reported.
//!
//! A plain text for someone else while rule 1 holds can't be detected.

mod introductions;
mod name_matching;
mod parse_choice;
mod phone_auto_replies;
mod reactions;
mod router;
mod thread_state;

use crate::conversations::opening::is_nameless;
use crate::conversations::recovery::Staleness;
use crate::ids::ConversationId;
use crate::text::labels;
use crate::time::Timestamp;

pub use introductions::possible_names;
pub use name_matching::{is_placeholder_name, is_same_number, may_address, short_name, without_addressee};
pub use parse_choice::{is_same_text, is_yes};
pub use phone_auto_replies::{
    is_approving_reaction, is_automatic, is_definite_auto_reply, own_words, should_ignore,
};
pub use router::ReplyRouter;
pub use thread_state::{NameOffer, Question, ThreadState};

/// A chat that a phone was notified of, or that its text names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotifiedChat {
    pub id: ConversationId,
    pub name: Option<String>,
    /// As the customer typed it.
    pub phone: Option<String>,
    /// The time of the latest notification.
    pub notified_at: Timestamp,
    /// Whether any notification showed the customer's messages. The sender may only have written to them.
    pub was_shown: bool,
    /// When anyone last replied.
    pub replied_at: Option<Timestamp>,
    /// Whether no one has replied to the customer's latest message, even if that needs no reply.
    pub is_unanswered: bool,
    pub wait: WaitKind,
    /// How a nameless customer began the chat, which may include their name.
    pub introduction: Option<String>,
    /// The likeliest names in `introduction`.
    pub possible_names: Vec<String>,
    /// Whether this phone was never told about the chat. It may text the customer, but gets no link or history.
    pub is_unannounced: bool,
    /// Whether the chat is escalating to the team, or became urgent after the last reply.
    pub is_newly_urgent: bool,
    pub is_unclaimed_emergency: bool,
    pub is_closed: bool,
    pub is_claimed_by_sender: bool,
    pub is_claimed_by_teammate: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WaitKind {
    None,
    /// No text is expected: there were only calls with no words, or the last reply couldn't be delivered.
    CallBack,
    Handler,
    Team,
    Emergency,
}

impl NotifiedChat {
    /// Whether the emergency escalates unless someone claims it, or confirms their claim.
    const fn needs_claim(&self) -> bool {
        self.is_newly_urgent && !self.is_claimed_by_sender && !self.is_claimed_by_teammate
    }

    fn is_waiting(&self) -> bool {
        self.wait >= WaitKind::Handler
    }

    fn is_nameless(&self) -> bool {
        is_nameless(self.name.as_deref())
    }

    /// Whether the customer's name would look the same as `name` in a text.
    pub fn has_same_label(&self, name: &str) -> bool {
        self.name.as_deref().is_some_and(|own| labels::is_same(own, name))
    }
}

/// Something that a recipient received or did. A summary has one entry for each chat.
#[derive(Clone, Copy, Debug)]
pub struct Activity {
    pub kind: ActivityKind,
    /// `None` if it wasn't about a chat, such as a shift change or a new caller.
    pub chat: Option<ConversationId>,
    pub at: Timestamp,
    /// When a call ended or a delayed text arrived. Otherwise the same as `at`.
    pub until: Timestamp,
    pub is_urgent: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActivityKind {
    /// A text in this thread about one customer, who may need a response.
    Notification,
    /// A reminder, digest, or emergency repeat, on any channel.
    Reminder,
    /// Any other notification, on any channel.
    Other,
    /// Our response to one of their texts.
    Receipt,
    /// A reply of their own.
    Reply,
    /// A call that was forwarded to them.
    Call,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision<'a> {
    pub action: ReplyAction<'a>,
    /// The thread's next state.
    pub state: ThreadState,
    /// Whether the texts held so far are discarded and reported.
    pub drops_held: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplyAction<'a> {
    Ignore,
    Forward {
        chat: ConversationId,
        text: &'a str,
        needs_receipt: bool,
    },
    /// Sends the held texts to this chat.
    Select(ConversationId),
    /// Also accepts the question's [`NameOffer`].
    SelectAndName(ConversationId),
    Claim(ConversationId),
    /// Marks the chat as needing no reply.
    Dismiss(ConversationId),
    /// Asks whether this emergency is a false alarm.
    AskUrgency(ConversationId),
    MarkNotUrgent(ConversationId),
    /// Sends the question in the next state, and holds `text` for it.
    Ask {
        text: Option<&'a str>,
        note: Option<Note>,
    },
    Decline(Reason),
}

/// Why a question is asked or repeated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    NoMatch(String),
    /// The typed name is a guess, isn't unique, or belongs to a chat that the sender may not know.
    UncertainName,
    /// The answer may have been meant to claim an urgent chat.
    UrgentAlert,
    /// The answer was written before the question arrived, or may be about something that came after it.
    Crossed,
}

/// Why nothing is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    Discarded,
    Expired,
    /// An answer arrived after its question expired.
    TooLate,
    TooManyHeld,
    NoChat,
    /// An emergency, or a message that the sender hasn't seen, can't be dismissed.
    NeedsReply,
    /// The sender hasn't seen the chat's latest urgent message.
    StillUrgent,
    Stale(Staleness),
}

/// How far a teammate's text has been processed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StaffTextState {
    New,
    /// Waiting for its sender to say who it's for.
    Held,
    Settled,
}

crate::stable_names!(StaffTextState { New = "new", Held = "asked", Settled = "settled" });

#[cfg(test)]
mod tests;
