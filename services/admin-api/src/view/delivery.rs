//! Agents see deliveries with masked numbers and without the text, because its link opens the chat.

pub(crate) mod display_status;
mod explanation;

use std::collections::HashMap;

use deskbell_domain::conversations::message_input::mask_email;
use deskbell_domain::delivery::{AttemptOutcome, Channel, Delivery, DeliveryReason, DeliveryState, Resend};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, EventId, RecipientId, Timestamp};
use deskbell_http::Problem;
use deskbell_store::Store;
use deskbell_store::model::delivery::Attempt;
use serde::Serialize;
use utoipa::ToSchema;

pub(crate) use display_status::{DeliveryStep, step};
use explanation::{Explanation, explain_away};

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
    /// Why the notification is waiting, was skipped, or failed, with a suggested fix.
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
    /// The latest status reported by the provider, or how the request failed, such as `HTTP 503`.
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
            explanation: Explanation::of(&delivery),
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
