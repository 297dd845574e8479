//! Purges data past its retention period.

use deskbell_domain::Timestamp;

use crate::backend::methods;

methods! {
    in retention:

    pub purge purge_conversations(before: Timestamp, now: Timestamp) -> usize;
    pub purge purge_deliveries(before: Timestamp) -> usize;
    pub purge purge_receipt_chats(before: Timestamp) -> usize;
    pub purge purge_audit_log(before: Timestamp) -> usize;
    pub purge purge_links(before: Timestamp) -> usize;
    pub purge purge_replayed_dead_letters(before: Timestamp) -> usize;
    /// Includes dead letters that were never replayed, because they contain customer messages.
    pub purge purge_dead_letters(before: Timestamp) -> usize;
}
