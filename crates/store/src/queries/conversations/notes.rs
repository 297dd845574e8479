use deskbell_domain::conversations::removal::NOTE_REMOVED;
use deskbell_domain::{ConversationId, NoteId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, audit, conversation, search_index};
use crate::model::note::{Note, NoteOutcome};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::notes;

/// Idempotent on the client id.
pub(crate) async fn add_note(conn: &mut Conn, note: &Note) -> QueryResult<NoteOutcome> {
    in_transaction!(conn, async |conn| {
        if conversation::conversation(conn, note.conversation_id).await?.is_none() {
            return Ok(NoteOutcome::NotFound);
        }

        if insert(conn, note).await? > 0 {
            return Ok(NoteOutcome::Created(note.clone()));
        }

        let existing: Note = notes::table
            .filter(notes::conversation_id.eq(note.conversation_id))
            .filter(notes::client_note_id.eq(note.client_note_id))
            .select(Note::as_select())
            .first(conn)
            .await?;
        let has_same_text = existing.body == note.body || existing.is_removed();
        let is_same = existing.author == note.author && has_same_text;
        Ok(if is_same { NoteOutcome::Duplicate(existing) } else { NoteOutcome::Conflict })
    })
    .await
}

pub(crate) async fn insert(conn: &mut Conn, note: &Note) -> QueryResult<usize> {
    diesel::insert_into(notes::table)
        .values((
            notes::id.eq(note.id),
            notes::conversation_id.eq(note.conversation_id),
            notes::client_note_id.eq(note.client_note_id),
            note.author,
            notes::body.eq(&note.body),
            notes::created_at.eq(note.created_at),
        ))
        .on_conflict((notes::conversation_id, notes::client_note_id))
        .do_nothing()
        .execute(conn)
        .await
}

pub(crate) async fn note(conn: &mut Conn, chat: ConversationId, id: NoteId) -> QueryResult<Option<Note>> {
    let found = notes::table.find(id).filter(notes::conversation_id.eq(chat));
    found.select(Note::as_select()).first(conn).await.optional()
}

pub(crate) async fn remove_note(conn: &mut Conn, note: &Note, entry: &AuditEntry) -> QueryResult<Note> {
    in_transaction!(conn, async |conn| {
        conversation::lock(conn, note.conversation_id).await?;

        let with_text = notes::table.find(note.id).filter(notes::body.ne(NOTE_REMOVED));
        if diesel::update(with_text).set(notes::body.eq(NOTE_REMOVED)).execute(conn).await? > 0 {
            search_index::queue_notes(conn, note.conversation_id).await?;
            audit::write_audit(conn, entry).await?;
        }
        Ok(Note { body: NOTE_REMOVED.to_owned(), ..note.clone() })
    })
    .await
}

/// Returns the latest notes, oldest first.
pub(crate) async fn notes(conn: &mut Conn, id: ConversationId, limit: i64) -> QueryResult<Vec<Note>> {
    let mut notes: Vec<Note> = notes::table
        .filter(notes::conversation_id.eq(id))
        .order(notes::id.desc())
        .limit(limit)
        .select(Note::as_select())
        .load(conn)
        .await?;
    notes.reverse();
    Ok(notes)
}
