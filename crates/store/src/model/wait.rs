//! Notices that follow a chat's first one.

use deskbell_domain::Timestamp;

use super::event::OutboxEvent;

#[derive(Debug, Default)]
pub struct CheckedWaits {
    pub chats: usize,
    pub events: Vec<OutboxEvent>,
    /// The earliest time that one of these chats is due again.
    pub next_at: Option<Timestamp>,
}
