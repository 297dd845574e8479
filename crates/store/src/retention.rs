//! Purges data past its retention period.

use deskbell_domain::Timestamp;

use crate::backend::methods;

methods! {
    in retention:

    pub forget forget_conversations(before: Timestamp) -> usize = forget_conversations;
    pub forget forget_deliveries(before: Timestamp) -> usize = forget_deliveries;
    pub forget forget_audit(before: Timestamp) -> usize = forget_audit;
    pub forget forget_links(before: Timestamp) -> usize = forget_links;
    pub forget forget_replayed(before: Timestamp) -> usize = forget_replayed;
    /// Includes dead letters that were never replayed, because they contain customer messages.
    pub forget forget_dead_letters(before: Timestamp) -> usize = forget_dead_letters;
}
