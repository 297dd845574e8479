//! A request to remove one message from a chat.

use deskbell_domain::{Clock, ConversationId, MessageId};

use super::conversation::Message;
use super::settings_and_audit::AuditEntry;

#[derive(Debug)]
pub struct RemoveMessage<'a> {
    pub chat: ConversationId,
    pub id: MessageId,
    /// Whether the customer still needs a reply. `None` is [`RemovalPreview::needs_reply`].
    pub needs_reply: Option<bool>,
    pub entry: &'a AuditEntry,
    pub clock: &'a dyn Clock,
}

#[derive(Debug)]
pub struct RemovedMessage {
    /// As it is now.
    pub message: Message,
    /// Whether a text or email had already carried the reply to the customer.
    pub was_sent: bool,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct RemovalPreview {
    /// Whether the chat would be left without the reply that ended the customer's wait.
    pub can_restart_wait: bool,
    /// Whether that wait restarts by default.
    pub needs_reply: bool,
}
