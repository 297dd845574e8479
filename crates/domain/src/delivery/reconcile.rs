//! Reconciles attempts whose outcome is unknown.

use std::time::Duration;

use super::send_outcome::ambiguous;
use super::{
    DeliveryPolicy, DeliveryReason, DeliveryState, Progress, Resend, StatusReport, Transition, after_status,
};
use crate::time::Timestamp;

/// The result of searching the provider's message list for an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lookup {
    Found(StatusReport),
    /// The lookup succeeded and the message is not listed.
    Missing,
    /// The lookup itself failed.
    Failed,
}

/// Handles a lease that expired mid-request because the worker crashed or hung.
pub fn after_crash(progress: &Progress, now: Timestamp) -> Option<Transition> {
    (progress.state == DeliveryState::Sending).then(|| ambiguous(DeliveryReason::Interrupted, now))
}

/// An urgent text that the provider doesn't list after this long is resent: in an emergency, a duplicate is
/// better than minutes of delay. Messages are usually listed immediately.
///
/// Longer than a lease, so there are two lookups even after a crash.
pub(super) const URGENT_WINDOW: Duration = Duration::from_secs(40);

/// `started_at` is when the request began. A failed lookup proves nothing, so it does not end the window.
pub fn after_lookup(
    progress: &Progress,
    lookup: Lookup,
    started_at: Timestamp,
    policy: &DeliveryPolicy,
    now: Timestamp,
) -> Option<Transition> {
    if progress.state != DeliveryState::Ambiguous {
        return None;
    }

    let age = now.since(started_at);
    let expired = policy.is_expired(progress, now);
    let unknown = |reason| Some(Transition::with_reason(DeliveryState::Unknown, reason));
    // Resend once at most: if two messages went missing, a third will not help.
    let can_resend = policy.resend_when_unresolved && progress.resend.is_none() && !expired;
    let longest = if can_resend && progress.is_urgent { URGENT_WINDOW } else { Duration::MAX };
    let window = policy.reconcile_window.min(longest);

    match lookup {
        Lookup::Found(report) => {
            let is_latest_attempt = true;
            after_status(progress, is_latest_attempt, &report, policy, now)
        }
        Lookup::Failed if expired => unknown(DeliveryReason::ProviderSilent),
        Lookup::Failed => Some(schedule_lookup(age, window, now)),
        Lookup::Missing if age < window => Some(schedule_lookup(age, window, now)),
        Lookup::Missing if can_resend => Some(Transition {
            next_at: Some(now),
            resend: Some(Resend::PossibleDuplicate),
            ..Transition::with_reason(DeliveryState::Ready, DeliveryReason::NotFound)
        }),
        Lookup::Missing => unknown(DeliveryReason::NeverFound),
    }
}

/// How long a message without a final status is polled; some carriers never confirm anything.
const MAX_POLL_AGE: Duration = Duration::from_secs(6 * 3_600);

/// When to next poll an accepted message's status. The delay equals the time since the request began
/// (`started_at`). Returns `None` once polling should stop.
pub fn next_poll_at(started_at: Timestamp, policy: &DeliveryPolicy, now: Timestamp) -> Option<Timestamp> {
    let age = now.since(started_at);
    (age < MAX_POLL_AGE).then(|| now.plus(age.max(policy.poll_after)))
}

/// Delays by half the attempt's age, between 2 and 60 seconds, but not past the end of the window.
fn schedule_lookup(age: Duration, window: Duration, now: Timestamp) -> Transition {
    let left = window.checked_sub(age).filter(|left| !left.is_zero()).unwrap_or(Duration::MAX);
    let delay = (age / 2).clamp(Duration::from_secs(2), Duration::from_secs(60)).min(left);
    ambiguous(DeliveryReason::LookingUp, now.plus(delay))
}
