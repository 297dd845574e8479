//! Agents see deliveries with masked numbers and without the text, because its link opens the chat.

pub(crate) mod display_status;

use std::collections::HashMap;

use deskbell_domain::conversations::message_input::mask_email;
use deskbell_domain::delivery::{AttemptOutcome, Channel, Delivery, DeliveryReason, DeliveryState, Resend};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, EventId, RecipientId, Timestamp};
use deskbell_http::Problem;
use deskbell_store::Store;
use deskbell_store::model::delivery::Attempt;
use deskbell_twilio::{UNKNOWN_CODE_REMEDY, lookup_code, needs_attention};
use serde::Serialize;
use utoipa::ToSchema;

pub(crate) use display_status::{DeliveryStep, step};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DetailLevel {
    Full,
    Masked,
}

impl DetailLevel {
    pub(crate) fn for_admin(is_admin: bool) -> Self {
        if is_admin { Self::Full } else { Self::Masked }
    }
}

/// A notification to a single recipient.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Delivery)]
pub(crate) struct DeliveryView {
    id: DeliveryId,
    event_id: EventId,
    pub(crate) conversation_id: Option<ConversationId>,
    /// The customer's name, falling back to their email address or phone number, then an empty string.
    /// Included only in the delivery log.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(crate) customer: Option<String>,
    /// The recipient. Null if there was no one to notify.
    recipient: Option<DeliveryRecipient>,
    /// One of `twilio`, `dry_run`, `mail`, `call`, or `push`. A call counts as delivered when the recipient
    /// presses 1.
    provider: String,
    kind: NoticeKind,
    state: DeliveryState,
    /// A simplified delivery status for display.
    step: DeliveryStep,
    /// Why the notification was skipped, delayed, or not delivered.
    reason: Option<DeliveryReason>,
    /// The provider's error code for `reason`, if any.
    #[schema(example = 30034)]
    code: Option<i32>,
    /// A human-readable explanation of `reason` or `code`, with a suggested fix.
    explanation: Option<Explanation>,
    resend: Option<Resend>,
    due_at: Timestamp,
    /// Whether the notification is on hold while the recipient is away. If `true`, `due_at` is when their
    /// availability is next checked.
    waits_for_return: bool,
    created_at: Timestamp,
    /// When the status last changed.
    updated_at: Timestamp,
    /// When someone acknowledged that the delivery status is unknown.
    acknowledged_at: Option<Timestamp>,
    /// The delay between the push notification and the text, in seconds. Included in `due_at`.
    text_after_s: i32,
    /// When a device displayed the push notification.
    shown_at: Option<Timestamp>,
    /// When the recipient viewed the chat after the push notification, or a teammate claimed it.
    seen_at: Option<Timestamp>,
    /// The replies that it carries. Present only on a text or email to a customer.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    replies: Option<ReplyRange>,
    attempts: Vec<DeliveryAttempt>,
}

/// A range of replies, by their `seq` in the chat.
#[derive(Debug, Serialize, ToSchema)]
struct ReplyRange {
    /// Null if the delivery is from version 1.4 or earlier.
    first_seq: Option<i64>,
    last_seq: i64,
}

/// The recipient's details at the time of the notification.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct DeliveryRecipient {
    id: Option<RecipientId>,
    name: String,
    role: AddresseeRole,
    /// The phone number in E.164 format, or the address for an email. Masked for agents.
    phone: String,
}

/// The recipient's relationship to the business.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema, strum::EnumMessage, strum::VariantArray)]
#[serde(rename_all = "snake_case")]
pub(crate) enum AddresseeRole {
    /// Owns the business.
    Owner,
    /// Replies on the owner's behalf.
    Manager,
    /// Receives an offline reply or an acknowledgment.
    Customer,
}

/// A human-readable explanation of a delivery status.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Explanation {
    /// A summary of what happened.
    title: String,
    /// The suggested fix.
    remedy: &'static str,
    /// True if this is part of normal operation, so there's no need to show `remedy`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_routine: bool,
}

impl Explanation {
    fn new(title: String, remedy: &'static str) -> Self {
        Self { title, remedy, is_routine: remedy == DeliveryReason::NO_ACTION }
    }
}

/// A single send request to the provider.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct DeliveryAttempt {
    id: AttemptId,
    /// The attempt number, starting at 1.
    number: i32,
    /// The number of billable SMS segments.
    segments: i32,
    /// The message text. Available only to admins, and removed if a customer it refers to is deleted.
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    started_at: Timestamp,
    ended_at: Option<Timestamp>,
    outcome: Option<AttemptOutcome>,
    /// The provider's ID for the message.
    sid: Option<String>,
    /// The latest status reported by the provider.
    status: Option<String>,
    code: Option<i32>,
}

/// Keeps the order of `deliveries`.
pub(crate) async fn with_attempts(
    store: &Store,
    deliveries: Vec<Delivery>,
    detail: DetailLevel,
) -> Result<Vec<DeliveryView>, Problem> {
    let mut by_delivery: HashMap<DeliveryId, Vec<Attempt>> = HashMap::new();
    for attempt in store.delivery_attempts(&deliveries).await? {
        by_delivery.entry(attempt.delivery_id).or_default().push(attempt);
    }
    Ok(deliveries
        .into_iter()
        .map(|delivery| {
            let attempts = by_delivery.remove(&delivery.id).unwrap_or_default();
            DeliveryView::new(delivery, attempts, detail)
        })
        .collect())
}

impl DeliveryView {
    fn new(delivery: Delivery, attempts: Vec<Attempt>, detail: DetailLevel) -> Self {
        let shown_step = match (delivery.state, delivery.shown_at, delivery.seen_at) {
            (_, Some(_), _) => DeliveryStep::Delivered,
            // The chat was already viewed, so the text will be canceled when it comes due.
            (DeliveryState::Ready, _, Some(_)) if delivery.text_after_s > 0 => DeliveryStep::NotSent,
            (state, ..) => step(state),
        };

        // Texts to customers are acknowledged by this service, not by a person.
        let acknowledged_at =
            if delivery.kind == NoticeKind::OfflineReply { None } else { delivery.acknowledged_at };

        Self {
            id: delivery.id,
            event_id: delivery.event_id,
            conversation_id: delivery.conversation_id,
            customer: None,
            kind: delivery.kind,
            state: delivery.state,
            step: shown_step,
            explanation: explain_away(&delivery)
                .or(explain_push_delay(&delivery))
                .or(explain_routing(&delivery))
                .or(explain_blocked_network(&delivery))
                .or(delivery.reason.map(|reason| explanation(reason, delivery.code))),
            waits_for_return: explain_away(&delivery).is_some(),
            replies: delivery
                .facts
                .reply()
                .map(|text| ReplyRange { first_seq: text.first_seq, last_seq: text.seq }),
            text_after_s: delivery.text_after_s,
            shown_at: delivery.shown_at,
            seen_at: delivery.seen_at,
            recipient: DeliveryRecipient::from_delivery(&delivery, detail),
            provider: delivery.provider,
            reason: delivery.reason,
            code: delivery.code,
            resend: delivery.resend,
            due_at: delivery.due_at,
            created_at: delivery.created_at,
            updated_at: delivery.updated_at,
            acknowledged_at,
            attempts: attempts.into_iter().map(|attempt| DeliveryAttempt::new(attempt, detail)).collect(),
        }
    }

    pub(crate) fn created_at(&self) -> Timestamp {
        self.created_at
    }

    /// Orders by time, then owner first, then name.
    pub(crate) fn sort_key(&self) -> (Timestamp, bool, &str) {
        let recipient = self.recipient.as_ref();
        let is_owner = recipient.is_some_and(|recipient| recipient.role == AddresseeRole::Owner);
        (self.created_at, !is_owner, recipient.map_or("", |recipient| &recipient.name))
    }

    /// Whether no further status is expected.
    pub(crate) fn is_done(&self) -> bool {
        self.step.is_final()
            || (matches!(Channel::of(&self.provider), Channel::Email | Channel::Push)
                && self.step == DeliveryStep::Sent)
    }
}

/// The provider's code has the more precise title, but only the reason's remedy describes what happens
/// automatically.
fn explanation(reason: DeliveryReason, code: Option<i32>) -> Explanation {
    let Some(code) = code.and_then(|code| u32::try_from(code).ok()) else {
        return Explanation::new(reason.title().to_owned(), reason.remedy());
    };

    let (title, remedy) = match lookup_code(code) {
        None => (reason.title(), UNKNOWN_CODE_REMEDY),
        Some(error) if needs_attention(code) => (error.title, error.remedy),
        Some(error) => (error.title, reason.remedy()),
    };
    Explanation::new(title.to_owned(), remedy)
}

fn explain_routing(text: &Delivery) -> Option<Explanation> {
    let is_skipped = text.reason == Some(DeliveryReason::RoutedToOthers);
    let cause = text.facts.routing.skip_cause.as_ref().filter(|_| is_skipped)?;
    Some(Explanation::new(cause.explanation(), DeliveryReason::RoutedToOthers.remedy()))
}

fn explain_blocked_network(text: &Delivery) -> Option<Explanation> {
    let is_held = text.reason == Some(DeliveryReason::ManyChats) && text.facts.blocked_network().is_some();
    let title = "This chat has the same IP address as a blocked chat, so it waits for the next hourly text.";
    is_held.then(|| {
        Explanation::new(title.to_owned(), "Open the chat to check whether it's from a real customer.")
    })
}

fn explain_away(notice: &Delivery) -> Option<Explanation> {
    let is_waiting =
        notice.state == DeliveryState::Ready && notice.reason.is_none() && notice.seen_at.is_none();
    let title =
        "The recipient was away when the message came in. This is on hold until they're back.".to_owned();
    (is_waiting && notice.facts.routing.waits_for_return)
        .then(|| Explanation::new(title, DeliveryReason::AlreadyHandled.remedy()))
}

/// Explains a text that is delayed after a push notification, or was canceled during that delay.
fn explain_push_delay(text: &Delivery) -> Option<Explanation> {
    let is_waiting = text.state == DeliveryState::Ready && text.reason.is_none();
    if text.text_after_s == 0 || !(is_waiting || text.reason == Some(DeliveryReason::AlreadyHandled)) {
        return None;
    }
    let title = match (&text.taken_by, text.seen_at) {
        (Some(name), _) => format!("{name} claimed this chat."),
        (None, Some(_)) => "The recipient already viewed the chat in the app.".to_owned(),
        (None, None) => "We'll send this unless the recipient views the chat in the app.".to_owned(),
    };
    Some(Explanation::new(title, DeliveryReason::AlreadyHandled.remedy()))
}

impl DeliveryRecipient {
    fn from_delivery(delivery: &Delivery, detail: DetailLevel) -> Option<Self> {
        if delivery.phone.is_empty() {
            return None;
        }

        let phone = match (detail, PhoneNumber::from_e164_stored(&delivery.phone)) {
            (DetailLevel::Full, _) => delivery.phone.clone(),
            (DetailLevel::Masked, Ok(phone)) => phone.masked(),
            (DetailLevel::Masked, Err(_)) => mask_email(&delivery.phone),
        };

        Some(Self {
            id: delivery.recipient_id,
            name: delivery.recipient_name.clone(),
            role: match &*delivery.recipient_role {
                "owner" => AddresseeRole::Owner,
                "customer" => AddresseeRole::Customer,
                _ => AddresseeRole::Manager,
            },
            phone,
        })
    }
}

impl DeliveryAttempt {
    fn new(attempt: Attempt, detail: DetailLevel) -> Self {
        Self {
            id: attempt.id,
            number: attempt.number,
            segments: attempt.segments,
            text: (detail == DetailLevel::Full && !attempt.body.is_empty()).then_some(attempt.body),
            started_at: attempt.started_at,
            ended_at: attempt.ended_at,
            outcome: attempt.outcome,
            sid: attempt.sid,
            status: attempt.status,
            code: attempt.code,
        }
    }
}

#[cfg(test)]
mod tests {
    use deskbell_domain::delivery::{NewDelivery, TWILIO};
    use deskbell_domain::notices::kind::NoticeType;
    use deskbell_domain::notices::template_facts::{NoticeFacts, RoutingFacts};
    use deskbell_domain::routing::SkipCause;
    use deskbell_domain::time::{Clock, SystemClock};

    use super::*;

    #[test]
    fn explanation_combines_code_title_and_reason_remedy() {
        let explain = |reason, code| {
            let Explanation { title, remedy, .. } = explanation(reason, code);
            (&*title.leak(), remedy)
        };
        let busy = DeliveryReason::CarrierBusy;
        let rejected = DeliveryReason::CarrierRefused;
        let unreachable = lookup_code(30_003).unwrap();
        assert_eq!(explain(busy, Some(30_003)), (unreachable.title, busy.remedy()));
        assert_eq!(explain(rejected, Some(30_003)), (unreachable.title, rejected.remedy()), "not retried");
        let unregistered = lookup_code(30_034).unwrap();
        assert_eq!(explain(rejected, Some(30_034)), (unregistered.title, unregistered.remedy));
        let registering = lookup_code(30_035).unwrap();
        assert_eq!(
            explain(busy, Some(30_035)),
            (registering.title, registering.remedy),
            "although it's retried"
        );
        assert_eq!(explain(rejected, Some(39_999)), (rejected.title(), UNKNOWN_CODE_REMEDY));
        assert_eq!(explain(rejected, None), (rejected.title(), rejected.remedy()));
    }

    #[test]
    fn on_call_explanation_applies_only_to_skipped_texts() {
        let planned = NewDelivery {
            id: DeliveryId::mint(&SystemClock),
            event_id: EventId::mint(&SystemClock),
            conversation_id: None,
            recipient: None,
            provider: TWILIO,
            kind: NoticeKind::Chat(NoticeType::NewChat),
            facts: NoticeFacts {
                routing: RoutingFacts {
                    skip_cause: Some(SkipCause::OnCall("Ann".to_owned())),
                    ..RoutingFacts::default()
                },
                ..NoticeFacts::default()
            },
            suppressed: Some(DeliveryReason::RoutedToOthers),
            due_at: SystemClock.now(),
            text_after_s: 0,
        };
        let text = Delivery::planned(planned, SystemClock.now());
        assert_eq!(
            explain_routing(&text).map(|explanation| explanation.title).as_deref(),
            Some("Ann is on call.")
        );
        assert!(
            explain_routing(&Delivery { reason: Some(DeliveryReason::CarrierRefused), ..text }).is_none()
        );
    }
}
