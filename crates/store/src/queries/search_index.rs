//! Keeps the search index current. Triggers queue each change in its own transaction, so a crash loses none.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::search::SearchDocument;
use diesel::dsl::sql;
use diesel::{QueryResult, QueryableByName, sql_query};

use super::{Conn, WORDS_TYPE_SQL, lock_name};
use crate::model::conversation::ChatPart;
use crate::run_query::RunQueryDsl;
use crate::sql::{BigInt, Id, Text};
use crate::statement_cache::Prepared;

/// Must match the triggers.
const MESSAGES_PER_PART: i64 = 200;
/// A batch is small, because SQLite can't store messages while it's written.
const BATCH_PARTS_MAX: usize = 50;
pub(crate) const BATCH_BYTES_MAX: usize = 30_000;
pub(super) const NOTES_MAX: i64 = 500;

/// An SQL expression for the text of part `$2` of chat `$1`.
fn text_sql() -> String {
    format!(
        "concat_ws('\n', \
            (SELECT concat_ws('\n', name, email, phone) FROM conversations WHERE id = $1 AND $2 = 0), \
            (SELECT job_details FROM conversation_extras WHERE conversation_id = $1 AND $2 = 0), \
            (SELECT string_agg(body, '\n' ORDER BY id) FROM (SELECT id, body FROM notes \
                WHERE conversation_id = $1 AND $2 = 0 ORDER BY id DESC LIMIT {NOTES_MAX}) AS latest), \
            (SELECT string_agg(body, '\n' ORDER BY seq) FROM messages WHERE conversation_id = $1 \
                AND seq >= $2 * {MESSAGES_PER_PART} AND seq < ($2 + 1) * {MESSAGES_PER_PART} AND auto IS NULL))"
    )
}

#[derive(QueryableByName)]
struct PartText {
    #[diesel(sql_type = Text)]
    text: String,
}

/// For a message whose text changed. Triggers queue only new ones.
pub(crate) async fn queue_message(conn: &mut Conn, chat: ConversationId, seq: i64) -> QueryResult<()> {
    let insert = sql_query("INSERT INTO search_queue VALUES ($1, $2)");
    insert.bind::<Id, _>(chat).bind::<BigInt, _>(seq / MESSAGES_PER_PART).execute(conn).await.map(drop)
}

/// For a note or job details whose text changed. They're indexed with a chat's first message.
pub(crate) async fn queue_notes(conn: &mut Conn, chat: ConversationId) -> QueryResult<()> {
    queue_message(conn, chat, 1).await
}

/// Newest chats first, so that a backlog doesn't delay them.
pub(crate) async fn unindexed_parts(conn: &mut Conn) -> QueryResult<Vec<ChatPart>> {
    let queued = format!(
        "SELECT DISTINCT conversation_id, part FROM search_queue ORDER BY 1 DESC, 2 DESC LIMIT {BATCH_PARTS_MAX}"
    );
    let mut parts = Vec::new();
    let mut bytes = 0;
    for (conversation_id, number) in sql::<(Id, BigInt)>(&queued).load(conn).await? {
        let select = sql_query(format!("SELECT {} AS text", text_sql()));
        let select = select.bind::<Id, _>(conversation_id).bind::<BigInt, _>(number);
        let PartText { text } = Prepared(select).get_result(conn).await?;
        bytes += text.len();
        parts.push(ChatPart { conversation_id, number, text });
        if bytes > BATCH_BYTES_MAX {
            break;
        }
    }
    Ok(parts)
}

pub(crate) async fn index_parts(conn: &mut Conn, parts: &[(ChatPart, SearchDocument)]) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        // Otherwise another process could overwrite a document with an older version.
        lock_name(conn, "search index").await?;
        // In ID order, the lock order for conversations.
        for (part, document) in parts.iter().rev() {
            index_part(conn, part, document).await?;
        }
        Ok(())
    })
    .await
}

async fn index_part(conn: &mut Conn, part: &ChatPart, document: &SearchDocument) -> QueryResult<()> {
    // One statement sees one snapshot, so it removes exactly the changes that the text includes.
    let dequeue =
        format!("DELETE FROM search_queue WHERE conversation_id = $1 AND part = $2 AND {} = $3", text_sql());
    let dequeue = sql_query(dequeue)
        .bind::<Id, _>(part.conversation_id)
        .bind::<BigInt, _>(part.number)
        .bind::<Text, _>(&part.text);
    if Prepared(dequeue).execute(conn).await? == 0 {
        return Ok(());
    }

    let upsert = format!(
        "INSERT INTO search_documents (conversation_id, part, words, content) \
         SELECT id, $1, CAST($2 AS {WORDS_TYPE_SQL}), $3 FROM conversations WHERE id = $4 \
         ON CONFLICT (conversation_id, part) DO UPDATE SET words = excluded.words, content = excluded.content"
    );
    let upsert = sql_query(upsert)
        .bind::<BigInt, _>(part.number)
        .bind::<Text, _>(&document.words)
        .bind::<Text, _>(&document.content)
        .bind::<Id, _>(part.conversation_id);
    Prepared(upsert).execute(conn).await.map(drop)
}
