use deskbell_domain::delivery::{AttemptOutcome, DeliveryState};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, RecipientId, Timestamp};
use diesel::prelude::*;

use crate::schema::{attempts, deliveries};

/// The columns of `NoticeFacts`. The kind says how to read the JSON.
pub(crate) const FACTS_COLUMNS: (deliveries::kind, deliveries::facts) = (deliveries::kind, deliveries::facts);

/// The columns of a `Delivery`, in field order.
#[diesel::dsl::auto_type(no_type_alias)]
pub(crate) fn delivery_columns() -> _ {
    (
        deliveries::id,
        deliveries::event_id,
        deliveries::conversation_id,
        deliveries::recipient_id,
        deliveries::recipient_name,
        deliveries::recipient_role,
        deliveries::phone,
        deliveries::provider,
        deliveries::kind,
        (deliveries::kind, deliveries::facts),
        deliveries::state,
        deliveries::reason,
        deliveries::code,
        deliveries::resend,
        deliveries::attempts,
        deliveries::due_at,
        deliveries::next_at,
        deliveries::created_at,
        deliveries::updated_at,
        deliveries::bundled_with,
        deliveries::acknowledged_at,
        deliveries::text_after_s,
        deliveries::shown_at,
        deliveries::seen_at,
        deliveries::taken_by,
    )
}

/// One request to the provider.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = attempts)]
pub struct Attempt {
    /// Part of the callback URL.
    pub id: AttemptId,
    pub delivery_id: DeliveryId,
    /// Counts from 1.
    pub number: i32,
    /// The text without the link's token.
    pub body: String,
    /// Distinguishes this attempt's text from all others.
    pub reference: String,
    pub segments: i32,
    /// Set just before the request starts.
    pub started_at: Timestamp,
    /// When the request ended, if known.
    pub ended_at: Option<Timestamp>,
    pub outcome: Option<AttemptOutcome>,
    pub sid: Option<String>,
    /// The provider's latest status.
    pub status: Option<String>,
    pub code: Option<i32>,
    /// The sending number; `None` for the main one.
    pub chat_number: Option<String>,
}

#[derive(Clone, Debug, Default)]
pub struct DeliveryFilter {
    pub conversation_id: Option<ConversationId>,
    pub recipient_id: Option<RecipientId>,
    pub kind: Option<NoticeKind>,
    /// Empty matches any state.
    pub states: Vec<DeliveryState>,
    /// Searches the customer's name, email and phone, and the recipient's name.
    pub text: Option<String>,
    /// Planned at this instant or later.
    pub from: Option<Timestamp>,
    /// Planned before this instant.
    pub until: Option<Timestamp>,
    /// Pagination cursor: only deliveries planned before this one.
    pub before: Option<DeliveryId>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NoticeHealth {
    /// Due time of the oldest unsettled email.
    pub oldest_email_due_at: Option<Timestamp>,
    /// Due time of the oldest unsettled text.
    pub oldest_due_at: Option<Timestamp>,
    /// Whether a notifier has already started sending that text.
    pub is_oldest_started: bool,
    /// Whether a queued text's last attempt couldn't connect to the provider.
    pub cannot_connect: bool,
    pub unsettled: i64,
    /// Deliveries held until the next day by the daily cap.
    pub over_cap: i64,
    /// Deliveries that ended as unknown and are not acknowledged.
    pub unknown: i64,
    /// Dead letters that were not replayed.
    pub dead_letters: i64,
    /// Events not yet confirmed by the broker.
    pub unpublished: i64,
    /// Sending is paused until then because of a configuration error.
    pub circuit_until: Option<Timestamp>,
    /// The provider's code for that error.
    pub circuit_code: Option<i32>,
    /// Set if the latest text to a recipient failed.
    pub failure: Option<TextFailure>,
    pub provider_failure: Option<ProviderFailure>,
    /// Recipients who opted out or whose texts keep failing.
    pub unreachable: i64,
    /// Whether SMS is enabled but no recipient can be texted.
    pub is_nobody_reachable: bool,
    /// Whether the latest notice was only logged, because no provider is configured.
    pub is_dry_run: bool,
}

/// The provider was too busy or broken to confirm the latest text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProviderFailure {
    pub attempt_id: AttemptId,
    pub latest_at: Timestamp,
    /// The first such failure since it last accepted a text.
    pub since: Timestamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextFailure {
    pub attempt_id: AttemptId,
    /// The provider's error code.
    pub code: u32,
    pub at: Timestamp,
    /// Whether the text will be retried.
    pub is_queued: bool,
}
