use deskbell_domain::conversations::removal::NOTE_REMOVED;
use deskbell_domain::{ClientNoteId, ConversationId, NoteId, Timestamp, UserId};
use diesel::prelude::*;

use crate::schema::notes;

/// An internal note. Customers never see it.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = notes)]
pub struct Note {
    pub id: NoteId,
    pub conversation_id: ConversationId,
    /// Idempotency key, chosen by the client.
    pub client_note_id: ClientNoteId,
    pub author_id: UserId,
    pub body: String,
    pub created_at: Timestamp,
}

impl Note {
    pub fn is_removed(&self) -> bool {
        self.body == NOTE_REMOVED
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoteOutcome {
    Created(Note),
    Duplicate(Note),
    /// The client id was already used for another text or by another author.
    Conflict,
    NotFound,
}
