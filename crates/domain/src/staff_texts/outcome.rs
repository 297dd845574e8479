//! What became of a teammate's text, once the store has acted on the router's decision.

use super::{Command, Doubt, Reason};
use crate::conversations::lifecycle::{Assignee, Chat};
use crate::conversations::visitor_name::visitor_name;
use crate::ids::{ConversationId, RecipientId, UserId};
use crate::offline_replies::ReplyForecast;
use crate::team::recipient::Recipient;
use crate::time::Timestamp;

/// Stands for words that were erased along with a chat.
pub const ERASED: &str = "(deleted)";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StaffTextOutcome {
    /// Nothing was done: the SMS was automatic, or is a matter for [`StaffText::open_question`].
    Quiet,
    /// The SMS, or the texts held for a choice, were added to a chat.
    Sent {
        customer: TextedCustomer,
        texts: Vec<String>,
        /// Whether to confirm to the sender which customer got it.
        is_confirmed: bool,
        /// A teammate's reply just before this one.
        previous_reply: Option<EarlierReply>,
        outlook: ReplyForecast,
        /// Whether it's too long for a text.
        is_shortened: bool,
        /// What the receipt says about passing the emergency.
        pass_status: PassStatus,
    },
    /// The sender claimed the chat, or tried to.
    Claimed {
        customer: TextedCustomer,
        /// Set if someone else had already claimed it.
        by: Option<Assignee>,
        can_pass: bool,
    },
    /// The sender sent a command about a chat that is closed.
    Closed(TextedCustomer),
    /// The sender marked the chat as needing no reply.
    NoReplyNeeded(TextedCustomer),
    /// The sender tried to finish an emergency that isn't theirs.
    NeedsClaim {
        customer: TextedCustomer,
        label: String,
        can_claim: bool,
    },
    MarkedNotUrgent {
        customer: TextedCustomer,
        was_urgent: bool,
        /// What the sender types to mean this customer.
        label: String,
    },
    /// The sender reported the chat as spam.
    Blocked {
        customer: TextedCustomer,
        covers_network: bool,
    },
    Passed {
        customer: TextedCustomer,
        /// Whether no one has had it since the last pass, so that this one alerts no one.
        was_with_team: bool,
    },
    /// The sender tried to pass an emergency, and nothing changed.
    NoOneToAlert(TextedCustomer),
    NeedsName(NameRequest),
    Declined(Reason),
    /// The SMS was discarded. Holds the customer that the sender was last notified about.
    UnsupportedAttachment(Option<TextedCustomer>),
}

/// Asks the sender which customer gets their texts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SmsQuestion {
    pub options: Vec<OfferedCustomer>,
    /// The texts that an answer sends.
    pub held: Vec<String>,
    pub doubt: Doubt,
    /// Whether to explain how to address a customer.
    pub has_tip: bool,
    /// Whether to offer `PASS`, since the held text may be the sender's refusal of an emergency.
    pub can_pass: bool,
}

impl SmsQuestion {
    pub fn chats(&self) -> Vec<ConversationId> {
        self.options.iter().map(|option| option.customer.id).collect()
    }
}

/// Asks the sender to repeat a command with a customer's name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NameRequest {
    pub command: Command,
    pub options: Vec<OfferedCustomer>,
    /// What made the only option urgent, unless a carrier filtered it.
    pub urgent_words: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfferedCustomer {
    /// What the sender types to choose them.
    pub label: String,
    pub customer: TextedCustomer,
}

/// A customer that a recipient was notified about, with identifying details.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextedCustomer {
    pub id: ConversationId,
    pub name: Option<String>,
    pub chat: Chat,
    /// A nameless customer's first messages.
    pub introduction: Vec<String>,
    /// The customer's last message that the recipient was sent, and when it was written.
    pub last_message: Option<(String, Timestamp)>,
    /// Whether the name is not enough: the recipient was never sent it, or another customer may share it.
    pub needs_excerpt: bool,
    /// False if the recipient was never notified of the chat, so they get no link to it.
    pub may_open: bool,
    /// Whether the recipient can block the chat by text.
    pub may_be_spam: bool,
}

impl TextedCustomer {
    pub fn display_name(&self) -> String {
        self.name.clone().unwrap_or_else(|| visitor_name(self.id))
    }
}

/// The reply that was last in the chat before the sender's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EarlierReply {
    pub user_id: Option<UserId>,
    /// Set if it was written on a phone.
    pub recipient_id: Option<RecipientId>,
    pub text: String,
    pub at: Timestamp,
}

/// Whether a teammate can pass a chat to the rest of the team.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PassStatus {
    Available,
    /// It was passed and is unclaimed, and a reply from them won't change that.
    Passed,
    /// It was passed and a teammate took it, and a reply from them won't change that.
    TakenOver,
    Unavailable,
}

#[derive(Clone, Debug)]
pub struct StaffText {
    pub sender: Recipient,
    pub outcome: StaffTextOutcome,
    /// The texts to report as not sent.
    pub unsent: Vec<String>,
    /// Whether the text's first line was a command or an answer, and the rest was left out.
    pub has_unsent_lines: bool,
    /// The chats that the previous question offered, which the unsent texts may be for.
    pub offered_before: Vec<ConversationId>,
    /// The question that ends the response.
    pub open_question: Option<SmsQuestion>,
    /// Whether the SMS was sent to a per-chat number.
    pub is_in_thread: bool,
    /// Whether this was a keypress during a call rather than an SMS.
    pub is_keypress: bool,
    /// If true, further texts get no response.
    pub is_rate_limit_reached: bool,
}

impl StaffText {
    /// The customers that the response may name or quote.
    pub fn chats(&self) -> Vec<ConversationId> {
        let mut chats = self.outcome_chats();
        chats.extend(self.open_question.iter().flat_map(SmsQuestion::chats));
        chats
    }

    /// The chats that the text was about, or may be.
    pub fn outcome_chats(&self) -> Vec<ConversationId> {
        use StaffTextOutcome as Outcome;
        match &self.outcome {
            Outcome::Quiet => self.open_question.iter().flat_map(SmsQuestion::chats).collect(),
            Outcome::Declined(_) | Outcome::UnsupportedAttachment(None) => Vec::new(),
            Outcome::Sent { customer, .. }
            | Outcome::Claimed { customer, .. }
            | Outcome::Closed(customer)
            | Outcome::NoReplyNeeded(customer)
            | Outcome::NeedsClaim { customer, .. }
            | Outcome::MarkedNotUrgent { customer, .. }
            | Outcome::Blocked { customer, .. }
            | Outcome::Passed { customer, .. }
            | Outcome::NoOneToAlert(customer)
            | Outcome::UnsupportedAttachment(Some(customer)) => vec![customer.id],
            Outcome::NeedsName(request) => request.options.iter().map(|option| option.customer.id).collect(),
        }
    }
}
