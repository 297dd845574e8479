use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::lifecycle::{AUTO_REPLY_POLL_INTERVAL, MessageKind};
use deskbell_domain::conversations::{Author, MessageUrgency, TextPrivacy};
use deskbell_domain::integrations::identity_token::VerifiedCustomer;
use deskbell_domain::network_hash::NetworkHash;
use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ClientMessageId, ConversationId, GroupId, MessageId, Timestamp};
use deskbell_events::NewEvent;
use deskbell_events::chat::ChatDetails;

use crate::error::StoreError;
use crate::model::conversation::Message;
use crate::model::event::OutboxEvent;

/// The customer's own details, already validated.
#[derive(Clone, Debug, Default)]
pub struct Visitor {
    pub name: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub page_url: Option<String>,
    pub locale: Option<String>,
    /// Derived from the page URL or the message text.
    pub group_id: Option<GroupId>,
    /// Set for a website chat, if the IP address is the customer's own rather than a proxy's.
    pub network: Option<NetworkHash>,
    /// Applies to `phone`.
    pub consent: Option<TextConsent>,
    /// For a contact form: the wording that they agreed to.
    pub consent_label: Option<String>,
    /// Whether the number is blocked. A form is then saved as a closed chat without an event, and a text as a blocked chat.
    pub is_blocked: bool,
    pub verified: Option<VerifiedCustomer>,
}

impl Visitor {
    pub fn chat_details(&self, id: ConversationId) -> ChatDetails<'_> {
        ChatDetails {
            id,
            name: self.name.as_deref(),
            locale: self.locale.as_deref(),
            page_url: self.page_url.as_deref(),
            group_id: self.group_id,
            assignee: None,
        }
    }
}

#[derive(Clone, Debug)]
pub struct StartConversation {
    /// Used only if the conversation is new.
    pub conversation_id: ConversationId,
    /// Used only if the message is new.
    pub message_id: MessageId,
    /// Idempotency key, chosen by the client.
    pub client_message_id: ClientMessageId,
    pub token_hash: TokenHash,
    pub channel: MessageChannel,
    pub body: String,
    pub files: Attachments,
    pub visitor: Visitor,
    pub now: Timestamp,
    /// When the reminder is due, if reminders are on.
    pub repeat_at: Option<Timestamp>,
    pub urgency: Option<MessageUrgency>,
    /// Already encoded, to keep that work off the single writer.
    pub event: OutboxEvent,
}

#[derive(Clone, Debug)]
pub struct AppendMessage {
    pub conversation_id: ConversationId,
    /// Used only if the message is new.
    pub message_id: MessageId,
    /// Idempotency key, chosen by the client.
    pub client_message_id: ClientMessageId,
    pub token_hash: TokenHash,
    pub channel: MessageChannel,
    pub body: String,
    pub files: Attachments,
    pub now: Timestamp,
    /// Set for a text or call.
    pub privacy: Option<TextPrivacy>,
    /// False for messages like "Thank you", which neither start a wait nor reopen a conversation.
    pub needs_reply: bool,
    /// Whether a message that needs no reply should still notify staff, like "OK".
    pub is_acknowledgment: bool,
    pub urgency: Option<MessageUrgency>,
    /// Set for an urgent message. Not raised if the conversation recently triggered an urgent notice.
    pub urgent_event: Option<NewEvent>,
    /// Raises the event regardless, because it reports a safety hazard in a lesser emergency or a blocked chat.
    pub raises_priority: bool,
    /// Whether the sender will start a new chat if this is a request and the chat has expired.
    pub can_roll_over: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IngestedMessage {
    Created(Message),
    /// Already stored; nothing changed.
    Duplicate(Message),
}

/// None of these loses the message: the client still has it.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IngestError {
    /// The client id was already used for another text or by another customer.
    #[error("the client message ID was already used for a different message")]
    Conflict,
    /// No such conversation, or the token does not match.
    #[error("no such conversation for this token")]
    NotFound,
    /// Only for a message that [can roll over](AppendMessage::can_roll_over).
    #[error("the conversation has expired")]
    Expired,
    #[error("too many messages are waiting to be stored")]
    Overloaded,
    /// The database didn't respond. The message may or may not be stored; retrying is safe.
    #[error("failed to store the message: {0}")]
    Unavailable(String),
}

impl From<StoreError> for IngestError {
    fn from(error: StoreError) -> Self {
        Self::Unavailable(error.to_string())
    }
}

pub(crate) type Outcome = Result<IngestedMessage, IngestError>;

impl AppendMessage {
    pub(super) const fn kind(&self) -> MessageKind {
        match self.urgent_event {
            Some(_) if self.raises_priority => MessageKind::NewHazard,
            Some(_) => MessageKind::Urgent,
            None if self.needs_reply => MessageKind::Request,
            None if self.is_acknowledgment => MessageKind::Acknowledgment,
            None => MessageKind::Silent,
        }
    }
}

impl StartConversation {
    /// Whether it takes more than inserting the chat, its message, and its event.
    pub(crate) fn has_extra_steps(&self) -> bool {
        self.channel != MessageChannel::Widget
            || self.visitor.consent.is_some()
            || self.visitor.verified.is_some()
            || self.visitor.is_blocked
    }

    pub(crate) fn is_form(&self) -> bool {
        self.channel == MessageChannel::Form
    }

    pub(crate) fn privacy(&self) -> Option<TextPrivacy> {
        self.channel.is_phone().then_some(TextPrivacy::Shown)
    }

    pub(crate) fn auto_reply_at(&self) -> Option<Timestamp> {
        (self.channel == MessageChannel::Widget).then(|| self.now.plus(AUTO_REPLY_POLL_INTERVAL))
    }

    pub(crate) fn first_message(&self) -> Message {
        Message {
            conversation_id: self.conversation_id,
            seq: 1,
            id: self.message_id,
            author: Author::Visitor,
            author_id: None,
            author_name: None,
            client_message_id: self.client_message_id,
            body: self.body.clone(),
            files: self.files.clone(),
            created_at: self.now,
            recipient_id: None,
            channel: self.channel,
            privacy: self.privacy(),
            auto: None,
            is_automated: false,
            removed_at: None,
            urgency: self.urgency,
        }
    }
}
