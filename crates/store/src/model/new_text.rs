//! A text that staff send to a phone number instead of to a chat.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::ReplySource;
use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::phone::{Country, PhoneNumber};

use super::conversation::{Assignee, Conversation, Message, NewReply};
use super::settings_and_audit::AuditEntry;

#[derive(Clone, Debug)]
pub struct NewText {
    pub phone: PhoneNumber,
    /// Doesn't replace the name in an existing chat.
    pub name: Option<String>,
    /// Its conversation ID is used only if the chat is new.
    pub reply: NewReply,
    pub sender: Assignee,
    /// A script's text never counts as the reply that a customer is waiting for.
    pub source: ReplySource,
    /// Set if the sender says that the customer agreed to texts. Its target is filled in.
    pub consent: Option<AuditEntry>,
    pub default_country: Country,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NewTextOutcome {
    Created(Message),
    Duplicate(Message),
    /// The client ID was already used for another text.
    Conflict,
    Refused(DeliveryReason),
    /// A text or call from this number is about to start a chat. Retry in a moment.
    Busy,
}

/// What would happen to a text.
#[derive(Clone, Debug)]
pub struct TextPreview {
    /// `None` if the text would start a chat.
    pub chat: Option<Conversation>,
    pub needs_consent: bool,
    /// Why it couldn't be sent, even with consent.
    pub refusal: Option<DeliveryReason>,
    /// The morning, if it would be held overnight.
    pub held_until: Option<Timestamp>,
}
