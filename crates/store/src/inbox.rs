//! The panel's inbox: conversation lists, search, notes, quick replies, away status.

use std::collections::HashMap;

use deskbell_domain::conversations::quick_reply::QuickReplies;
use deskbell_domain::conversations::search::Hit;
use deskbell_domain::{ConversationId, Timestamp, UserId};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::admin::{AuditEntry, VersionedReplies};
use crate::model::conversation::{Contact, Conversation, ConversationCounts, ConversationFilter, Preview};
use crate::model::note::{Note, NoteOutcome};
use crate::model::user::Colleague;

impl Store {
    /// Message search covers the 2,000 latest conversations. On PostgreSQL it also covers older ones, matching
    /// whole words and exact accents.
    pub async fn conversations(
        &self,
        filter: &ConversationFilter,
        limit: u16,
    ) -> StoreResult<Vec<Conversation>> {
        read!(self, |conn, queries| queries::conversations::list::list(conn, filter, limit))
    }

    pub async fn search_hit(&self, id: ConversationId, text: &str) -> StoreResult<Option<Hit>> {
        read!(self, |conn, queries| queries::conversations::search::hit(conn, id, text))
    }

    /// Unordered; unknown ids are skipped.
    pub async fn conversations_of(&self, ids: &[ConversationId]) -> StoreResult<Vec<Conversation>> {
        let keys = ids.to_vec();
        read!(self, |conn, queries| queries::conversations::list::find_all(conn, keys))
    }

    /// Only matches contacts stored by [`Self::know_customers`].
    pub async fn other_conversations_of(
        &self,
        contact: &Contact,
        limit: i64,
    ) -> StoreResult<Vec<Conversation>> {
        read!(self, |conn, queries| queries::conversations::same_customer::others(conn, contact, limit))
    }

    pub async fn unknown_customers(&self, limit: i64) -> StoreResult<Vec<Contact>> {
        read!(self, |conn, queries| queries::conversations::same_customer::unknown(conn, limit))
    }

    pub async fn know_customers(&self, contacts: &[Contact]) -> StoreResult<()> {
        change!(self, |conn, queries| queries::conversations::same_customer::know(conn, contacts))
    }

    pub async fn previews(&self, ids: &[ConversationId]) -> StoreResult<HashMap<ConversationId, Preview>> {
        let keys = ids.to_vec();
        read!(self, |conn, queries| queries::conversations::list::previews(conn, keys))
            .map(HashMap::from_iter)
    }

    /// Excludes closed conversations.
    pub async fn conversation_counts(&self, user: UserId) -> StoreResult<ConversationCounts> {
        read!(self, |conn, queries| queries::conversations::list::counts(conn, user))
    }

    pub async fn add_note(&self, note: &Note) -> StoreResult<NoteOutcome> {
        change!(self, |conn, queries| queries::conversations::notes::add(conn, note))
    }

    pub async fn notes(&self, id: ConversationId, limit: i64) -> StoreResult<Vec<Note>> {
        read!(self, |conn, queries| queries::conversations::notes::latest(conn, id, limit))
    }

    pub async fn quick_replies(&self) -> StoreResult<VersionedReplies> {
        read!(self, |conn, queries| queries::company::quick_replies::read(conn))
    }

    pub async fn change_quick_replies(
        &self,
        replies: &QuickReplies,
        version: i64,
        entry: &AuditEntry,
    ) -> StoreResult<Option<i64>> {
        change!(self, |conn, queries| queries::company::quick_replies::change(conn, replies, version, entry))
    }

    /// All users, oldest first.
    pub async fn colleagues(&self, limit: i64) -> StoreResult<Vec<Colleague>> {
        read!(self, |conn, queries| queries::people::users::colleagues(conn, limit))
    }

    pub async fn set_away(&self, id: UserId, until: Option<Timestamp>) -> StoreResult<()> {
        change!(self, |conn, queries| queries::people::users::set_away(conn, id, until)).map(|_| ())
    }
}
