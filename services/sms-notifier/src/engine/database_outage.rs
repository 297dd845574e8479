//! Texts the owner when the database stops saving. Nothing can be queued then, so the text goes straight to the provider.
//!
//! It's added to the delivery log as soon as possible, and before any incoming text is stored. Otherwise, the owner's
//! "what happened?" would look like a reply to the last customer that they were told about.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::{
    AttemptOutcome, Delivery, DeliveryReason, DeliveryState, NewAttempt, NewDelivery, SendOutcome,
};
use deskbell_domain::dispatch::BusinessSnapshot;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::team::recipient::RecipientRole;
use deskbell_live::hint::Work;
use deskbell_store::model::delivery::{Attempt, DeliveryFilter};
use tokio::time::timeout;

use super::{Engine, StepError};
use crate::providers::SendRequest;

/// An outage, and its end, must last this many checks to be announced. They're normally a minute apart.
const CONFIRM_CHECKS: u32 = 5;
const REPEAT_AFTER: Duration = Duration::from_hours(1);
/// A shorter gap between heartbeats leaves no time for a text.
const OUTAGE_MIN: Duration = Duration::from_mins(4);
/// Two days of hourly texts.
const UNRECORDED_MAX: usize = 48;
/// An outage that ended longer ago is old news.
const LOG_SEARCH_PERIOD: Duration = Duration::from_hours(24);
const LOG_SEARCH_MAX: i64 = 100;
/// A dead database may hang instead of failing.
const READ_TIMEOUT: Duration = Duration::from_secs(5);

/// Identifies these texts in the provider's list.
const PROBLEM: &str = "it can't save chats";
const CONSEQUENCE: &str =
    "so customers can't reach you, even in an emergency. Check the server's disk space and database.";
const RECOVERY: &str = "it's saving chats again.";

/// What the periodic check remembers.
#[derive(Default)]
pub(crate) struct OutageWatch {
    /// As last read.
    business: Option<BusinessSnapshot>,
    failed_checks: u32,
    passed_checks: u32,
    /// Whether the owner has heard that the last outage is over, if there was one. Unknown after a restart.
    is_end_announced: bool,
}

/// This process's texts about an outage. The steps that store incoming texts share it.
#[derive(Default)]
pub(super) struct OutageTexts {
    unrecorded: Vec<(Delivery, Attempt)>,
    last_sent_at: Option<Timestamp>,
    /// When a previous process last saved anything, if it may have sent a text since.
    unsearched_since: Option<Timestamp>,
}

impl OutageTexts {
    /// `sid` is `None` if the provider didn't confirm the text.
    fn add(&mut self, planned: Delivery, text: NewAttempt, sid: Option<String>) {
        let sent_at = planned.created_at;
        let (outcome, state, reason, next_poll_at) = match sid {
            Some(_) => (AttemptOutcome::Accepted, DeliveryState::Accepted, None, Some(sent_at)),
            None => (
                AttemptOutcome::Ambiguous,
                DeliveryState::Unknown,
                Some(DeliveryReason::ProviderSilent),
                None,
            ),
        };
        let attempt = Attempt {
            id: text.id,
            delivery_id: planned.id,
            number: 1,
            body: text.stored_body,
            reference: text.reference,
            segments: text.segments.cast_signed(),
            started_at: sent_at,
            ended_at: Some(sent_at),
            outcome: Some(outcome),
            sid,
            status: None,
            code: None,
            chat_number: None,
        };
        let delivery =
            Delivery { state, reason, attempts: 1, due_at: sent_at, next_at: next_poll_at, ..planned };

        if self.unrecorded.len() == UNRECORDED_MAX {
            self.unrecorded.remove(0);
        }
        self.unrecorded.push((delivery, attempt));
        self.last_sent_at = self.last_sent_at.max(Some(sent_at));
    }
}

impl Engine {
    /// Call this before the first heartbeat. A restart often ends an outage, and would forget its texts.
    pub(crate) async fn note_last_heartbeat(&self) -> Result<(), StepError> {
        let heartbeats = self.store.heartbeats().await?;
        let last = heartbeats.into_iter().find(|(service, _)| service == "sms-notifier").map(|(_, at)| at);
        self.outage_texts.lock().await.unsearched_since =
            last.filter(|at| self.has_credentials() && self.clock().now().since(*at) > OUTAGE_MIN);
        Ok(())
    }

    pub(crate) async fn check_for_outage(&self, watch: &mut OutageWatch) -> Result<(), StepError> {
        if let Ok(Ok(business)) = timeout(READ_TIMEOUT, self.read_business()).await {
            watch.business = Some(business);
        }
        let Some(business) = &watch.business else { return Ok(()) };

        if self.store.check_writes().is_ok() {
            watch.failed_checks = 0;
            watch.passed_checks = watch.passed_checks.saturating_add(1);
            if watch.passed_checks >= CONFIRM_CHECKS && !watch.is_end_announced {
                self.announce_recovery(business).await?;
                watch.is_end_announced = true;
            }
        } else {
            watch.passed_checks = 0;
            watch.is_end_announced = false;
            watch.failed_checks += 1;
            if watch.failed_checks >= CONFIRM_CHECKS {
                watch.failed_checks = 0;
                self.announce_outage(business).await;
            }
        }
        Ok(())
    }

    async fn read_business(&self) -> Result<BusinessSnapshot, StepError> {
        let settings = self.store.settings().await?.settings;
        Ok(BusinessSnapshot { settings, recipients: self.store.recipients().await? })
    }

    async fn announce_outage(&self, business: &BusinessSnapshot) {
        let now = self.clock().now();
        let last_sent_at = self.outage_texts.lock().await.last_sent_at;
        if last_sent_at.is_some_and(|at| now.since(at) < REPEAT_AFTER && !at.is_ahead_of(now)) {
            return;
        }
        let Some((delivery, text)) = self.compose_outage_text(business, now) else { return };

        let request = SendRequest {
            attempt_id: text.id,
            delivery: &delivery,
            to: &delivery.phone,
            chat_number: None,
            body: &text.body,
            validity: None,
        };
        let sid = match self.provider.send(&request).await.outcome {
            SendOutcome::Accepted { sid, .. } => Some(sid),
            SendOutcome::Ambiguous => None,
            _ => return tracing::error!("couldn't text the owner that the database is down; will retry"),
        };
        tracing::warn!("texted the owner that the database is down");

        self.outage_texts.lock().await.add(delivery, text, sid);
    }

    /// The delivery log says whether it's owed, because another process may have announced the outage, or its end.
    async fn announce_recovery(&self, business: &BusinessSnapshot) -> Result<(), StepError> {
        self.record_outage_texts().await?;
        let announced_at = self.last_logged(NoticeKind::SystemProblem, PROBLEM).await?;
        let ended_at = self.last_logged(NoticeKind::SystemRecovered, RECOVERY).await?;

        if announced_at > ended_at {
            let planned = self.plan_for_owner(business, NoticeKind::SystemRecovered, RECOVERY);
            self.store.enqueue_planned(planned.as_slice(), self.clock().now()).await?;
            self.announce(Work::Delivery);
        }
        Ok(())
    }

    async fn last_logged(&self, kind: NoticeKind, words: &str) -> Result<Option<Timestamp>, StepError> {
        let from = Some(self.clock().now().minus(LOG_SEARCH_PERIOD));
        let filter = DeliveryFilter { kind: Some(kind), from, ..DeliveryFilter::default() };
        let logged = self.store.deliveries(&filter, LOG_SEARCH_MAX).await?;

        Ok(logged.iter().filter(|text| text.facts.preview.contains(words)).map(|text| text.created_at).max())
    }

    /// Adds the texts that were sent during an outage to the delivery log.
    pub(crate) async fn record_outage_texts(&self) -> Result<(), StepError> {
        let mut texts = self.outage_texts.lock().await;
        while let Some((delivery, attempt)) = texts.unrecorded.last() {
            self.store.record_direct_text(delivery, attempt).await?;
            texts.unrecorded.pop();
        }
        Ok(())
    }

    /// Call this before storing an incoming text. A record that the database will never accept doesn't hold them up.
    pub(super) async fn record_outage_texts_first(&self) -> Result<(), StepError> {
        self.record_outage_texts()
            .await
            .or_else(|error| if error.is_transient() { Err(error) } else { Ok(()) })
    }

    /// Looks in the provider's list for texts that a previous process sent, but couldn't record.
    pub(super) async fn find_forgotten_outage_texts(&self) -> Result<(), StepError> {
        let Some(since) = self.outage_texts.lock().await.unsearched_since else { return Ok(()) };
        let business = self.read_business().await?;
        let Some((example, _)) = self.compose_outage_text(&business, since) else { return Ok(()) };
        let Some(mut sent) = self.sms.sent_to(&example.phone).await else { return Ok(()) };
        sent.retain(|sms| sms.sent_at >= since && sms.body.contains(PROBLEM));

        let mut texts = self.outage_texts.lock().await;
        texts.unsearched_since = None;
        for sms in sent.into_iter().rev() {
            if let Some((delivery, text)) = self.compose_outage_text(&business, sms.sent_at) {
                texts.add(delivery, text, Some(sms.sid));
            }
        }
        Ok(())
    }

    fn compose_outage_text(
        &self,
        business: &BusinessSnapshot,
        at: Timestamp,
    ) -> Option<(Delivery, NewAttempt)> {
        let planned =
            self.plan_for_owner(business, NoticeKind::SystemProblem, &format!("{PROBLEM}, {CONSEQUENCE}"))?;
        // Composed as if it were new, so that it has no note about a delay.
        let text =
            self.composer().compose(&Delivery::planned(planned.clone(), self.clock().now()), None, business);
        Some((Delivery::planned(planned, at), text))
    }

    /// If the owner can't be texted, the first manager who can takes their place.
    fn plan_for_owner(
        &self,
        business: &BusinessSnapshot,
        kind: NoticeKind,
        body: &str,
    ) -> Option<NewDelivery> {
        let textable = business.recipients.iter().filter(|person| person.is_textable());
        let to = textable.min_by_key(|person| (person.role != RecipientRole::Owner, person.position))?;

        let provider = self.provider.name();
        let planner = self.planner_options(provider).planner(&business.settings, &business.recipients);
        let mut planned = planner.system_notice(kind, to.id, body).into_iter();
        planned.find(|delivery| delivery.provider == provider && delivery.suppressed.is_none())
    }
}
