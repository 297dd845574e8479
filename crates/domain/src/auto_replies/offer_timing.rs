//! When a waiting customer is offered a way to make their chat urgent. `urgency/offer.rs` reads their answer.

use std::time::Duration;

use crate::conversations::owner::{ACTIVE_CHAT_WINDOW, OWNERSHIP};
use crate::quiet_hours::{is_business_quiet, next_allowed_at};
use crate::settings::NotificationSettings;
use crate::team::recipient::Recipient;
use crate::time::Timestamp;
use crate::urgency::offer::is_away;

/// The minimum time between offers by text in one chat.
pub const TEXT_OFFER_COOLDOWN: Duration = Duration::from_hours(12);

/// When the customer began to wait, given the times of their unanswered requests. Requests from long before the
/// latest don't count: a "That works" from days ago may be unanswered, though no one was waiting for a reply.
pub fn waited_since(requested_at: &[Timestamp]) -> Option<Timestamp> {
    let latest = requested_at.last()?;
    requested_at.iter().copied().find(|at| latest.since(*at) < OWNERSHIP)
}

/// When to make the offer for a wait that began at `since`: immediately if the business is closed or in quiet hours,
/// and otherwise at the first reminder.
pub fn offer_at(
    settings: &NotificationSettings,
    since: Timestamp,
    replied_at: Option<Timestamp>,
) -> Timestamp {
    let is_unattended = is_away(settings, since) && !is_in_conversation(replied_at, since);
    if is_unattended { since } else { settings.first_reminder_at(since) }
}

/// A teammate who replied just before the customer wrote is probably still there.
pub fn is_in_conversation(replied_at: Option<Timestamp>, written_at: Timestamp) -> bool {
    replied_at.is_some_and(|at| written_at.since(at) <= ACTIVE_CHAT_WINDOW)
}

/// Whether quiet hours are keeping a message from the chat's handler. They don't apply to a phone that just replied.
pub fn is_held_by_quiet_hours(
    settings: &NotificationSettings,
    handler: Option<&Recipient>,
    phone_replied_at: Option<Timestamp>,
    written_at: Timestamp,
    now: Timestamp,
) -> bool {
    let is_quiet = |at| match handler {
        Some(person) => next_allowed_at(person, settings, at) > at,
        None => is_business_quiet(settings, at),
    };
    let announced_at = written_at.plus(Duration::from_secs(settings.customer_reply_after_s.into()));
    phone_replied_at.is_none_or(|at| written_at.since(at) > ACTIVE_CHAT_WINDOW)
        && is_quiet(announced_at)
        && is_quiet(now)
}

/// Whether an offer sent at `offered_at` makes another needless. One from the afternoon doesn't cover the night.
pub fn covers(settings: &NotificationSettings, offered_at: Timestamp, written_at: Timestamp) -> bool {
    let is_recent = written_at.since(offered_at) < TEXT_OFFER_COOLDOWN;
    offered_at >= written_at
        || (is_recent && (is_away(settings, offered_at) || !is_away(settings, written_at)))
}
