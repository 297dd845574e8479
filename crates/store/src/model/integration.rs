use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::integrations::webhooks::{Webhook, WebhookEvent};
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ApiTokenId, ConversationId, OutboundJobId, Timestamp, UserId, WebhookId};
use diesel::prelude::*;

use super::settings_and_audit::AuditEntry;
use crate::schema::{api_tokens, conversation_extras, outbound_jobs};

/// Optional data that most conversations don't have.
#[derive(Clone, Debug, Default, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = conversation_extras)]
pub struct ConversationExtras {
    /// When the customer was asked for a rating.
    pub asked_at: Option<Timestamp>,
    /// Whether the chat has since continued and been closed again.
    pub is_question_over: bool,
    pub rating: Option<Rating>,
    pub rating_words: Option<String>,
    pub rated_at: Option<Timestamp>,
    pub rating_changes: i32,
    /// From a verified identity token, as is `customer_name`.
    pub customer_id: Option<String>,
    pub customer_name: Option<String>,
    pub imported_at: Option<Timestamp>,
    /// Set when an emergency ends. See [`FullConversation::was_urgent`].
    ///
    /// [`FullConversation::was_urgent`]: super::export::FullConversation::was_urgent
    pub was_urgent: bool,
    /// `None` for the website.
    pub source: Option<ChatSource>,
}

impl ConversationExtras {
    pub const fn is_rating_requested(&self) -> bool {
        self.asked_at.is_some() && !self.is_question_over
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RatingOutcome {
    Done,
    NotRequested,
    LimitReached,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TranscriptRequestOutcome {
    Queued,
    /// Transcripts are disabled, or the business hasn't replied yet.
    NotOffered,
    LimitReached,
}

/// An enabled webhook and the events it subscribes to.
#[derive(Clone, Debug)]
pub(crate) struct WebhookSubscription {
    pub(crate) id: WebhookId,
    pub(crate) events: Vec<WebhookEvent>,
}

/// Edits a webhook and returns the audit entry.
pub type EditWebhook<'a> = dyn Fn(&mut Webhook) -> AuditEntry + Send + Sync + 'a;

/// A queued webhook request or transcript email.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = outbound_jobs)]
pub struct OutboundJob {
    pub id: OutboundJobId,
    /// `None` for a transcript.
    pub hook_id: Option<WebhookId>,
    /// The email address for a transcript.
    pub address: Option<String>,
    /// The webhook event's name, the kind of transcript requester, or `test`.
    pub event: String,
    /// `None` for a test.
    pub conversation_id: Option<ConversationId>,
    /// Built for the first attempt and reused for retries.
    pub body: Option<String>,
    pub attempts: i32,
    /// `None` once the job has succeeded or been abandoned.
    pub next_at: Option<Timestamp>,
    pub last_at: Option<Timestamp>,
    pub last_status: Option<i32>,
    pub last_error: Option<String>,
    pub last_ms: Option<i32>,
    pub created_at: Timestamp,
}

#[derive(Clone, Debug, Default)]
pub struct OutboundJobFilter {
    /// `Some(None)` selects transcripts.
    pub webhook: Option<Option<WebhookId>>,
    pub conversation: Option<ConversationId>,
    /// Selects only jobs whose last attempt failed.
    pub failed: bool,
    pub before: Option<OutboundJobId>,
}

#[derive(Clone, Debug, Default)]
pub struct AttemptResult {
    pub status: Option<u16>,
    /// Human-readable; `None` on success.
    pub error: Option<String>,
    /// Whether the failure is permanent.
    pub is_final: bool,
    pub duration_ms: i32,
    /// The time in the response's `Retry-After` header.
    pub retry_after: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = api_tokens)]
pub struct ApiToken {
    pub id: ApiTokenId,
    pub name: String,
    pub role: UserRole,
    /// The token's creator.
    pub user_id: UserId,
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
    /// Accurate to the minute.
    pub last_used_at: Option<Timestamp>,
    pub is_read_only: bool,
    pub has_automatic_replies: bool,
}
