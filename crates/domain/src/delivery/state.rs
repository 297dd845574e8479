use serde::{Deserialize, Serialize};

/// Where a delivery stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum DeliveryState {
    /// Waits for its turn (`next_at`).
    Ready,
    /// An attempt is committed and its request may be on the wire.
    Sending,
    /// A request was made and nobody knows whether the provider took it.
    Ambiguous,
    /// The provider took it.
    Accepted,
    /// The provider handed it to the carrier. Numbers without receipts stay here for ever.
    Sent,
    /// The carrier confirmed it.
    Delivered,
    /// The carrier refused it.
    Undelivered,
    /// It was refused for good, or never could be sent.
    Failed,
    /// Its fate could not be found out, and it was not repeated.
    Unknown,
    /// It was not to be sent, for the reason stated.
    Suppressed,
    /// The dry-run channel showed it.
    Simulated,
}

crate::stable_names!(DeliveryState {
    Ready = "ready",
    Sending = "sending",
    Ambiguous = "ambiguous",
    Accepted = "accepted",
    Sent = "sent",
    Delivered = "delivered",
    Undelivered = "undelivered",
    Failed = "failed",
    Unknown = "unknown",
    Suppressed = "suppressed",
    Simulated = "simulated",
});

impl DeliveryState {
    /// Whether Deskbell still has work to do on it.
    pub const fn is_unsettled(self) -> bool {
        matches!(self, Self::Ready | Self::Sending | Self::Ambiguous)
    }

    /// A status from the provider replaces a state only if it ranks higher.
    ///
    /// [`DeliveryState::Unknown`] ranks lowest, so that a late status still applies.
    pub(super) const fn rank(self) -> u8 {
        match self {
            Self::Ready | Self::Sending | Self::Ambiguous | Self::Unknown => 0,
            Self::Accepted => 1,
            Self::Sent => 2,
            Self::Delivered | Self::Undelivered | Self::Failed | Self::Suppressed | Self::Simulated => 3,
        }
    }
}

/// Why a notice was sent once more although an earlier message for it may exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum Resend {
    /// The first one was not found in time; it may arrive all the same.
    PossibleDuplicate,
    /// The carrier reported a passing failure of the first one.
    AfterCarrierFailure,
}

crate::stable_names!(Resend {
    PossibleDuplicate = "possible_duplicate",
    AfterCarrierFailure = "after_carrier_failure",
});
