//! Keeps a conversation's texts in order. Two requests that overlap can reach the provider in either order, and a
//! retry lets later texts pass, so a text waits until the one before it has been accepted.
//!
//! Notifications and safety advice don't wait. Each makes sense alone, and must not be stuck behind a slow request.

use std::time::Duration;

use crate::delivery::{Delivery, DeliveryState};
use crate::notice_facts::TextPurpose;
use crate::notice_kinds::NoticeKind;

/// How long after its first attempt a text holds up later ones. After that, arriving matters more than order.
pub const ORDER_WAIT_MAX: Duration = Duration::from_secs(10);
/// How soon a waiting text is considered again.
pub(super) const ORDER_RECHECK_DELAY: Duration = Duration::from_millis(100);

/// Texts to a customer, and the questions and receipts that answer a teammate's texts.
pub fn keeps_order(text: &Delivery) -> bool {
    let is_in_conversation = text.is_to_customer() || text.kind == NoticeKind::ReplyReceipt;
    let is_safety_advice = text.facts.purpose().is_some_and(TextPurpose::is_safety_advice);
    text.is_text() && is_in_conversation && !is_safety_advice
}

/// Whether `text`, which keeps its order, has to wait for `other`, which is being sent or is about to be retried.
pub(super) fn must_wait_for(text: &Delivery, other: &Delivery) -> bool {
    let is_same_thread = text.phone == other.phone && keeps_order(other);
    let is_ahead = other.state == DeliveryState::Sending || other.created_at < text.created_at;
    is_same_thread && is_ahead
}
