use deskbell_domain::{ClientNoteId, NoteId, Timestamp};
use deskbell_store::model::note::Note;
use serde::Serialize;
use utoipa::ToSchema;

use super::user::{Names, Person};

/// An internal note. Customers never see notes.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Note)]
pub(crate) struct NoteView {
    id: NoteId,
    client_note_id: ClientNoteId,
    /// With `by_link`, a teammate who has no login has their recipient ID.
    author: Person,
    /// Present if the note was written on a link page. Only these notes are shown there.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    by_link: bool,
    /// The note text. Render it as plain text.
    body: String,
    /// Present if the note was removed. Its `body` then says so.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    removed: bool,
    created_at: Timestamp,
}

impl NoteView {
    pub(crate) fn new(note: Note, names: &Names) -> Self {
        Self {
            id: note.id,
            client_note_id: note.client_note_id,
            author: names.teammate(note.author.id),
            by_link: note.author.is_by_link,
            removed: note.is_removed(),
            body: note.body,
            created_at: note.created_at,
        }
    }
}
