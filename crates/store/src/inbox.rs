//! What agents see and change of conversations beside answering: the inbox, notes, quick replies, who is away.

use std::collections::HashMap;

use deskbell_domain::quick_reply::QuickReplies;
use deskbell_domain::search::Hit;
use deskbell_domain::{ConversationId, Timestamp, UserId};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::admin::{AuditEntry, VersionedReplies};
use crate::model::conversation::{Contact, Conversation, ConversationCounts, ConversationFilter, Preview};
use crate::model::note::{Note, NoteOutcome};
use crate::model::user::Colleague;
use crate::types::SqlUuid;

impl Store {
    /// A page of conversations. Messages are searched in the 2,000 latest conversations; on PostgreSQL in the others too, by
    /// whole words with their accents.
    pub async fn conversations(
        &self,
        filter: &ConversationFilter,
        limit: u16,
    ) -> StoreResult<Vec<Conversation>> {
        read!(self, |conn, queries| queries::inbox::list(conn, filter, limit))
    }

    /// Where a text that was searched for stands in a conversation's messages or notes.
    pub async fn search_hit(&self, id: ConversationId, text: &str) -> StoreResult<Option<Hit>> {
        read!(self, |conn, queries| queries::search::hit(conn, id, text))
    }

    /// Those of the conversations that there are, in no order.
    pub async fn conversations_of(&self, ids: &[ConversationId]) -> StoreResult<Vec<Conversation>> {
        let keys: Vec<SqlUuid> = ids.iter().copied().map(SqlUuid::from).collect();
        read!(self, |conn, queries| queries::inbox::find_all(conn, keys))
    }

    /// The latest other conversations whose customer has this address or this number, as far as [`Self::know_customers`] was told.
    pub async fn other_conversations_of(
        &self,
        contact: &Contact,
        limit: i64,
    ) -> StoreResult<Vec<Conversation>> {
        read!(self, |conn, queries| queries::customers::others(conn, contact, limit))
    }

    /// What customers typed of whom nothing has been noted yet that can be compared.
    pub async fn unknown_customers(&self, limit: i64) -> StoreResult<Vec<Contact>> {
        read!(self, |conn, queries| queries::customers::unknown(conn, limit))
    }

    /// Notes addresses and numbers in a form that can be compared.
    pub async fn know_customers(&self, contacts: &[Contact]) -> StoreResult<()> {
        change!(self, |conn, queries| queries::customers::know(conn, contacts))
    }

    /// The beginnings of conversations' last messages.
    pub async fn previews(&self, ids: &[ConversationId]) -> StoreResult<HashMap<ConversationId, Preview>> {
        let keys: Vec<SqlUuid> = ids.iter().copied().map(SqlUuid::from).collect();
        read!(self, |conn, queries| queries::inbox::previews(conn, keys)).map(HashMap::from_iter)
    }

    /// How many conversations there are that are not closed.
    pub async fn conversation_counts(&self, user: UserId) -> StoreResult<ConversationCounts> {
        read!(self, |conn, queries| queries::inbox::counts(conn, user))
    }

    /// Adds a note to a conversation; the same one again is the same note.
    pub async fn add_note(&self, note: &Note) -> StoreResult<NoteOutcome> {
        change!(self, |conn, queries| queries::notes::add(conn, note))
    }

    /// A conversation's latest notes, oldest first.
    pub async fn notes(&self, id: ConversationId, limit: i64) -> StoreResult<Vec<Note>> {
        read!(self, |conn, queries| queries::notes::latest(conn, id, limit))
    }

    /// The quick replies in force.
    pub async fn quick_replies(&self) -> StoreResult<VersionedReplies> {
        read!(self, |conn, queries| queries::quick_replies::read(conn))
    }

    /// Stores quick replies, if they are still at `version`; tells the new version.
    pub async fn change_quick_replies(
        &self,
        replies: &QuickReplies,
        version: i64,
        entry: &AuditEntry,
    ) -> StoreResult<Option<i64>> {
        change!(self, |conn, queries| queries::quick_replies::change(conn, replies, version, entry))
    }

    /// All users as colleagues know them, the first one first.
    pub async fn colleagues(&self, limit: i64) -> StoreResult<Vec<Colleague>> {
        read!(self, |conn, queries| queries::users::colleagues(conn, limit))
    }

    /// Sets until when a user is away; `None` when they are available.
    pub async fn set_away(&self, id: UserId, until: Option<Timestamp>) -> StoreResult<()> {
        change!(self, |conn, queries| queries::users::set_away(conn, id, until)).map(|_| ())
    }
}
