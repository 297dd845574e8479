//! What's due for a waiting chat. `notices/policy.rs` decides it, and the chat's lifecycle records it.

use serde::{Deserialize, Serialize};

use crate::ids::RecipientId;
use crate::time::Timestamp;

/// Why staff are notified again. A later variant replaces an earlier one that's due at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Occasion {
    Message,
    Digest,
    /// The first notice about a chat that started after hours, sent at opening time because after-hours notices are
    /// off. It's decoded as `Message`, because no one has been told about the chat yet.
    Opening,
    HandlerReminder,
    /// A reminder that also rings the handler.
    HandlerCall,
    TeamReminder,
    /// The first notice after a teammate marks the chat urgent.
    MarkedUrgent,
    /// Asks an emergency's claimant whether they're still handling it.
    ClaimCheck,
    Escalation,
    /// Places no calls, and never spends the urgent reserve.
    HourlyRepeat,
    /// A teammate can't take the emergency.
    Passed,
}

impl Occasion {
    /// Whether it tells staff something new, rather than that the customer is still waiting.
    pub const fn is_announcement(self) -> bool {
        matches!(self, Self::Message | Self::MarkedUrgent | Self::Passed)
    }

    /// Whether it counts toward the chat's `reminders`, and triggers the `chat.waiting` webhook.
    pub const fn is_reminder(self) -> bool {
        !self.is_announcement() && !matches!(self, Self::Digest | Self::Opening)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// A phone that just replied, even during its quiet hours.
    ActivePhone(RecipientId),
    /// The handler if they can be reached, or else whoever is on call.
    Handler,
    /// Whoever routing selects.
    Team,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WaitNotice {
    pub at: Timestamp,
    pub occasion: Occasion,
    pub audience: Audience,
    pub is_urgent: bool,
    /// When the escalation that this is a step of began.
    pub escalates_from: Option<Timestamp>,
}

impl WaitNotice {
    pub(crate) const fn new(at: Timestamp, occasion: Occasion, audience: Audience) -> Self {
        Self { at, occasion, audience, is_urgent: false, escalates_from: None }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WaitCheck {
    /// What to send now.
    pub notice: Option<WaitNotice>,
    pub announce_at: Option<Timestamp>,
    pub repeat_at: Option<Timestamp>,
}
