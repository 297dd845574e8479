//! Inputs and results of the notifier's queries.

use deskbell_domain::delivery::{
    AttemptEvent, AttemptOutcome, Channel, Delivery, DeliveryPolicy, NewAttempt, NewDelivery, Progress,
};
use deskbell_domain::dispatch::{Bundle, BusinessSnapshot, Decisions, UnsentOutcome};
use deskbell_domain::notices::planner::{Planner, PlannerOptions};
use deskbell_domain::{AttemptId, ConversationId, EventId, Timestamp};
use deskbell_events::DecodedEvent;

use crate::decision_log;

/// The notifier's consumer name in `consumed_events`.
pub const NOTIFIER: &str = "sms-notifier";

/// Events to record as consumed, in the transaction that plans their deliveries.
pub struct EventBatch<'a> {
    pub consumer: &'a str,
    pub events: &'a [DecodedEvent],
    pub now: Timestamp,
    pub planner: PlannerOptions<'a>,
}

impl EventBatch<'_> {
    pub(crate) fn ids(&self) -> Vec<EventId> {
        self.events.iter().map(|event| event.event_id).collect()
    }

    /// Plans the deliveries for the events that are new.
    pub(crate) fn plan(
        &self,
        new: &[EventId],
        business: &BusinessSnapshot,
    ) -> (Vec<RecordedEvent>, Vec<Delivery>) {
        let now = self.now;
        let planner = Planner { now, ..self.planner.planner(&business.settings, &business.recipients) };

        let mut recorded = Vec::new();
        let mut planned = Vec::new();
        for event in new.iter().filter_map(|id| self.events.iter().find(|event| event.event_id == *id)) {
            let notices = match &event.notification {
                Some(notification) => {
                    planner.event(event.event_id, notification, event.occurred_at.unwrap_or(now))
                }
                None => Vec::new(),
            };
            decision_log::event_consumed(event);
            recorded.push(RecordedEvent::new(event, &notices));
            planned.extend(notices.into_iter().map(|notice| Delivery::planned(notice, now)));
        }
        (recorded, planned)
    }
}

/// An event that was recorded for the first time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedEvent {
    pub event_id: EventId,
    pub conversation_id: Option<ConversationId>,
    pub deliveries: usize,
    pub has_push_or_call: bool,
    /// Whether there was no one to notify.
    pub has_no_recipient: bool,
}

impl RecordedEvent {
    fn new(event: &DecodedEvent, planned: &[NewDelivery]) -> Self {
        let is_push_or_call =
            |delivery: &NewDelivery| matches!(Channel::of(delivery.provider), Channel::Push | Channel::Voice);
        Self {
            event_id: event.event_id,
            conversation_id: event.conversation_id(),
            deliveries: planned.len(),
            has_push_or_call: planned.iter().any(is_push_or_call),
            has_no_recipient: planned.iter().any(|delivery| delivery.recipient.is_none()),
        }
    }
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
    pub(crate) fn new(decisions: Decisions, lease_until: Timestamp) -> Self {
        let leased = |(text, attempt): (Bundle, NewAttempt)| LeasedAttempt {
            delivery: text.delivery,
            attempt_id: attempt.id,
            body: attempt.body,
            chat_number: attempt.chat_number,
            lease_until,
        };
        Self {
            abandoned: decisions.count(UnsentOutcome::Dropped),
            deferred: decisions.count(UnsentOutcome::HeldBack),
            wait_until: decisions.resume_at,
            attempts: decisions.granted.into_iter().map(leased).collect(),
        }
    }
}
