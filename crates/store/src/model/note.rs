use deskbell_domain::conversations::removal::NOTE_REMOVED;
use deskbell_domain::{ClientNoteId, ConversationId, NoteId, RecipientId, TeammateId, Timestamp, UserId};
use diesel::prelude::*;

use super::conversation::Assignee;
use crate::schema::notes;

/// An internal note. Customers never see it.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = notes)]
pub struct Note {
    pub id: NoteId,
    pub conversation_id: ConversationId,
    /// Idempotency key, chosen by the client.
    pub client_note_id: ClientNoteId,
    #[diesel(embed)]
    pub author: NoteAuthor,
    pub body: String,
    pub created_at: Timestamp,
}

/// A user in the admin panel, or a recipient on a link page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Queryable, Selectable, Insertable)]
#[diesel(table_name = notes)]
pub struct NoteAuthor {
    #[diesel(column_name = author_id)]
    pub id: TeammateId,
    /// Only these notes are shown on link pages. The others were meant for people with logins.
    pub is_by_link: bool,
}

impl From<Assignee> for NoteAuthor {
    fn from(author: Assignee) -> Self {
        Self { id: author.into(), is_by_link: matches!(author, Assignee::Recipient(_)) }
    }
}

impl From<NoteAuthor> for Assignee {
    fn from(NoteAuthor { id, is_by_link }: NoteAuthor) -> Self {
        if is_by_link {
            Self::Recipient(RecipientId::from_uuid(id.as_uuid()))
        } else {
            Self::User(UserId::from_uuid(id.as_uuid()))
        }
    }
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
