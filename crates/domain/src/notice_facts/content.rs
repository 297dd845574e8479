//! What each kind of notice knows, beyond the facts that they all share.

use super::ChatFacts;
use crate::time::Timestamp;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// A customer's message, or a reminder of one.
    Chat(Box<ChatFacts>),
    /// A new link to a chat, or the news that a teammate has dealt with it.
    ChatUpdate(Customer),
    /// An assignment, a change to a job, or a reminder to follow up. The `topic` quotes the customer.
    Assignment { customer: Customer, topic: Option<String>, is_urgent: bool, has_details: bool },
    /// Tells staff that a reply didn't reach the customer.
    UndeliveredReply(UndeliveredFacts),
    /// Responds to a teammate's text, from the number that they texted.
    ReplyReceipt { is_from_chat_number: bool },
    /// Reports that a teammate can't be texted. One who opted out gets this too, by email and push.
    UnreachableTeammate { name: String, is_own_opt_out: bool },
    /// Staff replies, texted or emailed to the customer.
    OfflineReply(ReplyFacts),
    /// A text to the customer that no person wrote. See [`ReplyFacts::is_confirmed`].
    AutomaticText { purpose: TextPurpose, is_confirmed: bool },
    /// An urgent test sounds like an urgent chat on the recipient's device.
    Test { is_urgent: bool },
    /// A notice about Deskbell or the rotation, which needs only its words.
    System,
}

impl From<ChatFacts> for Content {
    fn from(chat: ChatFacts) -> Self {
        Self::Chat(Box::new(chat))
    }
}

/// How a notice identifies the customer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Customer {
    pub name: Option<String>,
    /// The words that a nameless customer is known by, unless the notice's quotes start with them.
    pub opening: Option<String>,
}

impl Customer {
    pub const fn named(name: Option<String>) -> Self {
        Self { name, opening: None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UndeliveredFacts {
    pub customer: Customer,
    /// The sequence number of the reply that failed.
    pub seq: i64,
    /// Set in an emergency, and when the recipient wrote the reply so recently that they must be awake.
    pub ignores_quiet_hours: bool,
    /// Whether the recipient has no access to the chat, so the notice mustn't link to it.
    pub withholds_link: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplyFacts {
    /// The sequence number of the first reply that's included. `None` if 1.4 or earlier planned the text.
    pub first_seq: Option<i64>,
    /// The sequence number of the last reply that's included.
    pub seq: i64,
    pub locale: Option<String>,
    /// Whether someone has texted from the customer's number or opened a link sent to it.
    pub is_confirmed: bool,
    /// Whether it's the chat's first text to that number.
    pub is_first: bool,
    /// Whether the replies respond to a text. If so, appearing in a widget, which may be someone else's,
    /// doesn't count as seen.
    pub is_reply_to_text: bool,
    /// Whether no email may replace the text, because the address may be someone else's.
    pub is_text_only: bool,
    /// Whether the text holds only an API token's automatic replies.
    pub is_automated: bool,
    /// Whether staff recorded consent for this number, which gives it a confirmed number's limits.
    pub has_staff_consent: bool,
    /// Whether staff are texting first, so the text can't use the part of the daily limit that's kept for replies.
    pub is_unprompted: bool,
}

/// Why a customer gets an automatic text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextPurpose {
    /// Acknowledges their first text.
    Receipt,
    /// Says what to do in an emergency, and may acknowledge their first text too.
    UrgentOffer,
    /// The same offer after "not urgent", when a mere yes doesn't accept it. That matters only while the text is
    /// being queued, so it's stored as an `UrgentOffer`.
    UndoOffer,
    /// Acknowledges an emergency.
    UrgentReceipt,
    /// Says what to do about gas, carbon monoxide, or fire.
    SafetyAdvice { is_also_urgent_receipt: bool },
    /// Says that a file they texted was refused.
    FileRefusal,
    /// Confirms that they won't be texted again.
    OptOutConfirmation { opted_out_at: Timestamp },
}

impl TextPurpose {
    pub const fn is_urgent_offer(self) -> bool {
        matches!(self, Self::UrgentOffer | Self::UndoOffer)
    }

    pub const fn is_urgent_receipt(self) -> bool {
        matches!(self, Self::UrgentReceipt | Self::SafetyAdvice { is_also_urgent_receipt: true })
    }

    pub const fn is_safety_advice(self) -> bool {
        matches!(self, Self::SafetyAdvice { .. })
    }

    pub const fn opted_out_at(self) -> Option<Timestamp> {
        match self {
            Self::OptOutConfirmation { opted_out_at } => Some(opted_out_at),
            _ => None,
        }
    }
}
