use deskbell_domain::delivery::DeliveryState;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// How far a notice came, as people follow it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Step {
    /// Waits for its turn.
    Queued,
    /// On its way to the provider, or being looked up there.
    Sending,
    /// The provider has it, or the carrier.
    Sent,
    /// It is on the phone.
    Delivered,
    /// It did not and will not arrive.
    Failed,
    /// Nobody knows, and it was not repeated.
    Unknown,
    /// It was not to be sent.
    NotSent,
    /// There is no provider: the text stands in the log.
    Simulated,
}

impl Step {
    /// Whether no further status is expected. Without delivery receipts a text stays `sent` forever.
    pub(crate) const fn is_last(self) -> bool {
        !matches!(self, Self::Queued | Self::Sending | Self::Sent)
    }
}

pub(crate) const fn step(state: DeliveryState) -> Step {
    match state {
        DeliveryState::Ready => Step::Queued,
        DeliveryState::Sending | DeliveryState::Ambiguous => Step::Sending,
        DeliveryState::Accepted | DeliveryState::Sent => Step::Sent,
        DeliveryState::Delivered => Step::Delivered,
        DeliveryState::Undelivered | DeliveryState::Failed => Step::Failed,
        DeliveryState::Unknown => Step::Unknown,
        DeliveryState::Suppressed => Step::NotSent,
        DeliveryState::Simulated => Step::Simulated,
    }
}
