//! Transitions that follow from the outcome of a request to the provider.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{
    Backoff, DeliveryPolicy, DeliveryReason, DeliveryState, Effect, Jitter, Progress, Resend, StatusReport,
    Transition, after_status,
};
use crate::delivery::CIRCUIT_MAX;
use crate::team::recipient::{DisabledReason, TEXTS_FAIL_AFTER};
use crate::time::Timestamp;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SendOutcome {
    /// HTTP 201.
    Accepted {
        /// The provider's message ID.
        sid: String,
        report: StatusReport,
    },
    /// No part of the request was sent.
    NotSent,
    /// HTTP 429.
    RateLimited {
        /// From `Retry-After`.
        retry_after: Option<Duration>,
    },
    /// A permanent rejection (HTTP 4xx).
    Rejected { code: Option<u32>, rejection: Rejection },
    /// The provider may or may not have accepted it: 5xx, timeout, reset, unreadable response.
    Ambiguous,
    /// Dry run.
    Simulated,
}

/// The outcome of a delivery attempt, as recorded in the delivery log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum AttemptOutcome {
    /// The provider accepted the message.
    Accepted,
    /// The request never left the server.
    NotSent,
    /// The provider's rate limit was exceeded.
    RateLimited,
    /// The provider rejected the message.
    Rejected,
    /// The provider didn't confirm or reject the message.
    Ambiguous,
    /// The service stopped during the request.
    Interrupted,
    /// The message was only logged (dry run).
    Simulated,
}

crate::stable_names!(AttemptOutcome {
    Accepted = "accepted",
    NotSent = "not_sent",
    RateLimited = "rate_limited",
    Rejected = "rejected",
    Ambiguous = "ambiguous",
    Interrupted = "interrupted",
    Simulated = "simulated",
});

impl AttemptOutcome {
    /// Whether the attempt is guaranteed not to be billed.
    pub const fn is_free(self) -> bool {
        matches!(self, Self::NotSent | Self::RateLimited | Self::Rejected | Self::Simulated)
    }
}

impl From<&SendOutcome> for AttemptOutcome {
    fn from(outcome: &SendOutcome) -> Self {
        match outcome {
            SendOutcome::Accepted { .. } => Self::Accepted,
            SendOutcome::NotSent => Self::NotSent,
            SendOutcome::RateLimited { .. } => Self::RateLimited,
            SendOutcome::Rejected { .. } => Self::Rejected,
            SendOutcome::Ambiguous => Self::Ambiguous,
            SendOutcome::Simulated => Self::Simulated,
        }
    }
}

/// Provider rejections, grouped by remedy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejection {
    /// The number cannot receive texts, now or later.
    Recipient,
    /// There is no such mailbox.
    Address,
    /// The recipient has no push subscriptions.
    NoDevice,
    /// Every device's push service rejected this server or this notification.
    Push,
    /// The call wasn't placed or wasn't answered. Texts are unaffected.
    Call(DeliveryReason),
    /// The recipient opted out; only they can opt in again.
    OptedOut,
    /// The account, its sender or its permissions are wrong: nothing can be sent until that is fixed.
    Configuration,
    /// This sender may not currently text this number; other numbers are unaffected.
    NotAllowed,
    /// The sender may be unsuitable for this number or for all; other numbers may be affected too.
    Sender,
    /// The provider account reached its daily limit.
    DailyLimit,
    /// Specific to this one request.
    Request,
}

/// `is_latest` is false if the delivery has a newer attempt, in which case only success counts.
pub fn after_send(
    progress: &Progress,
    is_latest: bool,
    outcome: &SendOutcome,
    policy: &DeliveryPolicy,
    jitter: Jitter,
    now: Timestamp,
) -> Option<Transition> {
    if let SendOutcome::Accepted { report, .. } = outcome {
        return after_status(progress, is_latest, report, policy, now);
    }

    // A status callback that arrived before the response takes precedence.
    if !is_latest || !matches!(progress.state, DeliveryState::Sending | DeliveryState::Ambiguous) {
        return None;
    }

    let delay = policy.backoff.delay_after(progress.attempts, jitter);
    Some(match outcome {
        SendOutcome::Accepted { .. } => return None,
        SendOutcome::Simulated => Transition::to(DeliveryState::Simulated),
        SendOutcome::NotSent => retry_unsent(DeliveryReason::NotSent, now.plus(delay)),
        SendOutcome::RateLimited { retry_after } => {
            retry_unsent(DeliveryReason::RateLimited, now.plus(delay.max(retry_after.unwrap_or_default())))
        }
        SendOutcome::Rejected { code, rejection } => {
            Transition { code: *code, ..after_rejection(*rejection, progress, policy, now) }
        }
        SendOutcome::Ambiguous => ambiguous(DeliveryReason::NoClearAnswer, now),
    })
}

/// Immediately retries a failed text from the main number, since the per-chat number may be the cause. Has no
/// effect on the recipient or the account.
pub fn fall_back_to_main_number(transition: Transition, now: Timestamp) -> Transition {
    let has_failed = matches!(transition.state, DeliveryState::Failed | DeliveryState::Undelivered);
    if !has_failed && transition.reason != Some(DeliveryReason::Configuration) {
        return transition;
    }
    let Transition { code, refund, .. } = transition;
    let resend = (!refund).then_some(Resend::AfterCarrierFailure);
    Transition { code, refund, resend, ..retry_unsent(DeliveryReason::ChatNumberFailed, now) }
}

/// Marks the outcome as ambiguous and schedules a lookup for `now`.
pub(super) fn ambiguous(reason: DeliveryReason, now: Timestamp) -> Transition {
    Transition { next_at: Some(now), ..Transition::with_reason(DeliveryState::Ambiguous, reason) }
}

/// Refunds and retries an attempt that definitely wasn't sent.
fn retry_unsent(reason: DeliveryReason, next_at: Timestamp) -> Transition {
    let ready = Transition::with_reason(DeliveryState::Ready, reason);
    Transition { next_at: Some(next_at), refund: true, ..ready }
}

/// The longest retry delay after a [`Rejection::Sender`].
const MAX_SENDER_RETRY_DELAY: Duration = Duration::from_secs(3_600);

/// Retries with backoff, without opening the circuit. After a few attempts the recipient counts as unreachable.
fn after_sender_rejection(progress: &Progress, policy: &DeliveryPolicy, now: Timestamp) -> Transition {
    let backoff = Backoff { initial: policy.circuit_open * 2, max: MAX_SENDER_RETRY_DELAY };
    let next_at = now.plus(backoff.delay_after(progress.attempts, Jitter(u8::MAX)));
    let is_stuck = progress.attempts as usize >= TEXTS_FAIL_AFTER;
    let effect = if is_stuck { Effect::TextsFailing } else { Effect::None };
    Transition { effect, ..retry_unsent(DeliveryReason::Configuration, next_at) }
}

fn after_rejection(
    rejection: Rejection,
    progress: &Progress,
    policy: &DeliveryPolicy,
    now: Timestamp,
) -> Transition {
    let failed = |reason, effect| Transition {
        refund: true,
        effect,
        ..Transition::with_reason(DeliveryState::Failed, reason)
    };
    let paused =
        |reason, until| Transition { effect: Effect::OpenCircuit(until), ..retry_unsent(reason, until) };

    match rejection {
        Rejection::Recipient => {
            failed(DeliveryReason::BadNumber, Effect::DisableRecipient(DisabledReason::BadNumber))
        }
        Rejection::OptedOut => {
            failed(DeliveryReason::OptedOut, Effect::DisableRecipient(DisabledReason::OptedOut))
        }
        Rejection::Address => failed(DeliveryReason::BadAddress, Effect::None),
        Rejection::NoDevice => failed(DeliveryReason::NoDevice, Effect::None),
        Rejection::Push => failed(DeliveryReason::PushRefused, Effect::None),
        Rejection::Call(reason) => failed(reason, Effect::None),
        Rejection::Request => failed(DeliveryReason::Refused, Effect::None),
        Rejection::NotAllowed => failed(DeliveryReason::NotAllowed, Effect::None),
        Rejection::Sender => after_sender_rejection(progress, policy, now),
        Rejection::Configuration => {
            paused(DeliveryReason::Configuration, now.plus(policy.circuit_open.min(CIRCUIT_MAX)))
        }
        // The limit covers a rolling 24 hours (Twilio, error 63038), so there may be room at any time.
        Rejection::DailyLimit => paused(DeliveryReason::ProviderDailyLimit, now.plus(CIRCUIT_MAX)),
    }
}
