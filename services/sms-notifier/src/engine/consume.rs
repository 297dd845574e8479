//! Turns events into deliveries, in the transaction that records them as consumed.

use std::collections::HashMap;
use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};

use deskbell_domain::delivery::Channel;
use deskbell_domain::notices::planner::{Notification, Planner};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{DeadLetterId, EventId, Timestamp};
use deskbell_events::{DecodedEvent, InvalidEvent, decode_event};
use deskbell_live::hint::NoticeHint;
use deskbell_store::model::delivery_lease::{NOTIFIER, PlanEvent};
use deskbell_store::model::event::DeadLetter;
use deskbell_store::{LeasedAttempt, LeasedBatch};

use super::hints::hint_for_leased;
use super::lease::{self, lease_request};
use super::{Engine, StepError};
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
        let event_id = match decode_event(message.body) {
            Ok(event) => Some(event.event_id),
            Err(invalid) => invalid.event_id,
        };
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

        let now = self.clock().now();
        let ids: Vec<EventId> = events.iter().map(|event| event.event_id).collect();
        let notifications: HashMap<EventId, (&Notification, Timestamp)> = events
            .iter()
            .filter_map(|event| {
                Some((event.event_id, (event.notification.as_ref()?, event.occurred_at.unwrap_or(now))))
            })
            .collect();

        let provider = self.planning_provider().await?;
        let has_push_or_call = AtomicBool::new(false);
        let plan: &PlanEvent<'_> = &|event_id, settings, recipients| {
            let Some((notification, occurred_at)) = notifications.get(&event_id) else { return Vec::new() };
            let planner = Planner { now, ..self.planner(provider, settings, recipients) };
            let planned = planner.event(event_id, notification, *occurred_at);
            if planned.iter().any(|delivery| delivery.recipient.is_none()) {
                tracing::warn!(
                    "no one to text about this chat; add a phone number under Mobile Notifications > \
                     Recipients"
                );
            }

            let plans_push_or_call = planned
                .iter()
                .any(|delivery| matches!(Channel::of(delivery.provider), Channel::Push | Channel::Voice));
            has_push_or_call.fetch_or(plans_push_or_call, Ordering::Relaxed);
            planned
        };

        let (recorded, lease) = if slots == 0 || notifications.is_empty() {
            (self.store.record_events(NOTIFIER, &ids, now, plan).await?, LeasedBatch::default())
        } else {
            let request = lease_request!(self, slots, false);
            self.store.record_and_lease(NOTIFIER, &ids, plan, &request).await?
        };
        if has_push_or_call.load(Ordering::Relaxed) {
            self.push_or_call_planned.notify_waiters();
        }

        let planned_hints = recorded.iter().filter(|event| event.deliveries > 0).map(|event| {
            let conversation_id =
                notifications.get(&event.event_id).and_then(|(notification, _)| notification.conversation_id);
            NoticeHint { conversation_id, event_id: event.event_id }
        });
        self.send_hints(planned_hints.chain(lease.attempts.iter().map(hint_for_leased)));

        lease::log_unsent(&lease);
        let fresh = u64::try_from(recorded.len()).unwrap_or(u64::MAX);
        metrics::counter!("events_recorded_total").increment(fresh);

        let planned: usize = recorded.iter().map(|event| event.deliveries).sum();
        let is_from_batch = |leased: &&LeasedAttempt| notifications.contains_key(&leased.delivery.event_id);
        let started = lease.attempts.iter().filter(is_from_batch).count();
        Ok(ConsumedBatch { has_unleased: started < planned, attempts: lease.attempts })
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

    pub(super) fn planner<'a>(
        &'a self,
        sms_provider: &'static str,
        settings: &'a NotificationSettings,
        recipients: &'a [Recipient],
    ) -> Planner<'a> {
        let clock = self.clock();
        let has_email = self.is_email_enabled.load(Ordering::Relaxed);
        let bundles_backlog = self.options.flood.texts_max > 0;
        Planner { settings, recipients, sms_provider, has_email, bundles_backlog, clock, now: clock.now() }
    }
}
