//! The delivery state machine, as pure functions.
//!
//! ```text
//! ready ── budget reserved, attempt committed ──► sending   ─cap reached or throttled─► ready (bundled)
//!       ─no longer needed─► suppressed      ─expired─► failed
//! sending ─201─► accepted      ─429, or nothing sent─► ready (backoff, budget refunded)
//!         ─4xx─► failed        ─5xx, timeout, reset, crash─► ambiguous (no refund)
//! ambiguous ─status callback, or found in the provider's log─► accepted
//!           ─confirmed missing after the window─► ready (possible duplicate) or unknown
//! accepted → sent → delivered | undelivered | failed      ─no callback for minutes─► polled a few times
//!                              └─transient carrier failure─► ready (one retry, delay depends on the code)
//! ```
//!
//! Two invariants: a stale status never replaces a later one, and a request with an unknown outcome is never
//! blindly retried, because the provider has no idempotency key (Twilio, error 20500: "SMS POSTs are not
//! idempotent").

mod backoff;
mod channel;
mod lease_transitions;
mod reconcile;
mod record;
mod send_outcome;
mod state;
mod status_report;

pub use backoff::{Backoff, Jitter};
pub use channel::{CALL, Channel, DRY_RUN, EMAIL, NON_SMS_PROVIDERS, PUSH, TWILIO};
pub use lease_transitions::{begin_attempt, cancel_obsolete, fail_if_expired, hold_back, postpone, suppress};
pub use reconcile::{Lookup, after_crash, after_lookup, next_poll_at};
pub use record::{Delivery, DeliveryRecipient, NewAttempt, NewDelivery, priorities};
pub use send_outcome::{AttemptOutcome, Rejection, SendOutcome, after_send, fall_back_to_main_number};
pub use state::{DeliveryState, Resend};
pub use status_report::{ProviderStatus, StatusReport, after_status};

use std::time::Duration;

pub use crate::delivery_reason::DeliveryReason;
use crate::team::recipient::DisabledReason;
use crate::time::Timestamp;

/// Held-back notices created within this time of each other are sent as one text.
pub const BATCH_DELAY: Duration = Duration::from_secs(1);
/// The longest a circuit stays open before sending is retried, whatever the cause.
pub const CIRCUIT_MAX: Duration = Duration::from_secs(3_600);
/// A text to a customer that is not sent within this time fails, so staff can call instead.
pub const SEND_DEADLINE: Duration = Duration::from_secs(3_600);

/// The part of a delivery that determines its next transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    pub state: DeliveryState,
    /// Attempts so far, including any in flight.
    pub attempts: u32,
    /// Whether another message for the same notice may have gone out before.
    pub resend: Option<Resend>,
    pub due_at: Timestamp,
    pub is_urgent: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct DeliveryPolicy {
    /// How long an attempt may be in flight before it counts as lost; longer than the HTTP client's total timeout.
    pub lease: Duration,
    /// The total timeout of a request. A request that could outlive its lease is not started.
    pub request_timeout: Duration,
    /// How long an ambiguous attempt is looked up before giving up. Urgent notices are resent much sooner.
    pub reconcile_window: Duration,
    /// Whether an attempt that was not found is sent again and marked as a possible duplicate.
    pub resend_when_unresolved: bool,
    /// Notices older than this expire unsent.
    pub expire_after: Duration,
    pub backoff: Backoff,
    /// How long a circuit stays open after a configuration error.
    pub circuit_open: Duration,
    /// How long to wait for the next status callback before first polling the provider.
    pub poll_after: Duration,
}

impl Default for DeliveryPolicy {
    fn default() -> Self {
        Self {
            lease: Duration::from_secs(30),
            request_timeout: Duration::from_secs(10),
            reconcile_window: Duration::from_secs(180),
            resend_when_unresolved: true,
            expire_after: Duration::from_secs(24 * 3_600),
            backoff: Backoff { initial: Duration::from_secs(1), max: Duration::from_secs(60) },
            circuit_open: Duration::from_secs(60),
            poll_after: Duration::from_secs(5 * 60),
        }
    }
}

impl DeliveryPolicy {
    fn is_expired(&self, progress: &Progress, now: Timestamp) -> bool {
        now.since(progress.due_at) >= self.expire_after
    }
}

/// New information about an attempt.
#[derive(Clone, Debug)]
pub enum AttemptEvent {
    /// The send request finished.
    Ended(SendOutcome, Jitter),
    /// The provider reported a status, by callback or polling.
    Reported(StatusReport),
    /// The lease expired while the request was in flight.
    Interrupted,
    /// The provider's message log was searched for the attempt.
    LookedUp { lookup: Lookup, started_at: Timestamp },
}

impl AttemptEvent {
    /// Returns `None` if the delivery is unchanged. `is_latest` is false if a newer attempt exists.
    pub fn transition(
        &self,
        progress: &Progress,
        is_latest: bool,
        policy: &DeliveryPolicy,
        now: Timestamp,
    ) -> Option<Transition> {
        match self {
            Self::Ended(outcome, jitter) => after_send(progress, is_latest, outcome, policy, *jitter, now),
            Self::Reported(report) => after_status(progress, is_latest, report, policy, now),
            Self::Interrupted | Self::LookedUp { .. } if !is_latest => None,
            Self::Interrupted => after_crash(progress, now),
            Self::LookedUp { lookup, started_at } => {
                after_lookup(progress, *lookup, *started_at, policy, now)
            }
        }
    }
}

/// A delivery's next state, and everything else to write in the same transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transition {
    pub state: DeliveryState,
    /// When a worker must next process the delivery.
    pub next_at: Option<Timestamp>,
    /// The new due time, if the notice is postponed.
    pub due_at: Option<Timestamp>,
    /// Shown in the delivery log.
    pub reason: Option<DeliveryReason>,
    /// The provider's error code.
    pub code: Option<u32>,
    /// Set when another message for the same notice may exist.
    pub resend: Option<Resend>,
    /// Whether the segments reserved for the attempt go back to the budget.
    pub refund: bool,
    pub effect: Effect,
}

/// A side effect of a transition beyond its own delivery.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Effect {
    #[default]
    None,
    /// Texts will not reach the recipient for a while, or until someone fixes the cause.
    TextsFailing,
    DisableRecipient(DisabledReason),
    /// Nothing can be sent until then; someone has to fix the configuration.
    OpenCircuit(Timestamp),
}

impl Transition {
    fn to(state: DeliveryState) -> Self {
        Self {
            state,
            next_at: None,
            due_at: None,
            reason: None,
            code: None,
            resend: None,
            refund: false,
            effect: Effect::None,
        }
    }

    fn with_reason(state: DeliveryState, reason: DeliveryReason) -> Self {
        Self { reason: Some(reason), ..Self::to(state) }
    }
}

#[cfg(test)]
mod tests;
