//! A recipient who hasn't viewed the chat gets the fallback text on time, however the push service behaves.

use std::time::Duration;

use deskbell_domain::delivery::{BATCH_DELAY, Delivery, DeliveryReason, DeliveryState};

use crate::world::World;

/// Checked at every step: a text waiting only on its push is due within the recipient's configured delay.
pub fn check_fallback_deadline(world: &World, text: &Delivery) -> Result<(), String> {
    let person = world.recipients.iter().find(|person| Some(person.id) == text.recipient_id);
    let is_waiting_on_push = text.is_text() && text.state == DeliveryState::Ready && text.reason.is_none();
    let Some(person) = person.filter(|_| is_waiting_on_push && text.attempts == 0) else { return Ok(()) };
    let delay_s = if text.kind.is_urgent() { 0 } else { person.text_after_s.unsigned_abs().into() };
    let latest = text.created_at.plus(BATCH_DELAY + Duration::from_secs(delay_s));
    // A text that didn't fit in a claim has its due time reset to that claim's time.
    let is_in_time = text.next_at.is_some_and(|at| at <= latest.max(world.now()));
    if is_in_time { Ok(()) } else { Err(format!("fallback text is due too long after its push: {text:?}")) }
}

/// Whether a text was canceled. That's only valid if its recipient viewed its chat, or if it's a reminder and
/// someone has replied.
pub fn is_canceled(world: &World, text: &Delivery) -> Result<bool, String> {
    if text.reason != Some(DeliveryReason::AlreadyHandled) {
        return Ok(false);
    }
    let has_viewed = world.views.iter().any(|(chat, person, at)| {
        (Some(*chat), Some(*person)) == (text.conversation_id, text.recipient_id) && *at >= text.created_at
    });
    let history = text.conversation_id.and_then(|chat| world.histories.get(&chat));
    let mut replies = history.into_iter().flat_map(|history| &history.waits).filter_map(|(_, until)| *until);
    let was_answered = replies.any(|at| at <= text.updated_at);
    if (has_viewed && !text.kind.is_urgent()) || (was_answered && text.facts.is_overdue()) {
        Ok(true)
    } else {
        Err(format!("text was skipped for an urgent or unviewed chat: {text:?}"))
    }
}
