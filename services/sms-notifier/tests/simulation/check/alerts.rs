//! A recipient who hasn't viewed the chat gets the fallback text on time, however the push service behaves.

use std::time::Duration;

use deskbell_domain::delivery::{Delivery, DeliveryReason, DeliveryState};
use deskbell_domain::notices::bundling::MOMENT;

use crate::world::World;

/// Checked at every step: a text waiting only on its push is due within the recipient's configured delay.
pub fn due_in_time(world: &World, text: &Delivery) -> Result<(), String> {
    let person = world.recipients.iter().find(|person| Some(person.id) == text.recipient_id);
    let only_waits = text.is_text() && text.state == DeliveryState::Ready && text.reason.is_none();
    let Some(person) = person.filter(|_| only_waits && text.attempts == 0) else { return Ok(()) };
    let patience = if text.kind.is_urgent() { 0 } else { person.text_after_s.unsigned_abs().into() };
    let latest = text.created_at.plus(MOMENT + Duration::from_secs(patience));
    // A text that didn't fit in a claim has its due time reset to that claim's time.
    let is_in_time = text.next_at.is_some_and(|at| at <= latest.max(world.now()));
    if is_in_time { Ok(()) } else { Err(format!("a text stays too long behind its alert: {text:?}")) }
}

/// Whether a text was canceled. That's only valid if its recipient viewed its chat.
pub fn is_taken_back(world: &World, text: &Delivery) -> Result<bool, String> {
    if text.reason != Some(DeliveryReason::TakenUp) {
        return Ok(false);
    }
    let has_looked = world.looks.iter().any(|(chat, person, at)| {
        (Some(*chat), Some(*person)) == (text.conversation_id, text.recipient_id) && *at >= text.created_at
    });
    if has_looked && !text.kind.is_urgent() { Ok(true) } else { Err(format!("nobody had looked: {text:?}")) }
}
