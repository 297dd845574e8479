//! Texts that a phone gets at once the first time, and after that only at intervals.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::ids::{AttemptId, RecipientId};
use crate::network_hash::NetworkHash;
use crate::priority::Priority;
use crate::time::Timestamp;

/// Each value has an interval of its own on each phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Spacing {
    /// New emergencies that don't fit the daily cap. No lesser emergency delays a safety hazard.
    OverCap(Priority),
    /// New messages in claimed emergencies that don't fit the daily cap, such as the address.
    FollowUpOverCap,
    /// Chats that started after staff blocked another from this network.
    BlockedNetwork(NetworkHash),
    /// The urgent ones among those, which mustn't wait for the hour that a "Hello" began.
    UrgentFromBlockedNetwork(NetworkHash),
}

impl Spacing {
    pub const fn interval(self) -> Duration {
        match self {
            Self::OverCap(_) | Self::FollowUpOverCap => Duration::from_mins(10),
            Self::BlockedNetwork(_) | Self::UrgentFromBlockedNetwork(_) => Duration::from_hours(1),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpacedText {
    pub to: RecipientId,
    pub spacing: Spacing,
    pub attempt: AttemptId,
    pub at: Timestamp,
}

impl SpacedText {
    /// `None` once the interval is over.
    fn interval_ends_at(&self, now: Timestamp) -> Option<Timestamp> {
        let ends_at = self.at.plus(self.spacing.interval());
        let is_misdated = self.at.is_ahead_of(now);
        (ends_at > now && !is_misdated).then_some(ends_at)
    }
}

/// The texts whose intervals may still be running.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SpacedTexts(Vec<SpacedText>);

impl SpacedTexts {
    pub const NONE: Self = Self(Vec::new());

    /// When the phone can get another such text; `None` if it can now.
    pub fn waits_until(&self, to: RecipientId, spacing: Spacing, now: Timestamp) -> Option<Timestamp> {
        let earlier = self.0.iter().filter(|text| text.to == to && text.spacing == spacing);
        earlier.filter_map(|text| text.interval_ends_at(now)).max()
    }

    pub fn record(&mut self, text: SpacedText) {
        self.0.retain(|earlier| earlier.interval_ends_at(text.at).is_some());
        if !self.0.contains(&text) {
            self.0.push(text);
        }
    }

    pub(super) fn was_over_cap(&self, attempt: AttemptId) -> bool {
        let is_over_cap =
            |text: &SpacedText| matches!(text.spacing, Spacing::OverCap(_) | Spacing::FollowUpOverCap);
        self.0.iter().any(|text| text.attempt == attempt && is_over_cap(text))
    }

    /// A text that definitely wasn't sent mustn't delay its retry.
    pub(super) fn remove(&mut self, attempt: AttemptId) {
        self.0.retain(|text| text.attempt != attempt);
    }
}
