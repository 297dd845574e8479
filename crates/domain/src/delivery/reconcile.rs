//! Reconciles attempts whose outcome is unknown.

use std::time::Duration;

use super::outcome::ambiguous;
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
    NoAnswer,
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
    let too_old = policy.is_too_old(progress, now);
    let unknown = |reason| Some(Transition::because(DeliveryState::Unknown, reason));
    // Resend once at most: if two messages went missing, a third will not help.
    let is_repeated = policy.resend_when_unresolved && progress.resend.is_none() && !too_old;
    let longest = if is_repeated && progress.is_urgent { URGENT_WINDOW } else { Duration::MAX };
    let window = policy.reconcile_window.min(longest);
    match lookup {
        Lookup::Found(report) => after_status(progress, true, &report, policy, now),
        Lookup::NoAnswer if too_old => unknown(DeliveryReason::ProviderSilent),
        Lookup::NoAnswer => Some(look_up_later(age, window, now)),
        Lookup::Missing if age < window => Some(look_up_later(age, window, now)),
        Lookup::Missing if is_repeated => Some(Transition {
            next_at: Some(now),
            resend: Some(Resend::PossibleDuplicate),
            ..Transition::because(DeliveryState::Ready, DeliveryReason::NotFound)
        }),
        Lookup::Missing => unknown(DeliveryReason::NeverFound),
    }
}

/// How long a message without a final status is polled; some carriers never confirm anything.
const ASKED_FOR: Duration = Duration::from_secs(6 * 3_600);

/// When to next poll an accepted message's status. The delay equals the time since the request began
/// (`started_at`). Returns `None` once polling should stop.
pub fn ask_again_at(started_at: Timestamp, policy: &DeliveryPolicy, now: Timestamp) -> Option<Timestamp> {
    let age = now.since(started_at);
    (age < ASKED_FOR).then(|| now.plus(age.max(policy.ask_after)))
}

/// Delays by half the attempt's age, between 2 and 60 seconds, but not past the end of the window.
fn look_up_later(age: Duration, window: Duration, now: Timestamp) -> Transition {
    let left = window.checked_sub(age).filter(|left| !left.is_zero()).unwrap_or(Duration::MAX);
    let pause = (age / 2).clamp(Duration::from_secs(2), Duration::from_secs(60)).min(left);
    ambiguous(DeliveryReason::LookingUp, now.plus(pause))
}
