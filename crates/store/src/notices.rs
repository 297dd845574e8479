//! Notices: events recorded and planned in one transaction, attempts committed before their requests, every move of a
//! delivery decided by `deskbell_domain::delivery` under the delivery's row lock.

use deskbell_domain::budget::{CapNews, MAILS_PER_DAY, SenderBudget, SpendRules};
use deskbell_domain::delivery::{AttemptOutcome, DeliveryPolicy, Progress, Transition};
use deskbell_domain::flood::FloodRules;
use deskbell_domain::phone::Country;
use deskbell_domain::recipient::Recipient;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::summary::Summary;
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, EventId, RecipientId, Timestamp};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::delivery::{Attempt, Delivery, MAIL, NewAttempt, NewDelivery, NoticeHealth};
use crate::model::event::DeadLetter;

/// The name in the inbox of the consumer that tells people of events.
pub const NOTIFIER: &str = "sms-notifier";

/// Plans one event, from the settings and recipients in force.
pub type PlanEvent<'a> =
    dyn Fn(EventId, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

/// Plans what is told of the daily cap, from the settings and recipients in force.
pub type PlanNews<'a> =
    dyn Fn(CapNews, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

/// Plans what the others are told of a recipient whom texts do not reach any more, from the settings and recipients in force.
pub type PlanUnreachable<'a> =
    dyn Fn(&Recipient, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

/// Composes the text of a delivery, or of several, summed up, by the settings in force.
pub type PrepareText<'a> =
    dyn Fn(&Delivery, Option<&Summary>, &NotificationSettings) -> NewAttempt + Send + Sync + 'a;

/// An event that was recorded for the first time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedEvent {
    /// The event.
    pub event_id: EventId,
    /// How many deliveries were written for it.
    pub deliveries: usize,
}

/// What to claim.
pub struct ClaimRequest<'a> {
    /// Whose budget is drawn on.
    pub sender: &'a str,
    /// Further numbers of that sender, each for one chat on a phone.
    pub chat_numbers: &'a [String],
    /// The providers whose notices are claimed; others' are left to whoever has credentials for them.
    pub providers: &'a [&'a str],
    /// Most deliveries.
    pub limit: usize,
    /// Only urgent ones.
    pub urgent_only: bool,
    /// Sender time that one segment takes; the daily cap comes from the settings in the database.
    pub segment_time: std::time::Duration,
    /// How many texts a phone gets in a short time.
    pub flood: FloodRules,
    /// How long an attempt is leased, and which notices are too old.
    pub policy: &'a DeliveryPolicy,
    /// Now.
    pub now: Timestamp,
    /// The country of a company that has not said where it is.
    pub default_country: Country,
    /// Composes the text of a delivery, or of several, summed up.
    pub prepare: &'a PrepareText<'a>,
    /// Plans what is told of the daily cap.
    pub plan_news: &'a PlanNews<'a>,
}

/// A delivery whose attempt is committed: the request may start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimedAttempt {
    /// The delivery, as it stands now.
    pub delivery: Delivery,
    /// The attempt.
    pub attempt_id: AttemptId,
    /// The text.
    pub body: String,
    /// The number that it comes from, unless that is the main one.
    pub chat_number: Option<String>,
    /// Until when nobody else takes it; the request must have ended by then.
    pub lease_until: Timestamp,
}

/// What a claim came to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Claim {
    /// What to send now.
    pub attempts: Vec<ClaimedAttempt>,
    /// When the budget allows more, if it held something back.
    pub wait_until: Option<Timestamp>,
    /// How many were given up: too old, or too long for the cap.
    pub given_up: usize,
    /// How many wait: for others to the same phone, or for the next day's cap.
    pub held_back: usize,
}

/// What is known of a request's end, for the attempt's own row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AttemptEnd {
    /// How it ended; none when only the status is new.
    pub outcome: Option<AttemptOutcome>,
    /// The provider's id.
    pub sid: Option<String>,
    /// The provider's status.
    pub status: Option<String>,
    /// The provider's error code.
    pub code: Option<u32>,
}

/// Decides a move: told where the delivery stands and whether the news is of its latest attempt.
pub type Decide = Box<dyn Fn(&Progress, bool) -> Option<Transition> + Send + Sync>;

/// A move of a delivery, decided under its lock.
pub struct DeliveryChange {
    /// The attempt that the news is about.
    pub attempt_id: AttemptId,
    /// What to write down of it.
    pub end: AttemptEnd,
    /// Decides; told where the delivery stands and whether the attempt is its latest.
    pub decide: Decide,
    /// Now.
    pub now: Timestamp,
}

/// What became of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AppliedChange {
    /// The event that the delivery is about.
    pub event_id: EventId,
    /// Its conversation.
    pub conversation_id: Option<ConversationId>,
    /// Where the delivery stands afterwards.
    pub progress: Progress,
    /// Whether the change moved it.
    pub moved: bool,
}

impl Store {
    /// Records events as handled by `consumer` and writes what `plan` makes of them; those recorded before are left as
    /// they are and do not appear in the answer.
    pub async fn record_events(
        &self,
        consumer: &str,
        events: &[EventId],
        now: Timestamp,
        plan: &PlanEvent<'_>,
    ) -> StoreResult<Vec<RecordedEvent>> {
        change!(self, |conn, queries| queries::events::record(conn, consumer, events, now, plan))
    }

    /// Sets a message aside that cannot be handled; its event counts as recorded.
    pub async fn add_dead_letter(&self, consumer: &str, message: &DeadLetter) -> StoreResult<()> {
        change!(self, |conn, queries| queries::events::add_dead_letter(conn, consumer, message))
    }

    /// Commits attempts for what is due and affordable, the most important first.
    pub async fn claim(&self, request: &ClaimRequest<'_>) -> StoreResult<Claim> {
        change!(self, |conn, queries| queries::claim::claim(conn, request))
    }

    /// Makes due what was put off for a reason that holds no more; tells how many notices that are.
    pub async fn look_again(&self, now: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::look_again::look_again(conn, now))
    }

    /// Does both in one transaction: what is planned for the events may be claimed at once.
    pub async fn record_and_claim(
        &self,
        consumer: &str,
        events: &[EventId],
        plan: &PlanEvent<'_>,
        request: &ClaimRequest<'_>,
    ) -> StoreResult<(Vec<RecordedEvent>, Claim)> {
        change!(self, |conn, queries| queries::claim::record_and_claim(conn, consumer, events, plan, request))
    }

    /// Moves deliveries; tells for each change what became of it (`None`: no such attempt).
    pub async fn apply(
        &self,
        sender: &str,
        changes: &[DeliveryChange],
    ) -> StoreResult<Vec<Option<AppliedChange>>> {
        if changes.is_empty() {
            return Ok(Vec::new());
        }
        change!(self, |conn, queries| queries::transitions::apply(conn, sender, changes))
    }

    /// Attempts whose lease has run out while their request was in flight.
    pub async fn lost_attempts(&self, now: Timestamp, limit: i64) -> StoreResult<Vec<AttemptId>> {
        read!(self, |conn, queries| queries::deliveries::lost_attempts(conn, now, limit))
    }

    /// Ambiguous deliveries that are due to be looked up, with their latest attempts; leased until `lease_until`, so that
    /// no two look up the same.
    pub async fn take_ambiguous(
        &self,
        providers: &[&str],
        now: Timestamp,
        lease_until: Timestamp,
        limit: i64,
    ) -> StoreResult<Vec<(Delivery, Attempt)>> {
        change!(self, |conn, queries| queries::unsure::take_ambiguous(
            conn,
            providers,
            now,
            lease_until,
            limit
        ))
    }

    /// The latest attempts of deliveries that the provider has taken, and of which it should have said more by now. `again_at`
    /// tells when one whose request began at an instant is taken again, if it is.
    pub async fn take_unconfirmed(
        &self,
        providers: &[&str],
        now: Timestamp,
        again_at: &(dyn Fn(Timestamp) -> Option<Timestamp> + Send + Sync),
        limit: i64,
    ) -> StoreResult<Vec<Attempt>> {
        change!(self, |conn, queries| queries::unsure::take_unconfirmed(
            conn, providers, now, again_at, limit
        ))
    }

    /// Writes what `plan` makes of each recipient whom texts do not reach any more, once for each time that happens. Tells how
    /// many deliveries that are.
    pub async fn tell_of_unreachable(
        &self,
        now: Timestamp,
        plan: &PlanUnreachable<'_>,
    ) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::recipients::tell_of_unreachable(conn, now, plan))
    }

    /// When there is something to claim next; an instant that has passed when there is something now.
    pub async fn next_due_at(&self, now: Timestamp, urgent_only: bool) -> StoreResult<Option<Timestamp>> {
        read!(self, |conn, queries| queries::deliveries::next_due_at(conn, now, urgent_only))
    }

    /// How the notices stand.
    pub async fn notice_health(&self, now: Timestamp) -> StoreResult<NoticeHealth> {
        read!(self, |conn, queries| queries::deliveries::health(conn, now))
    }

    /// Whose phones an urgent chat has rung since an instant, each with the last notice that did; without those who were
    /// told since then that somebody has it.
    pub async fn rung_by(
        &self,
        id: ConversationId,
        since: Timestamp,
    ) -> StoreResult<Vec<(RecipientId, DeliveryId)>> {
        read!(self, |conn, queries| queries::deliveries::rung_by(conn, id, since))
    }

    /// An attempt, with the number it was sent to.
    pub async fn attempt(&self, id: AttemptId) -> StoreResult<Option<(Attempt, Delivery)>> {
        read!(self, |conn, queries| queries::deliveries::attempt(conn, id))
    }

    /// Whether somebody else has sent from this database, or is about to.
    pub async fn has_sender_besides(&self, sender: &str) -> StoreResult<bool> {
        read!(self, |conn, queries| queries::budgets::has_sender_besides(conn, sender))
    }

    /// The sender's budget.
    pub async fn budget(&self, sender: &str) -> StoreResult<SenderBudget> {
        change!(self, |conn, queries| queries::budgets::lock(conn, sender))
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

    /// The rules that apply with these settings.
    pub(crate) fn rules(&self, settings: &NotificationSettings) -> SpendRules {
        SpendRules {
            segment_time: self.segment_time,
            // A low limit is meant to save money, which mails do not cost.
            daily_cap: settings.daily_cap_segments.max(if self.is_mail() { MAILS_PER_DAY } else { 0 }),
            today: settings.day_at(self.now),
        }
    }
}
