//! Transitions that follow from the provider's status reports.

use std::time::Duration;

use super::{DeliveryPolicy, DeliveryReason, DeliveryState, Effect, Progress, Rejection, Resend, Transition};
use crate::team::recipient::DisabledReason;
use crate::time::Timestamp;

/// A message's status as the provider reports it (Twilio, Messages resource).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProviderStatus {
    /// `accepted`, `scheduled`, `queued`, `sending`, or any unrecognized status: not sent yet.
    Accepted,
    /// `sent`: handed to the carrier.
    Sent,
    /// `delivered`, `read`, `partially_delivered`.
    Delivered,
    Undelivered,
    /// `failed`, `canceled`.
    Failed,
}

impl ProviderStatus {
    pub const fn state(self) -> DeliveryState {
        match self {
            Self::Accepted => DeliveryState::Accepted,
            Self::Sent => DeliveryState::Sent,
            Self::Delivered => DeliveryState::Delivered,
            Self::Undelivered => DeliveryState::Undelivered,
            Self::Failed => DeliveryState::Failed,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StatusReport {
    pub status: ProviderStatus,
    /// The provider's error code, on failures.
    pub code: Option<u32>,
    /// What the code says about the recipient or the account.
    pub rejection: Option<Rejection>,
    /// The minimum delay before the one retry of a transient failure (30003, 30008, …).
    pub retry_after: Option<Duration>,
}

impl From<ProviderStatus> for StatusReport {
    fn from(status: ProviderStatus) -> Self {
        Self { status, code: None, rejection: None, retry_after: None }
    }
}

/// If a retry is delayed longer than this, the other recipients are notified that texts are failing.
const MAX_SILENT_RETRY_DELAY: Duration = Duration::from_secs(10 * 60);

/// Ignores a status that doesn't outrank the current state. After a resend for a carrier failure, late or
/// duplicate reports about the first message count only if it was delivered after all.
///
/// Failures are also ignored if a newer attempt exists (`is_latest` is false) or a resend is scheduled.
pub fn after_status(
    progress: &Progress,
    is_latest: bool,
    report: &StatusReport,
    policy: &DeliveryPolicy,
    now: Timestamp,
) -> Option<Transition> {
    let state = report.status.state();
    let is_failure = matches!(state, DeliveryState::Undelivered | DeliveryState::Failed);
    let is_earlier_attempt =
        !is_latest || (progress.state == DeliveryState::Ready && progress.resend.is_some());

    if state.rank() <= progress.state.rank() || (is_failure && is_earlier_attempt) {
        return None;
    }
    let is_failed_attempt = is_earlier_attempt && progress.resend == Some(Resend::AfterCarrierFailure);
    if is_failed_attempt && state != DeliveryState::Delivered {
        return None;
    }

    if !is_failure {
        let poll_at = (state != DeliveryState::Delivered).then(|| now.plus(policy.poll_after));
        return Some(Transition { next_at: poll_at, ..Transition::to(state) });
    }

    let code = report.code;
    let can_resend = progress.resend.is_none() && !policy.is_expired(progress, now);
    if can_resend && let Some(delay) = report.retry_after {
        let retry_at = now.plus(delay.max(policy.backoff.max));
        return Some(Transition {
            next_at: Some(retry_at),
            due_at: Some(retry_at),
            code,
            effect: if delay > MAX_SILENT_RETRY_DELAY { Effect::TextsFailing } else { Effect::None },
            resend: Some(Resend::AfterCarrierFailure),
            ..Transition::with_reason(DeliveryState::Ready, DeliveryReason::CarrierBusy)
        });
    }

    let (reason, effect) = match report.rejection {
        Some(Rejection::Recipient) => {
            (DeliveryReason::BadNumber, Effect::DisableRecipient(DisabledReason::BadNumber))
        }
        Some(Rejection::OptedOut) => {
            (DeliveryReason::OptedOut, Effect::DisableRecipient(DisabledReason::OptedOut))
        }
        Some(Rejection::Call(reason)) => (reason, Effect::None),
        _ => (DeliveryReason::CarrierRefused, Effect::None),
    };
    Some(Transition { code, effect, ..Transition::with_reason(state, reason) })
}
