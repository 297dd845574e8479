use deskbell_domain::connections::hook::{Hook, HookEvent};
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::people::user::UserRole;
use deskbell_domain::{ApiTokenId, ConversationId, HookId, OutgoingId, Timestamp, UserId};
use diesel::prelude::*;

use super::admin::AuditEntry;
use crate::schema::{api_tokens, conversation_extras, outgoing};

/// What few conversations have.
#[derive(Clone, Debug, Default, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = conversation_extras)]
pub struct Extras {
    /// When the customer was asked "Did we help you?"
    pub asked_at: Option<Timestamp>,
    /// Whether the chat has gone on and was closed again since.
    pub is_question_over: bool,
    pub rating: Option<Rating>,
    pub rating_words: Option<String>,
    pub rated_at: Option<Timestamp>,
    pub rating_changes: i32,
    /// From a token of the website that was checked. Likewise `customer_name`.
    pub customer_id: Option<String>,
    pub customer_name: Option<String>,
    pub imported_at: Option<Timestamp>,
}

impl Extras {
    pub const fn is_asked(&self) -> bool {
        self.asked_at.is_some() && !self.is_question_over
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rated {
    Done,
    NotAsked,
    TooOften,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TranscriptAsked {
    OnItsWay,
    /// The company does not offer it, or has not answered yet.
    NotOffered,
    TooOften,
}

/// A hook that is on, and what it wants to hear.
#[derive(Clone, Debug)]
pub(crate) struct Listener {
    pub(crate) id: HookId,
    pub(crate) events: Vec<HookEvent>,
}

/// Changes a hook, and says how for the audit log.
pub type EditHook<'a> = dyn Fn(&mut Hook) -> AuditEntry + Send + Sync + 'a;

/// A webhook or a transcript.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = outgoing)]
pub struct Outgoing {
    pub id: OutgoingId,
    /// `None` for a transcript.
    pub hook_id: Option<HookId>,
    /// Of a transcript.
    pub address: Option<String>,
    /// The name of a `HookEvent` or an `AskedBy`, or `test`.
    pub event: String,
    /// `None` for a test.
    pub conversation_id: Option<ConversationId>,
    /// Made for the first attempt, and the same for all.
    pub body: Option<String>,
    pub attempts: i32,
    /// `None` once it has arrived or was given up.
    pub next_at: Option<Timestamp>,
    pub last_at: Option<Timestamp>,
    pub last_status: Option<i32>,
    pub last_error: Option<String>,
    pub last_ms: Option<i32>,
    pub created_at: Timestamp,
}

#[derive(Clone, Debug, Default)]
pub struct OutgoingFilter {
    /// `Some(None)` selects transcripts.
    pub hook: Option<Option<HookId>>,
    pub conversation: Option<ConversationId>,
    /// Only those whose last attempt has failed.
    pub failed: bool,
    pub before: Option<OutgoingId>,
}

/// How an attempt ended.
#[derive(Clone, Debug, Default)]
pub struct Tried {
    pub status: Option<u16>,
    /// For people; `None` if it arrived.
    pub error: Option<String>,
    /// Whether another attempt would be of no use.
    pub is_final: bool,
    pub took_ms: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = api_tokens)]
pub struct ApiToken {
    pub id: ApiTokenId,
    pub name: String,
    pub role: UserRole,
    /// Who made it.
    pub user_id: UserId,
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
    /// To the minute.
    pub last_used_at: Option<Timestamp>,
}
