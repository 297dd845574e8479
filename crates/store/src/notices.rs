//! Events are recorded and their notices planned in one transaction. Attempts are committed before their
//! requests. Every transition is decided by the domain's rules under the delivery's row lock.

use deskbell_domain::delivery::{AttemptOutcome, DeliveryPolicy, Progress, Transition};
use deskbell_domain::notices::budget::{CapWarning, MAILS_PER_DAY, SenderBudget, SpendRules};
use deskbell_domain::notices::bundling::{FloodRules, Summary};
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, EventId, RecipientId, Timestamp};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::delivery::{Attempt, Delivery, MAIL, NewAttempt, NewDelivery, NoticeHealth};
use crate::model::event::DeadLetter;

/// The notifier's consumer name in the inbox table.
pub const NOTIFIER: &str = "sms-notifier";

pub type PlanEvent<'a> =
    dyn Fn(EventId, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

/// Plans the notices about the daily cap.
pub type PlanCapWarning<'a> =
    dyn Fn(CapWarning, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

/// Plans the notices to colleagues about a recipient who has become unreachable.
pub type PlanUnreachable<'a> =
    dyn Fn(&Recipient, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

/// Composes the text of a delivery or a bundle.
pub type PrepareText<'a> =
    dyn Fn(&Delivery, Option<&Summary>, &NotificationSettings) -> NewAttempt + Send + Sync + 'a;

/// An event that was recorded for the first time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedEvent {
    pub event_id: EventId,
    pub deliveries: usize,
}

pub struct ClaimRequest<'a> {
    /// The sender whose budget is charged.
    pub sender: &'a str,
    /// The sender's additional numbers; each stands for one chat on a recipient's phone.
    pub chat_numbers: &'a [String],
    /// Only these providers' notices are claimed; the rest are left to notifiers with credentials for them.
    pub providers: &'a [&'a str],
    pub limit: usize,
    pub urgent_only: bool,
    /// Sender time per segment. The daily cap comes from the stored settings.
    pub segment_time: std::time::Duration,
    /// Rate limit per phone.
    pub flood: FloodRules,
    /// Sets the attempt's lease and the maximum age of notices.
    pub policy: &'a DeliveryPolicy,
    pub now: Timestamp,
    /// Used if the company has not set a country.
    pub default_country: Country,
    pub prepare: &'a PrepareText<'a>,
    pub plan_cap_warning: &'a PlanCapWarning<'a>,
}

/// A delivery whose attempt is committed: the request may start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimedAttempt {
    pub delivery: Delivery,
    pub attempt_id: AttemptId,
    pub body: String,
    /// The sending number; `None` for the main one.
    pub chat_number: Option<String>,
    /// The request must finish before this lease ends.
    pub lease_until: Timestamp,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Claim {
    pub attempts: Vec<ClaimedAttempt>,
    /// When the budget allows more, if it held something back.
    pub wait_until: Option<Timestamp>,
    /// Deliveries that were too old, or too long for the cap.
    pub given_up: usize,
    /// Deliveries waiting to be bundled, or for the next day's cap.
    pub held_back: usize,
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

/// Decides a transition under the delivery's row lock. The flag is true if the update is for its latest attempt.
pub type Decide = Box<dyn Fn(&Progress, bool) -> Option<Transition> + Send + Sync>;

pub struct DeliveryChange {
    pub attempt_id: AttemptId,
    pub end: AttemptEnd,
    pub decide: Decide,
    pub now: Timestamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AppliedChange {
    pub event_id: EventId,
    pub conversation_id: Option<ConversationId>,
    /// The delivery's state after the change.
    pub progress: Progress,
    /// Whether a transition took place.
    pub moved: bool,
}

impl Store {
    pub async fn record_events(
        &self,
        consumer: &str,
        events: &[EventId],
        now: Timestamp,
        plan: &PlanEvent<'_>,
    ) -> StoreResult<Vec<RecordedEvent>> {
        change!(self, |conn, queries| queries::events::record(conn, consumer, events, now, plan))
    }

    /// The message's event counts as recorded afterwards.
    pub async fn add_dead_letter(&self, consumer: &str, message: &DeadLetter) -> StoreResult<()> {
        change!(self, |conn, queries| queries::events::add_dead_letter(conn, consumer, message))
    }

    pub async fn claim(&self, request: &ClaimRequest<'_>) -> StoreResult<Claim> {
        change!(self, |conn, queries| queries::notices::claim::claim(conn, request))
    }

    pub async fn look_again(&self, now: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::notices::look_again::look_again(conn, now))
    }

    pub async fn record_and_claim(
        &self,
        consumer: &str,
        events: &[EventId],
        plan: &PlanEvent<'_>,
        request: &ClaimRequest<'_>,
    ) -> StoreResult<(Vec<RecordedEvent>, Claim)> {
        change!(self, |conn, queries| queries::notices::claim::record_and_claim(
            conn, consumer, events, plan, request
        ))
    }

    /// Returns one result per change; `None` if there is no such attempt.
    pub async fn apply(
        &self,
        sender: &str,
        changes: &[DeliveryChange],
    ) -> StoreResult<Vec<Option<AppliedChange>>> {
        if changes.is_empty() {
            return Ok(Vec::new());
        }
        change!(self, |conn, queries| queries::notices::transitions::apply(conn, sender, changes))
    }

    /// Attempts whose lease expired while their request was in flight.
    pub async fn lost_attempts(&self, now: Timestamp, limit: i64) -> StoreResult<Vec<AttemptId>> {
        read!(self, |conn, queries| queries::notices::deliveries::lost_attempts(conn, now, limit))
    }

    /// Ambiguous deliveries due for a lookup, with their latest attempts. Leased until `lease_until`, so that
    /// only one process looks each up.
    pub async fn take_ambiguous(
        &self,
        providers: &[&str],
        now: Timestamp,
        lease_until: Timestamp,
        limit: i64,
    ) -> StoreResult<Vec<(Delivery, Attempt)>> {
        change!(self, |conn, queries| queries::notices::unconfirmed::take_ambiguous(
            conn,
            providers,
            now,
            lease_until,
            limit
        ))
    }

    /// Latest attempts of deliveries that the provider accepted but whose final status is overdue. `again_at`
    /// maps an attempt's start to its next check, if any.
    pub async fn take_unconfirmed(
        &self,
        providers: &[&str],
        now: Timestamp,
        again_at: &(dyn Fn(Timestamp) -> Option<Timestamp> + Send + Sync),
        limit: i64,
    ) -> StoreResult<Vec<Attempt>> {
        change!(self, |conn, queries| queries::notices::unconfirmed::take_unconfirmed(
            conn, providers, now, again_at, limit
        ))
    }

    pub async fn tell_of_unreachable(
        &self,
        now: Timestamp,
        plan: &PlanUnreachable<'_>,
    ) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::people::recipients::tell_of_unreachable(conn, now, plan))
    }

    /// Returns a past time if something is due now.
    pub async fn next_due_at(&self, now: Timestamp, urgent_only: bool) -> StoreResult<Option<Timestamp>> {
        read!(self, |conn, queries| queries::notices::deliveries::next_due_at(conn, now, urgent_only))
    }

    pub async fn notice_health(&self, now: Timestamp) -> StoreResult<NoticeHealth> {
        read!(self, |conn, queries| queries::notices::deliveries::health(conn, now))
    }

    /// Recipients whom an urgent chat has rung since `since`, each with the last such notice. Excludes those
    /// who were later told that the chat is taken.
    pub async fn rung_by(
        &self,
        id: ConversationId,
        since: Timestamp,
    ) -> StoreResult<Vec<(RecipientId, DeliveryId)>> {
        read!(self, |conn, queries| queries::notices::deliveries::rung_by(conn, id, since))
    }

    pub async fn attempt(&self, id: AttemptId) -> StoreResult<Option<(Attempt, Delivery)>> {
        read!(self, |conn, queries| queries::notices::deliveries::attempt(conn, id))
    }

    /// Whether another sender has used this database or is about to.
    pub async fn has_sender_besides(&self, sender: &str) -> StoreResult<bool> {
        read!(self, |conn, queries| queries::notices::budgets::has_sender_besides(conn, sender))
    }

    pub async fn budget(&self, sender: &str) -> StoreResult<SenderBudget> {
        change!(self, |conn, queries| queries::notices::budgets::lock(conn, sender))
    }
}

impl std::fmt::Debug for DeliveryChange {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Change")
            .field("attempt_id", &self.attempt_id)
            .field("end", &self.end)
            .finish_non_exhaustive()
    }
}

impl ClaimRequest<'_> {
    pub(crate) fn is_mail(&self) -> bool {
        self.sender == MAIL
    }

    pub(crate) fn rules(&self, settings: &NotificationSettings) -> SpendRules {
        SpendRules {
            segment_time: self.segment_time,
            // A low cap is meant to save money, and mails are free.
            daily_cap: settings.daily_cap_segments.max(if self.is_mail() { MAILS_PER_DAY } else { 0 }),
            today: settings.day_at(self.now),
        }
    }
}
