//! Decides which customer, if any, a staff text is for. The rules are in `router.rs`, and our response is in `receipt.rs`.

mod command;
mod doubt;
mod introductions;
mod label;
mod name_matching;
pub mod outcome;
mod parse_choice;
mod question;
pub mod receipt;
mod router;
mod sms_thread;
mod thread_state;

use crate::conversations::opening::is_nameless;
use crate::conversations::recovery::Staleness;
use crate::ids::ConversationId;
use crate::text::labels;
use crate::time::Timestamp;

pub use command::Command;
pub use doubt::{Doubt, TypedName};
pub use introductions::{introduced_name, possible_names};
pub use label::{Choice, notification_label};
pub use name_matching::{is_same_number, may_address, names_customer, without_number};
pub use parse_choice::is_same_text;
pub use question::Question;
pub use router::{route, tick};
pub use sms_thread::{OurCall, SmsThread};
pub use thread_state::ThreadState;

/// A chat that a phone was notified of, or that its text names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotifiedChat {
    pub id: ConversationId,
    pub name: Option<String>,
    /// As the customer typed it.
    pub phone: Option<String>,
    /// The number that has texted or called in this chat, or that staff texted first. Anyone can type a number.
    pub used_number: Option<String>,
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
    /// Whether it's urgent and open, even if it has had a reply.
    pub is_urgent: bool,
    pub is_closed: bool,
    /// Whether the customer's next request would start a new chat.
    pub has_expired: bool,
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

    /// Once someone has written to a customer, we stop suggesting a block, and a bare "Spam" may be about their email.
    pub const fn may_be_spam(&self) -> bool {
        self.replied_at.is_none()
    }

    fn is_emergency(&self) -> bool {
        self.wait == WaitKind::Emergency
    }

    fn is_waiting(&self) -> bool {
        self.wait >= WaitKind::Handler
    }

    /// False if the chat waits only because our reply didn't arrive.
    fn expects_reply(&self) -> bool {
        self.is_waiting() && self.is_unanswered
    }

    fn is_nameless(&self) -> bool {
        is_nameless(self.name.as_deref())
    }

    /// Whether the same customer has a chat that replaces this one: an emergency, or else a later one.
    fn is_replaced_by(&self, other: &Self) -> bool {
        let has_used_both = self.used_number.is_some() && self.used_number == other.used_number;

        // A typed number proves nothing, but it's enough to set aside a job that ended long ago.
        let has_rolled_over = self.has_expired && self.phone.iter().any(|phone| is_same_number(phone, other));

        (has_used_both || has_rolled_over)
            && (other.is_emergency(), other.id) > (self.is_emergency(), self.id)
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

impl Activity {
    /// Something other than a notification.
    pub const fn new(kind: ActivityKind, chat: Option<ConversationId>, at: Timestamp) -> Self {
        Self { kind, chat, at, until: at, is_urgent: false }
    }

    /// Anything but our own responses can change who the sender has in mind.
    fn is_news(&self) -> bool {
        self.kind != ActivityKind::Receipt
    }

    /// Whether it may have shown a customer's message.
    pub const fn is_notification(&self) -> bool {
        use ActivityKind::{Job, Notification, Other, Reminder};
        matches!(self.kind, Notification | Reminder | Job | Other)
    }

    fn is_about(&self, chat: &NotifiedChat) -> bool {
        self.chat == Some(chat.id)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActivityKind {
    /// A text in this thread about one customer, who may need a response.
    Notification,
    /// A reminder, digest, or emergency repeat, on any channel.
    Reminder,
    /// An assignment, or news of a job's details or its move, on any channel.
    Job,
    /// Any other notification, on any channel.
    Other,
    /// Our response to one of their texts.
    Receipt,
    /// A reply of their own.
    Reply,
    /// A call that was forwarded to them.
    Call,
    /// The database was restored, so their phone may show a customer who isn't in the backup.
    Restore,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision<'a> {
    pub action: ReplyAction<'a>,
    /// The thread's next state.
    pub state: ThreadState,
    pub held: HeldTexts,
    /// Whether only the text's first line was used.
    pub has_unsent_lines: bool,
}

/// What becomes of the texts held so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeldTexts {
    /// They stay, unless the action sends them.
    Keep,
    /// They stay, and the response ends with their question.
    AskAgain,
    /// They're discarded and reported.
    Drop,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplyAction<'a> {
    Ignore,
    Forward {
        chat: ConversationId,
        text: &'a str,
        /// What follows the name. A held text with these words was retyped, so it isn't reported as unsent.
        without_name: &'a str,
        needs_receipt: bool,
    },
    /// Sends the held texts to this chat.
    Select(ConversationId),
    Run(Command, ConversationId),
    /// Asks for the command again, with one of these customers' names. Nothing is stored, because that says it all.
    AskForName(Command, Vec<ConversationId>),
    /// Sends the question in the next state, and holds `text` for it.
    Ask {
        text: Option<&'a str>,
        doubt: Doubt,
    },
    Decline(Reason),
}

/// Why nothing is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    Discarded,
    /// The response lists the commands.
    AskedForHelp,
    Expired,
    /// It looks like an answer, but no question is open.
    Stray,
    TooManyHeld,
    NoChat,
    /// Only an emergency can be passed.
    NoEmergency,
    /// **No reply needed** is refused for a message that the sender hasn't seen.
    NeedsReply,
    /// The sender hasn't seen the chat's latest urgent message.
    StillUrgent,
    Stale(Staleness),
}

/// How far a teammate's text has been processed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum StaffTextState {
    New,
    /// Waiting for its sender to say who it's for.
    Held,
    Settled,
}

crate::stable_names!(StaffTextState { New = "new", Held = "asked", Settled = "settled" });

#[cfg(test)]
mod tests;
