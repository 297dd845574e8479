//! How long an urgent message keeps a chat urgent.

use std::time::Duration;

use crate::time::Timestamp;

pub const EMERGENCY_LIFETIME: Duration = Duration::from_hours(12);
/// For this long after an urgent message, further ones belong to the same emergency.
const SAME_EMERGENCY: Duration = Duration::from_mins(30);

/// Whether a further urgent message raises `urgent_chat`, which was last raised at `urgent_since`.
pub fn should_raise_urgent(urgent_since: Option<Timestamp>, now: Timestamp) -> bool {
    urgent_since.is_none_or(|raised_at| now.since(raised_at) >= SAME_EMERGENCY || raised_at.is_ahead_of(now))
}

pub fn stays_urgent(urgent_since: Timestamp, now: Timestamp) -> bool {
    now.since(urgent_since) < EMERGENCY_LIFETIME
}
