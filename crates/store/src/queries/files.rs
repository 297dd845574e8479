//! Attachments.

pub(crate) mod mms;

use std::time::Duration;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::{Attachment, Attachments, FileKind, UploadState};
use deskbell_domain::{ConversationId, FileId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::{Eq, count_star, sql};
use diesel::prelude::*;
use diesel::result::DatabaseErrorKind::{ForeignKeyViolation, UniqueViolation};
use diesel::result::Error::DatabaseError;

use super::{Conn, audit};
use crate::model::conversation::Message;
use crate::model::file::{FileMetadata, FileRow, FileUsage, MessageFile};
use crate::model::message::is_by_phone;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{files, messages};
use crate::sql::BigInt;

/// Much longer than any file write should take.
const WRITE_GRACE_PERIOD: Duration = Duration::from_secs(3_600);

/// Loads attachment state for messages from one conversation. Runs no query if they have no files.
pub(crate) async fn load_attachments(conn: &mut Conn, messages: &mut [Message]) -> QueryResult<()> {
    let seqs: Vec<i64> =
        messages.iter().filter(|message| !message.files.is_empty()).map(|message| message.seq).collect();
    if seqs.is_empty() {
        return Ok(());
    }

    let rows: Vec<FileRow> = files::table
        .filter(files::conversation_id.eq(messages[0].conversation_id))
        .filter(files::seq.eq_any(seqs))
        .select(FileRow::as_select())
        .load(conn)
        .await?;

    for row in rows {
        let message = messages.iter_mut().find(|message| Some(message.seq) == row.seq);
        if let Some(file) = message.and_then(|message| message.files.get_mut(row.position as usize)) {
            file.content = row.into();
        }
    }
    Ok(())
}

pub(crate) async fn announced_file(
    conn: &mut Conn,
    id: ConversationId,
    file: FileId,
    by: Option<Author>,
) -> QueryResult<Option<MessageFile>> {
    // Quotes in file names are escaped, so a name can't match this pattern.
    let mut query = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::files.like(format!(r#"%"id":"{file}"%"#)))
        .order(messages::seq)
        .select(Message::as_select())
        .into_boxed();
    if let Some(author) = by {
        query = query
            .filter(messages::author.eq(author))
            .filter(diesel::dsl::not(is_by_phone()).or(messages::author.eq(Author::Agent)));
    }

    let Some(mut message) = query.first(conn).await.optional()? else { return Ok(None) };
    load_attachments(conn, std::slice::from_mut(&mut message)).await?;

    let placed = (0..).zip(message.files.iter()).find(|(_, announced)| announced.id == file);
    Ok(placed.map(|(position, file)| MessageFile {
        conversation_id: id,
        seq: message.seq,
        position,
        file: file.clone(),
    }))
}

pub(crate) async fn file_by_key(conn: &mut Conn, key: FileId) -> QueryResult<Option<Attachment>> {
    let row = files::table.find(key).select(FileRow::as_select()).first(conn).await.optional()?;
    let Some(FileRow { conversation_id: Some(id), seq: Some(seq), position, .. }) = row else {
        return Ok(None);
    };
    let mut message: Option<Message> =
        messages::table.find((id, seq)).select(Message::as_select()).first(conn).await.optional()?;
    load_attachments(conn, message.as_mut_slice()).await?;
    let file = message.and_then(|message| message.files.get(position as usize).cloned());
    Ok(file.filter(|file| matches!(file.content, UploadState::Stored(_))))
}

pub(crate) async fn file_usage(
    conn: &mut Conn,
    conversation_id: Option<ConversationId>,
) -> QueryResult<FileUsage> {
    let bytes = sql::<BigInt>("CAST(coalesce(sum(bytes + small_bytes), 0) AS bigint)");
    let mut query =
        files::table.filter(files::media_type.is_not_null()).select((count_star(), bytes)).into_boxed();
    if let Some(id) = conversation_id {
        query = query.filter(files::conversation_id.eq(id));
    }
    let (files, bytes) = query.get_result(conn).await?;
    Ok(FileUsage { files, bytes })
}

pub(crate) async fn newest_file(conn: &mut Conn) -> QueryResult<Option<FileId>> {
    let stored =
        files::table.filter(files::conversation_id.is_not_null()).filter(files::media_type.is_not_null());
    stored.order(files::key.desc()).select(files::key).first(conn).await.optional()
}

type NewRow =
    (Eq<files::key, FileId>, Eq<files::position, i32>, Eq<files::kind, FileKind>, Eq<files::secret, Vec<u8>>);

fn new_row(key: FileId, position: i32, kind: FileKind) -> NewRow {
    let secret = rand::random::<[u8; 32]>().to_vec();
    (files::key.eq(key), files::position.eq(position), files::kind.eq(kind), files::secret.eq(secret))
}

pub(crate) async fn begin_file(
    conn: &mut Conn,
    key: FileId,
    place: &MessageFile,
    facts: &FileMetadata,
    now: Timestamp,
) -> QueryResult<()> {
    let row = (
        new_row(key, place.position, place.file.kind),
        facts,
        files::keep_until.eq(now.plus(WRITE_GRACE_PERIOD)),
    );
    diesel::insert_into(files::table).values(row).execute(conn).await.map(drop)
}

pub(crate) async fn attach_file(
    conn: &mut Conn,
    key: FileId,
    place: &MessageFile,
    now: Timestamp,
) -> QueryResult<bool> {
    let rejection = files::table
        .filter(files::conversation_id.eq(place.conversation_id))
        .filter(files::seq.eq(place.seq).and(files::position.eq(place.position)))
        .filter(files::refused_at.is_not_null().and(files::media_type.is_null()));
    // A rejection that came after this upload began is a cancellation, so it stays.
    if place.file.content == UploadState::Rejected {
        diesel::update(rejection)
            .set(files::conversation_id.eq(None::<ConversationId>))
            .execute(conn)
            .await?;
    }

    match attach_all(conn, vec![key], place.conversation_id, place.seq, now).await {
        Err(DatabaseError(UniqueViolation | ForeignKeyViolation, _)) => {
            release(conn, vec![key]).await.map(|()| false)
        }
        attached => Ok(attached? > 0),
    }
}

pub(crate) async fn reject_file(
    conn: &mut Conn,
    place: &MessageFile,
    key: FileId,
    now: Timestamp,
) -> QueryResult<()> {
    let at = (files::conversation_id.eq(place.conversation_id), files::seq.eq(place.seq));
    let row = (new_row(key, place.position, place.file.kind), at, files::refused_at.eq(now));
    diesel::insert_into(files::table).values(row).on_conflict_do_nothing().execute(conn).await.map(drop)
}

/// Skips expired files, which the sweeper may already be deleting.
async fn attach_all(
    conn: &mut Conn,
    keys: Vec<FileId>,
    id: ConversationId,
    seq: i64,
    now: Timestamp,
) -> QueryResult<usize> {
    diesel::update(files::table.filter(files::key.eq_any(keys)).filter(files::keep_until.gt(now)))
        .set((files::conversation_id.eq(id), files::seq.eq(seq), files::keep_until.eq(None::<Timestamp>)))
        .execute(conn)
        .await
}

/// Lets the sweeper delete these files immediately, unless they belong to a conversation.
pub(crate) async fn release(conn: &mut Conn, keys: Vec<FileId>) -> QueryResult<()> {
    if keys.is_empty() {
        return Ok(());
    }
    let rows = files::table.filter(files::key.eq_any(keys));
    diesel::update(rows).set(files::keep_until.eq(None::<Timestamp>)).execute(conn).await.map(drop)
}

pub(crate) async fn remove_file(
    conn: &mut Conn,
    place: &MessageFile,
    key: FileId,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let chat = files::conversation_id.eq(place.conversation_id);
        let seq = files::seq.eq(place.seq);
        diesel::update(files::table.filter(chat).filter(seq).filter(files::position.eq(place.position)))
            .set(files::conversation_id.eq(None::<ConversationId>))
            .execute(conn)
            .await?;

        let row = (new_row(key, place.position, place.file.kind), chat, seq, files::removed_at.eq(entry.at));
        diesel::insert_into(files::table).values(row).execute(conn).await?;

        clear_name(conn, place).await?;
        audit::write_audit(conn, entry).await.map(drop)
    })
    .await
}

async fn clear_name(conn: &mut Conn, place: &MessageFile) -> QueryResult<usize> {
    let row = messages::table.find((place.conversation_id, place.seq));
    let mut message: Message = row.select(Message::as_select()).first(conn).await?;
    message.files.iter_mut().filter(|file| file.id == place.file.id).for_each(|file| file.name = None);
    diesel::update(row).set(messages::files.eq(message.files.to_json())).execute(conn).await
}

pub(crate) async fn files_to_sweep(conn: &mut Conn, now: Timestamp, limit: i64) -> QueryResult<Vec<FileId>> {
    files::table
        .filter(files::conversation_id.is_null())
        .filter(files::keep_until.is_null().or(files::keep_until.le(now)))
        .select(files::key)
        .limit(limit)
        .load(conn)
        .await
}

pub(crate) async fn purge_file(conn: &mut Conn, key: FileId) -> QueryResult<usize> {
    diesel::delete(files::table.find(key)).execute(conn).await
}

/// A message's `body` and `files` columns.
#[derive(Queryable)]
pub(crate) struct MessageContent {
    body: String,
    files: Option<String>,
}

/// Returns the body, prefixed with a label for its attachments.
pub(crate) fn body_with_file_labels(content: MessageContent) -> String {
    Attachments::try_from(content.files).unwrap_or_default().with_label(&content.body)
}

/// Identifies a customer who gave no name. There's only room for the body or the attachment label.
pub(crate) fn body_or_file_label(content: MessageContent) -> String {
    if content.body.is_empty() { body_with_file_labels(content) } else { content.body }
}
