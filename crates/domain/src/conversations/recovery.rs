//! Texts and calls that Deskbell gets to late, after an outage or a restore.

use std::time::Duration;

use crate::time::Timestamp;

/// After this long, "On my way" may no longer be true.
const STALE_AFTER: Duration = Duration::from_hours(1);

/// Why a text is neither forwarded nor given an auto-reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Staleness {
    /// It may have been handled already, in a chat that the backup doesn't have.
    BeforeRestore,
    Outage,
}

impl Staleness {
    pub fn of(received_at: Timestamp, restored_at: Option<Timestamp>, now: Timestamp) -> Option<Self> {
        if Some(received_at) < restored_at {
            Some(Self::BeforeRestore)
        } else {
            (now.since(received_at) > STALE_AFTER).then_some(Self::Outage)
        }
    }
}
