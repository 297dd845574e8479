//! Turns events into deliveries, in the transaction that records them as consumed.

use std::sync::Once;
use std::sync::atomic::Ordering;

use deskbell_domain::DeadLetterId;
use deskbell_domain::notices::planner::PlannerOptions;
use deskbell_events::{DecodedEvent, InvalidEvent, decode_event, read_event_id};
use deskbell_live::hint::NoticeHint;
use deskbell_store::model::delivery_lease::{EventBatch, NOTIFIER, RecordedEvent};
use deskbell_store::model::event::DeadLetter;
use deskbell_store::{LeasedAttempt, LeasedBatch};

use super::hints::hint_for_leased;
use super::{Engine, StepError, lease};
use crate::fault_injection::FaultPoint;

/// An undecoded broker message.
#[derive(Clone, Copy, Debug)]
pub struct RawEvent<'a> {
    pub name: &'a str,
    pub body: &'a [u8],
}

#[derive(Clone, Debug, Default)]
pub struct ConsumedBatch {
    /// Attempts whose requests may start.
    pub attempts: Vec<LeasedAttempt>,
    pub has_unleased: bool,
}

impl Engine {
    /// Records a batch of events with their deliveries and leases at most `slots` due notices. Unreadable events
    /// become dead letters. Acknowledge only on success; on error, retry the whole batch.
    pub async fn consume(&self, batch: &[RawEvent<'_>], slots: usize) -> Result<ConsumedBatch, StepError> {
        self.faults.check(FaultPoint::Received)?;

        let mut decoded = Vec::with_capacity(batch.len());
        for message in batch {
            match decode_event(message.body) {
                Ok(event) => decoded.push(event),
                Err(invalid) => self.add_dead_letter(message, invalid).await?,
            }
        }

        let consumed = self.record(&decoded, slots).await?;
        self.faults.check(FaultPoint::Planned)?;
        Ok(consumed)
    }

    /// Stores a message that the broker gave up on as a dead letter.
    pub async fn dead_letter(&self, message: &RawEvent<'_>, reason: &str) -> Result<(), StepError> {
        let event_id = read_event_id(message.body).ok();
        self.add_dead_letter(message, InvalidEvent { event_id, reason: reason.to_owned() }).await
    }

    async fn add_dead_letter(&self, message: &RawEvent<'_>, invalid: InvalidEvent) -> Result<(), StepError> {
        tracing::warn!(
            event.name = message.name,
            reason = invalid.reason,
            "failed to process event; see Settings > Health > Failed events"
        );
        metrics::counter!("dead_letters_total").increment(1);

        let letter = DeadLetter {
            id: DeadLetterId::mint(self.clock()),
            received_at: self.clock().now(),
            event_id: invalid.event_id,
            name: message.name.chars().filter(|letter| *letter != '\0').take(100).collect(),
            reason: invalid.reason,
            payload: message.body.to_vec(),
        };
        Ok(self.store.add_dead_letter(NOTIFIER, &letter).await?)
    }

    async fn record(&self, events: &[DecodedEvent], slots: usize) -> Result<ConsumedBatch, StepError> {
        if events.is_empty() {
            return Ok(ConsumedBatch::default());
        }

        let batch = EventBatch {
            consumer: NOTIFIER,
            events,
            now: self.clock().now(),
            planner: self.planner_options(self.planning_provider().await?),
        };
        let notifies_anyone = events.iter().any(|event| event.notification.is_some());
        let (recorded, lease) = if slots > 0 && notifies_anyone {
            self.store.record_and_lease(&batch, &self.lease_request(slots, false)).await?
        } else {
            (self.store.record_events(&batch).await?, LeasedBatch::default())
        };

        self.report(&recorded, &lease);

        let planned: usize = recorded.iter().map(|event| event.deliveries).sum();
        let is_from_batch =
            |leased: &&LeasedAttempt| events.iter().any(|event| event.event_id == leased.delivery.event_id);
        let started = lease.attempts.iter().filter(is_from_batch).count();
        Ok(ConsumedBatch { has_unleased: started < planned, attempts: lease.attempts })
    }

    /// Tells the other channels, the admin panels, and the operator what was committed.
    fn report(&self, recorded: &[RecordedEvent], lease: &LeasedBatch) {
        if recorded.iter().any(|event| event.has_push_or_call) {
            self.push_or_call_planned.notify_waiters();
        }

        let planned_hints = recorded
            .iter()
            .filter(|event| event.deliveries > 0)
            .map(|event| NoticeHint { conversation_id: event.conversation_id, event_id: event.event_id });
        self.send_hints(planned_hints.chain(lease.attempts.iter().map(hint_for_leased)));

        for _ in recorded.iter().filter(|event| event.has_no_recipient) {
            tracing::warn!(
                "no one to text about this chat; add a phone number under Mobile Notifications > Recipients"
            );
        }
        lease::log_unsent(lease);
        metrics::counter!("events_recorded_total")
            .increment(u64::try_from(recorded.len()).unwrap_or(u64::MAX));
    }

    /// The provider to plan deliveries for: this notifier's, unless it cannot send and others can.
    pub(super) async fn planning_provider(&self) -> Result<&'static str, StepError> {
        match self.sms.defers_to() {
            Some(others) if self.store.has_other_sender(self.sender()).await? => {
                static WARN_ONCE: Once = Once::new();
                WARN_ONCE.call_once(|| {
                    tracing::warn!(
                        "leaving notifications to notifiers that have a provider account; give this instance \
                         the same settings"
                    );
                });
                Ok(others)
            }
            _ => Ok(self.provider.name()),
        }
    }

    pub(super) fn planner_options(&self, sms_provider: &'static str) -> PlannerOptions<'_> {
        PlannerOptions {
            sms_provider,
            has_email: self.is_email_enabled.load(Ordering::Relaxed),
            bundles_backlog: self.options.flood.texts_max > 0,
            clock: self.clock(),
        }
    }
}
