//! What the notifier asks of the store, and gets back.

use deskbell_domain::delivery::{
    AttemptOutcome, Delivery, DeliveryPolicy, MAIL, NewAttempt, NewDelivery, Progress, Transition,
};
use deskbell_domain::notices::budget::{CapWarning, MAILS_PER_DAY, SpendRules};
use deskbell_domain::notices::bundling::{FloodRules, Summary};
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{AttemptId, ConversationId, EventId, Timestamp};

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
