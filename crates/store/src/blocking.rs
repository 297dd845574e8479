//! Numbers whose texts ring nobody, in E.164 form. Chats are blocked by [`Store::change_conversation`].

use deskbell_domain::{ConversationId, Timestamp};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;

impl Store {
    /// Each with the time at which it was blocked, the latest first.
    pub async fn blocked_numbers(&self) -> StoreResult<Vec<(String, Timestamp)>> {
        read!(self, |conn, queries| queries::blocking::numbers(conn))
    }

    /// Whether a number is among them.
    pub async fn is_number_blocked(&self, phone: &str) -> StoreResult<bool> {
        read!(self, |conn, queries| queries::blocking::is_blocked(conn, phone))
    }

    /// Also blocks the chats in which it has texted, and returns them.
    pub async fn block_number(&self, phone: &str, entry: &AuditEntry) -> StoreResult<Vec<ConversationId>> {
        change!(self, |conn, queries| queries::blocking::block_number(conn, phone, entry))
    }

    /// Also unblocks those chats, and returns them. They stay closed until somebody writes.
    pub async fn unblock_number(&self, phone: &str, entry: &AuditEntry) -> StoreResult<Vec<ConversationId>> {
        change!(self, |conn, queries| queries::blocking::unblock_number(conn, phone, entry))
    }
}
