//! Blocked phone numbers, in E.164 form. Chats are blocked by [`Store::change_conversation`].

use deskbell_domain::{ConversationId, Timestamp};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;

impl Store {
    /// Each with the time it was blocked, newest first.
    pub async fn blocked_numbers(&self) -> StoreResult<Vec<(String, Timestamp)>> {
        read!(self, |conn, queries| queries::conversations::blocking::numbers(conn))
    }

    pub async fn is_number_blocked(&self, phone: &str) -> StoreResult<bool> {
        read!(self, |conn, queries| queries::conversations::blocking::is_blocked(conn, phone))
    }

    /// Also blocks the chats that the number started by text, and returns them.
    pub async fn block_number(&self, phone: &str, entry: &AuditEntry) -> StoreResult<Vec<ConversationId>> {
        change!(self, |conn, queries| queries::conversations::blocking::block_number(conn, phone, entry))
    }

    /// Also unblocks its chats and returns them. They stay closed until somebody writes.
    pub async fn unblock_number(&self, phone: &str, entry: &AuditEntry) -> StoreResult<Vec<ConversationId>> {
        change!(self, |conn, queries| queries::conversations::blocking::unblock_number(conn, phone, entry))
    }
}
