//! What a request's end means for its delivery.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{
    Backoff, DeliveryPolicy, DeliveryReason, DeliveryState, Effect, Jitter, Progress, Resend, StatusReport,
    Transition, after_status,
};
use crate::budget::CIRCUIT_MAX;
use crate::recipient::{DisabledReason, TEXTS_FAIL_AFTER};
use crate::time::Timestamp;

/// How a request to the provider ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SendOutcome {
    /// The provider took it (HTTP 201).
    Accepted {
        /// The provider's id of the message.
        sid: String,
        /// What it answered.
        report: StatusReport,
    },
    /// Not one byte of the request left this machine.
    NotSent,
    /// The provider refused to look at it (HTTP 429) and says when to come back, if it does.
    RateLimited {
        /// From `Retry-After`.
        retry_after: Option<Duration>,
    },
    /// The provider refused it for good (HTTP 4xx).
    Rejected {
        /// The provider's error code.
        code: Option<u32>,
        /// What kind of refusal it is.
        rejection: Rejection,
    },
    /// The request may or may not have been taken: 5xx, timeout, reset, unreadable answer.
    Ambiguous,
    /// The dry run showed it.
    Simulated,
}

/// How an attempt ended, as its row in the log says it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum AttemptOutcome {
    /// The provider took it.
    Accepted,
    /// Nothing left this machine.
    NotSent,
    /// The provider was asked too often.
    RateLimited,
    /// The provider refused it.
    Rejected,
    /// The provider gave no clear answer.
    Ambiguous,
    /// This service ended in the middle of the request.
    Interrupted,
    /// The dry run showed it.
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
    /// Whether the provider certainly asks no money for it.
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

/// The kinds of refusal, by what helps against them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejection {
    /// The number cannot receive texts, now or later.
    Recipient,
    /// There is no such mailbox.
    Address,
    /// The recipient opted out; only they can opt in again.
    OptedOut,
    /// The account, its sender or its permissions are not right: nothing can be sent until that is mended.
    Configuration,
    /// This sender cannot text this number as things stand; others get theirs all the same.
    NotAllowed,
    /// The sender may not be fit for this number, or not at all; whether others get theirs is open.
    Sender,
    /// The account's own daily allowance is used up.
    DailyLimit,
    /// Something about this one request.
    Request,
}

/// What follows from the end of the attempt in flight.
///
/// `current` is false when a later attempt of the same delivery exists: then only good news counts.
pub fn after_send(
    progress: &Progress,
    current: bool,
    outcome: &SendOutcome,
    policy: &DeliveryPolicy,
    jitter: Jitter,
    now: Timestamp,
) -> Option<Transition> {
    if let SendOutcome::Accepted { report, .. } = outcome {
        return after_status(progress, current, report, policy, now);
    }
    // A callback that came before the answer has already told the truth about this attempt.
    if !current || !matches!(progress.state, DeliveryState::Sending | DeliveryState::Ambiguous) {
        return None;
    }
    let pause = policy.backoff.after(progress.attempts, jitter);
    Some(match outcome {
        SendOutcome::Accepted { .. } => return None,
        SendOutcome::Simulated => Transition::to(DeliveryState::Simulated),
        SendOutcome::NotSent => again(DeliveryReason::NotSent, now.plus(pause)),
        SendOutcome::RateLimited { retry_after } => {
            again(DeliveryReason::RateLimited, now.plus(pause.max(retry_after.unwrap_or_default())))
        }
        SendOutcome::Rejected { code, rejection } => {
            Transition { code: *code, ..refused(*rejection, progress, policy, now) }
        }
        SendOutcome::Ambiguous => ambiguous(DeliveryReason::NoClearAnswer, now),
    })
}

/// For a text from a chat's own number. If it fails, that number may be at fault: nothing is concluded about the recipient or the
/// account, and the main number tries at once.
pub fn or_from_main_number(transition: Transition, now: Timestamp) -> Transition {
    let has_failed = matches!(transition.state, DeliveryState::Failed | DeliveryState::Undelivered);
    if !has_failed && transition.reason != Some(DeliveryReason::Configuration) {
        return transition;
    }
    let Transition { code, refund, .. } = transition;
    let resend = (!refund).then_some(Resend::AfterCarrierFailure);
    Transition { code, refund, resend, ..again(DeliveryReason::ChatNumberFailed, now) }
}

/// To be looked up at once.
pub(super) fn ambiguous(reason: DeliveryReason, now: Timestamp) -> Transition {
    Transition { next_at: Some(now), ..Transition::because(DeliveryState::Ambiguous, reason) }
}

/// Certainly not sent, and to be tried again.
fn again(reason: DeliveryReason, next_at: Timestamp) -> Transition {
    let ready = Transition::because(DeliveryState::Ready, reason);
    Transition { next_at: Some(next_at), refund: true, ..ready }
}

/// The longest pause of a text that its sender may not be fit for.
const HELD_UP_MAX: Duration = Duration::from_secs(3_600);

/// Others may get theirs: this one is tried again after ever longer pauses, and soon counts as not reaching its recipient.
fn held_up(progress: &Progress, policy: &DeliveryPolicy, now: Timestamp) -> Transition {
    let pauses = Backoff { first: policy.circuit_open * 2, most: HELD_UP_MAX };
    let next_at = now.plus(pauses.after(progress.attempts, Jitter(u8::MAX)));
    let is_stuck = progress.attempts as usize >= TEXTS_FAIL_AFTER;
    let effect = if is_stuck { Effect::TextsFail } else { Effect::None };
    Transition { effect, ..again(DeliveryReason::Configuration, next_at) }
}

fn refused(rejection: Rejection, progress: &Progress, policy: &DeliveryPolicy, now: Timestamp) -> Transition {
    let failed = |reason, effect| Transition {
        refund: true,
        effect,
        ..Transition::because(DeliveryState::Failed, reason)
    };
    let paused = |reason, until| Transition { effect: Effect::OpenCircuit(until), ..again(reason, until) };
    match rejection {
        Rejection::Recipient => {
            failed(DeliveryReason::BadNumber, Effect::DisableRecipient(DisabledReason::BadNumber))
        }
        Rejection::OptedOut => {
            failed(DeliveryReason::OptedOut, Effect::DisableRecipient(DisabledReason::OptedOut))
        }
        Rejection::Address => failed(DeliveryReason::BadAddress, Effect::None),
        Rejection::Request => failed(DeliveryReason::Refused, Effect::None),
        Rejection::NotAllowed => failed(DeliveryReason::NotAllowed, Effect::None),
        Rejection::Sender => held_up(progress, policy, now),
        Rejection::Configuration => {
            paused(DeliveryReason::Configuration, now.plus(policy.circuit_open.min(CIRCUIT_MAX)))
        }
        // It counts the last 24 hours (Twilio, error 63038), so there may be room at any time.
        Rejection::DailyLimit => paused(DeliveryReason::ProviderDailyLimit, now.plus(CIRCUIT_MAX)),
    }
}
