use serde::{Deserialize, Serialize};

/// The status of a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum DeliveryState {
    /// Queued until it's due.
    Ready,
    /// An attempt was recorded, and its request may be in flight.
    Sending,
    /// A request was made, but it's unclear whether the provider accepted it.
    Ambiguous,
    /// The provider accepted the message.
    Accepted,
    /// The provider sent the message to the carrier. This is the final status if no receipt arrives.
    Sent,
    /// The carrier confirmed delivery.
    Delivered,
    /// The carrier rejected the message.
    Undelivered,
    /// The message was permanently rejected or couldn't be sent.
    Failed,
    /// The outcome couldn't be determined, and the message wasn't resent.
    Unknown,
    /// The message was skipped for the stated reason.
    Suppressed,
    /// The message was only logged (dry run).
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
    /// The provider isn't yet known to have accepted or rejected these.
    pub const UNSETTLED: [Self; 3] = [Self::Ready, Self::Sending, Self::Ambiguous];

    /// Whether the delivery still needs processing.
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

/// Why a notification was resent even though an earlier attempt may have gone out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum Resend {
    /// The first message couldn't be confirmed in time and may still arrive.
    PossibleDuplicate,
    /// The carrier reported a temporary failure for the first message.
    AfterCarrierFailure,
}

crate::stable_names!(Resend {
    PossibleDuplicate = "possible_duplicate",
    AfterCarrierFailure = "after_carrier_failure",
});
