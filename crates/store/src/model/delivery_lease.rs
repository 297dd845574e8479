//! Inputs and results of the notifier's queries.

use deskbell_domain::delivery::{
    AttemptEvent, AttemptOutcome, Delivery, DeliveryPolicy, NewAttempt, NewDelivery, Progress,
};
use deskbell_domain::notices::dispatch::{Bundle, BusinessSnapshot, Dispatch, UnsentOutcome};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{AttemptId, ConversationId, EventId, Timestamp};

/// The notifier's consumer name in `consumed_events`.
pub const NOTIFIER: &str = "sms-notifier";

pub type PlanEvent<'a> =
    dyn Fn(EventId, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

/// Plans the notices to teammates about a recipient who has become unreachable.
pub type PlanUnreachable<'a> =
    dyn Fn(&Recipient, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

/// An event that was recorded for the first time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedEvent {
    pub event_id: EventId,
    pub deliveries: usize,
}

/// A delivery whose attempt is committed: the request may start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeasedAttempt {
    pub delivery: Delivery,
    pub attempt_id: AttemptId,
    pub body: String,
    /// The sending number; `None` for the main one.
    pub chat_number: Option<String>,
    /// The request must finish before this lease ends.
    pub lease_until: Timestamp,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeasedBatch {
    pub attempts: Vec<LeasedAttempt>,
    /// When to lease again, if a notice is waiting for the budget or for an earlier text to its number.
    pub wait_until: Option<Timestamp>,
    /// Deliveries that were too old, or too long for the cap.
    pub abandoned: usize,
    /// Deliveries waiting to be bundled, or for the next day's cap.
    pub deferred: usize,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AttemptEnd {
    /// `None` if only the status is new.
    pub outcome: Option<AttemptOutcome>,
    /// The provider's id.
    pub sid: Option<String>,
    pub status: Option<String>,
    pub code: Option<u32>,
}

#[derive(Clone, Debug)]
pub struct DeliveryChange {
    pub attempt_id: AttemptId,
    pub end: AttemptEnd,
    pub update: AttemptEvent,
    pub policy: DeliveryPolicy,
    pub now: Timestamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AppliedChange {
    pub event_id: EventId,
    pub conversation_id: Option<ConversationId>,
    /// The delivery's state after the change.
    pub progress: Progress,
    pub transitioned: bool,
}

impl LeasedBatch {
    pub(crate) fn from_dispatch(dispatch: Dispatch<'_>, lease_until: Timestamp) -> Self {
        let leased = |(text, attempt): (Bundle, NewAttempt)| LeasedAttempt {
            delivery: text.delivery,
            attempt_id: attempt.id,
            body: attempt.body,
            chat_number: attempt.chat_number,
            lease_until,
        };
        Self {
            abandoned: dispatch.count(UnsentOutcome::Dropped),
            deferred: dispatch.count(UnsentOutcome::HeldBack),
            wait_until: dispatch.resume_at(),
            attempts: dispatch.granted.into_iter().map(leased).collect(),
        }
    }
}

/// Plans the deliveries for new events and counts them per event.
pub(crate) fn plan_events(
    business: &BusinessSnapshot,
    events: Vec<EventId>,
    plan: &PlanEvent<'_>,
    now: Timestamp,
) -> (Vec<RecordedEvent>, Vec<Delivery>) {
    let mut planned = Vec::new();
    let recorded = events.into_iter().map(|event_id| {
        let notices = plan(event_id, &business.settings, &business.recipients);
        let deliveries = notices.len();
        planned.extend(notices.into_iter().map(|notice| Delivery::planned(notice, now)));
        RecordedEvent { event_id, deliveries }
    });
    (recorded.collect(), planned)
}
