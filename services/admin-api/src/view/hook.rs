use deskbell_domain::connections::hook::{Hook, HookEvent, OffReason};
use deskbell_domain::{ConversationId, HookId, OutgoingId, Timestamp};
use deskbell_store::model::connection::Outgoing;
use serde::Serialize;
use utoipa::ToSchema;

/// A webhook endpoint that receives chat events.
#[derive(Serialize, ToSchema)]
#[schema(as = Hook)]
pub(crate) struct HookView {
    id: HookId,
    url: String,
    events: Vec<HookEvent>,
    /// The secret used to sign requests.
    #[schema(example = "whsec_…")]
    secret: String,
    /// When the previous secret expires.
    old_secret_until: Option<Timestamp>,
    /// Whether the endpoint receives only a one-sentence summary. Applies to Slack, Discord, and Google Chat.
    sentence_only: bool,
    /// The time of the first failure since the last successful delivery.
    failing_since: Option<Timestamp>,
    /// Why the webhook is disabled. Null if it's enabled.
    off_reason: Option<OffReason>,
    created_at: Timestamp,
}

impl HookView {
    pub(crate) fn new(hook: Hook, now: Timestamp) -> Self {
        Self {
            id: hook.id,
            sentence_only: hook.only_field().is_some(),
            url: hook.url,
            events: hook.events,
            old_secret_until: hook.secrets.old_until(now),
            secret: hook.secrets.current.unwrap_or_default(),
            failing_since: hook.failing_since,
            off_reason: hook.off_reason,
            created_at: hook.created_at,
        }
    }
}

/// A webhook or transcript delivery.
#[derive(Serialize, ToSchema)]
#[schema(as = Outgoing)]
pub(crate) struct OutgoingView {
    /// The ID of the delivery, sent in the `webhook-id` header.
    id: OutgoingId,
    /// The ID of the webhook. Null for transcripts.
    hook_id: Option<HookId>,
    /// The destination email address, for transcripts.
    address: Option<String>,
    /// For webhooks, a `HookEvent` value or `test`. For transcripts, the source of the request:
    /// `transcript.customer`, `transcript.agent`, or `transcript.setting`.
    event: String,
    conversation_id: Option<ConversationId>,
    /// The customer's name. This is untrusted input, so render it as plain text.
    customer_name: Option<String>,
    state: OutgoingState,
    /// The number of attempts since the delivery was created or manually resent.
    attempts: i32,
    /// When the next attempt is due, if the delivery is pending.
    next_at: Option<Timestamp>,
    /// When the last attempt ended.
    last_at: Option<Timestamp>,
    /// The HTTP status of the last attempt.
    last_status: Option<i32>,
    /// A human-readable error from the last attempt.
    last_error: Option<String>,
    /// The duration of the last attempt, in milliseconds.
    last_ms: Option<i32>,
    created_at: Timestamp,
}

/// The status of a webhook or transcript delivery.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum OutgoingState {
    Waiting,
    /// Accepted by the receiving server.
    Done,
    /// Failed and won't be retried automatically. You can resend it manually.
    Failed,
}

impl OutgoingView {
    pub(crate) fn new(row: Outgoing, customer_name: Option<String>) -> Self {
        let state = match (row.next_at, &row.last_error) {
            (Some(_), _) => OutgoingState::Waiting,
            (None, None) => OutgoingState::Done,
            (None, Some(_)) => OutgoingState::Failed,
        };
        Self {
            id: row.id,
            hook_id: row.hook_id,
            address: row.address,
            event: row.event,
            conversation_id: row.conversation_id,
            customer_name,
            state,
            attempts: row.attempts,
            next_at: row.next_at,
            last_at: row.last_at,
            last_status: row.last_status,
            last_error: row.last_error,
            last_ms: row.last_ms,
            created_at: row.created_at,
        }
    }
}
