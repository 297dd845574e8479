use deskbell_domain::ConversationId;
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, conversation};
use crate::model::note::{Note, NoteOutcome};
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
        let is_same = existing.author_id == note.author_id && existing.body == note.body;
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
            notes::author_id.eq(note.author_id),
            notes::body.eq(&note.body),
            notes::created_at.eq(note.created_at),
        ))
        .on_conflict((notes::conversation_id, notes::client_note_id))
        .do_nothing()
        .execute(conn)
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
