use deskbell_domain::connections::hook::{Hook, HookEvent, OffReason};
use deskbell_domain::{ConversationId, HookId, OutgoingId, Timestamp};
use deskbell_store::model::connection::Outgoing;
use serde::Serialize;
use utoipa::ToSchema;

/// Another program that is told of chats.
#[derive(Serialize, ToSchema)]
#[schema(as = Hook)]
pub(crate) struct HookView {
    id: HookId,
    url: String,
    events: Vec<HookEvent>,
    /// What its calls are signed with.
    #[schema(example = "whsec_…")]
    secret: String,
    /// Until when the secret before signs too.
    old_secret_until: Option<Timestamp>,
    /// Whether it is Slack, Discord or Google Chat, which get only the sentence.
    sentence_only: bool,
    /// The first of the failures since the last success.
    failing_since: Option<Timestamp>,
    /// Null while it is on.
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

/// A webhook or a transcript, and what became of it.
#[derive(Serialize, ToSchema)]
#[schema(as = Outgoing)]
pub(crate) struct OutgoingView {
    /// The `webhook-id`.
    id: OutgoingId,
    /// Null for a transcript.
    hook_id: Option<HookId>,
    /// Where a transcript goes.
    address: Option<String>,
    /// A `HookEvent` or `test`. Of a transcript, who wanted it: `transcript.customer`, `transcript.agent` or
    /// `transcript.setting`.
    event: String,
    conversation_id: Option<ConversationId>,
    /// A stranger's text.
    customer_name: Option<String>,
    state: OutgoingState,
    /// Since it was planned, or sent again by hand.
    attempts: i32,
    /// When it is tried next, while it waits.
    next_at: Option<Timestamp>,
    /// When the last attempt ended.
    last_at: Option<Timestamp>,
    /// Its HTTP status.
    last_status: Option<i32>,
    /// What went wrong, as a sentence.
    last_error: Option<String>,
    /// How long it took.
    last_ms: Option<i32>,
    created_at: Timestamp,
}

/// Where a webhook or transcript stands.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum OutgoingState {
    Waiting,
    /// The other side has taken it.
    Done,
    /// It was given up, and can be sent again by hand.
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
