//! Transitions of a delivery that a worker has leased.

use std::time::Duration;

use super::{DeliveryPolicy, DeliveryReason, DeliveryState, Progress, Resend, Transition};
use crate::time::Timestamp;

/// Starts an attempt admitted by the budget, with a lease that keeps other workers off the delivery.
pub fn begin_attempt(policy: &DeliveryPolicy, now: Timestamp) -> Transition {
    Transition { next_at: Some(now.plus(policy.lease)), ..Transition::to(DeliveryState::Sending) }
}

/// A held-back notice is rechecked at least this often, because refunds may have freed up budget.
const MAX_RECHECK_INTERVAL: Duration = Duration::from_secs(10 * 60);

/// Postpones the notice; it is later bundled with the others waiting for the same phone.
pub fn hold_back(reason: DeliveryReason, until: Timestamp, now: Timestamp) -> Transition {
    Transition {
        next_at: Some(until.min(now.plus(MAX_RECHECK_INTERVAL))),
        due_at: Some(until),
        ..Transition::with_reason(DeliveryState::Ready, reason)
    }
}

/// Postpones a late notice until the quiet hours end.
pub fn postpone(until: Timestamp) -> Transition {
    Transition { next_at: Some(until), due_at: Some(until), ..Transition::to(DeliveryState::Ready) }
}

pub fn suppress(reason: DeliveryReason) -> Transition {
    Transition::with_reason(DeliveryState::Suppressed, reason)
}

/// For a notice that is no longer needed. If a resend was pending, the first text may still have arrived, so
/// the state is unknown rather than suppressed.
pub fn cancel_obsolete(progress: &Progress, reason: DeliveryReason) -> Transition {
    match progress.resend {
        Some(Resend::PossibleDuplicate) => Transition::with_reason(DeliveryState::Unknown, reason),
        _ => suppress(reason),
    }
}

pub fn fail_if_expired(progress: &Progress, policy: &DeliveryPolicy, now: Timestamp) -> Option<Transition> {
    policy
        .is_expired(progress, now)
        .then(|| Transition::with_reason(DeliveryState::Failed, DeliveryReason::TooOld))
}
