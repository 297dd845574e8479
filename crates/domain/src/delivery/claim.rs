//! Transitions of a delivery that a worker has claimed.

use std::time::Duration;

use super::{DeliveryPolicy, DeliveryReason, DeliveryState, Progress, Resend, Transition};
use crate::time::Timestamp;

/// Starts an attempt admitted by the budget, with a lease that keeps other workers off the delivery.
pub fn begin(policy: &DeliveryPolicy, now: Timestamp) -> Transition {
    Transition { next_at: Some(now.plus(policy.lease)), ..Transition::to(DeliveryState::Sending) }
}

/// A held-back notice is rechecked at least this often, because refunds may have freed up budget.
const HELD_BACK_MAX: Duration = Duration::from_secs(10 * 60);

/// Postpones the notice; it is later bundled with the others waiting for the same phone.
pub fn hold_back(reason: DeliveryReason, until: Timestamp, now: Timestamp) -> Transition {
    Transition {
        next_at: Some(until.min(now.plus(HELD_BACK_MAX))),
        due_at: Some(until),
        ..Transition::because(DeliveryState::Ready, reason)
    }
}

/// Postpones a late notice until the quiet hours end.
pub fn postpone(until: Timestamp) -> Transition {
    Transition { next_at: Some(until), due_at: Some(until), ..Transition::to(DeliveryState::Ready) }
}

pub fn withdraw(reason: DeliveryReason) -> Transition {
    Transition::because(DeliveryState::Suppressed, reason)
}

/// For a notice that is no longer needed. If a resend was pending, the first text may still have arrived, so
/// the state is unknown rather than suppressed.
pub fn no_longer_due(progress: &Progress, reason: DeliveryReason) -> Transition {
    match progress.resend {
        Some(Resend::PossibleDuplicate) => Transition::because(DeliveryState::Unknown, reason),
        _ => withdraw(reason),
    }
}

pub fn if_too_old(progress: &Progress, policy: &DeliveryPolicy, now: Timestamp) -> Option<Transition> {
    policy
        .is_too_old(progress, now)
        .then(|| Transition::because(DeliveryState::Failed, DeliveryReason::TooOld))
}
