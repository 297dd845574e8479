//! Texts from staff, and what became of them.

use deskbell_domain::conversations::files::{Attachments, MmsPart};
use deskbell_domain::offline_replies::ReplyForecast;
use deskbell_domain::phone::Country;
use deskbell_domain::staff_texts::{ClaimOffer, Doubt, NameOffer, Reason, StaffTextState};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{Clock, ConversationId, RecipientId, Timestamp};
use diesel::prelude::*;

use super::conversation::{Assignee, Conversation, Message};
use super::event::OutboxEvent;
use super::settings_and_audit::AuditEntry;
use crate::schema::staff_texts;

/// Stands for words that were erased along with a chat.
pub const ERASED: &str = "(deleted)";

#[derive(Clone, Debug)]
pub struct InboundSms<'a> {
    /// The provider's id, used for deduplication.
    pub sid: &'a str,
    /// E.164.
    pub from: &'a str,
    /// `None` for the main number.
    pub to: Option<&'a str>,
    /// May be empty. Must not contain NUL, which PostgreSQL rejects.
    pub body: &'a str,
    pub media: &'a [MmsPart],
    pub received_at: Timestamp,
    /// Later than `received_at` after an outage.
    pub processed_at: Timestamp,
}

/// A recipient's SMS that is not settled yet.
#[derive(Clone, Debug, Queryable, Selectable)]
#[diesel(table_name = staff_texts)]
pub(crate) struct StaffTextRow {
    pub(crate) sid: String,
    pub(crate) recipient_id: RecipientId,
    pub(crate) body: String,
    /// Whether the SMS has an unsupported attachment. If so, `files` is empty.
    #[diesel(column_name = has_picture)]
    pub(crate) has_other_media: bool,
    #[diesel(deserialize_as = Option<String>)]
    pub(crate) files: Attachments,
    pub(crate) received_at: Timestamp,
    pub(crate) chat_number: Option<String>,
    /// Set if the row is a keypress that claims this chat during a call, rather than an SMS.
    pub(crate) conversation_id: Option<ConversationId>,
    state: StaffTextState,
}

impl StaffTextRow {
    pub(crate) fn is_held(&self) -> bool {
        self.state == StaffTextState::Held
    }

    pub(crate) fn is_erased(&self) -> bool {
        self.body == ERASED
    }

    /// The key in `sms_threads`.
    pub(crate) fn thread(&self) -> (RecipientId, &str) {
        (self.recipient_id, self.chat_number.as_deref().unwrap_or_default())
    }

    pub(crate) fn label(&self) -> String {
        self.files.with_localized_label("en", &self.body)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StaffTextOutcome {
    /// The SMS was automatic, or repeats a held text.
    Quiet,
    /// The SMS, or the texts held for a choice, were added to a chat.
    Sent {
        customer: TextedCustomer,
        messages: Vec<Message>,
        /// Whether to confirm to the sender which customer got it.
        is_confirmed: bool,
        /// A teammate's reply just before this one.
        previous_reply: Option<Message>,
        outlook: ReplyForecast,
        /// Whether it's too long for a text.
        is_shortened: bool,
    },
    /// The sender claimed the chat, or tried to.
    Claimed {
        customer: TextedCustomer,
        /// Set if someone else had already claimed it.
        by: Option<Assignee>,
    },
    /// The sender tried to claim a chat that is closed.
    Closed(TextedCustomer),
    /// The sender marked the chat as needing no reply.
    Dismissed(Conversation),
    /// Asks whether the emergency is a false alarm, quoting the message that made it urgent.
    UrgencyQuestion {
        customer: TextedCustomer,
        /// `None` if a carrier filtered them.
        words: Option<String>,
        offer: ClaimOffer,
    },
    MarkedNotUrgent {
        customer: TextedCustomer,
        was_urgent: bool,
    },
    Question(SmsQuestion),
    Declined(Reason),
    /// The SMS was discarded. Holds the customer that the sender was last notified about.
    UnsupportedAttachment(Option<TextedCustomer>),
}

impl StaffTextOutcome {
    /// The customers that the response may name or quote.
    pub(crate) fn chats(&self) -> Vec<ConversationId> {
        match self {
            Self::Quiet | Self::Declined(_) | Self::UnsupportedAttachment(None) => Vec::new(),
            Self::Dismissed(chat) => vec![chat.id],
            Self::Sent { customer, .. }
            | Self::Claimed { customer, .. }
            | Self::Closed(customer)
            | Self::UrgencyQuestion { customer, .. }
            | Self::MarkedNotUrgent { customer, .. }
            | Self::UnsupportedAttachment(Some(customer)) => vec![customer.conversation.id],
            // The latest customer is shown only if there are no choices.
            Self::Question(question) if question.options.is_empty() => {
                question.latest.iter().map(|customer| customer.conversation.id).collect()
            }
            Self::Question(question) => {
                question.options.iter().map(|(_, customer)| customer.conversation.id).collect()
            }
        }
    }
}

/// Asks the sender which customer is meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SmsQuestion {
    /// Each customer with the number that selects them.
    pub options: Vec<(usize, TextedCustomer)>,
    /// The texts that an answer sends. If there are none, it claims the chat.
    pub held: Vec<String>,
    pub doubt: Doubt,
    pub name_offer: Option<NameOffer>,
    pub claim_offer: Option<ClaimOffer>,
    /// Whether an answer marks the chat as needing no reply instead.
    pub is_dismissal: bool,
    /// Whether to explain how to address a customer.
    pub has_tip: bool,
    /// The customer that the sender was last notified about.
    pub latest: Option<TextedCustomer>,
}

/// A customer that a recipient was notified about, with identifying details.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextedCustomer {
    pub conversation: Conversation,
    /// A nameless customer's first messages.
    pub introduction: Vec<String>,
    /// The customer's last message that the recipient was sent, and when it was written.
    pub last_message: Option<(String, Timestamp)>,
    /// Whether the name is not enough: the recipient was never sent it, or another customer shares it.
    pub needs_excerpt: bool,
    /// False if the recipient was never notified of the chat, so they get no link to it.
    pub may_open: bool,
}

#[derive(Clone, Debug)]
pub struct StaffText {
    pub sender: Recipient,
    pub outcome: StaffTextOutcome,
    /// The texts to report as not sent.
    pub unsent: Vec<String>,
    /// The chats that the previous question offered, which the unsent texts may be for.
    pub offered_before: Vec<ConversationId>,
    /// The digit that can still send them. If there's none, they were discarded.
    pub number_to_send: Option<usize>,
    /// The chat whose customer was given a name.
    pub named_chat: Option<ConversationId>,
    /// Whether the SMS was sent to a per-chat number.
    pub is_in_thread: bool,
    /// Whether this was a keypress during a call rather than an SMS.
    pub is_keypress: bool,
    /// Whether the sender answered a question, perhaps meaning to claim an emergency instead.
    pub leaves_emergency_unclaimed: bool,
    /// If true, further texts get no response.
    pub is_rate_limit_reached: bool,
}

/// Builds the event that tells the sender the outcome of their SMS, and the audit entry, if any.
pub type DescribeStaffText<'a> =
    dyn Fn(&StaffText) -> (Option<OutboxEvent>, Option<AuditEntry>) + Send + Sync + 'a;

pub struct SettleStaffText<'a> {
    pub clock: &'a dyn Clock,
    /// Used if the company has not set a country.
    pub default_country: Country,
    /// End of the caller's lease on the event.
    pub lease_until: Timestamp,
    pub describe: &'a DescribeStaffText<'a>,
}
