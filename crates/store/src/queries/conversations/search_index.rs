//! Keeps the search index current. Triggers queue each change in its own transaction, so a crash loses none.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::search::SearchDocument;
use diesel::dsl::sql;
use diesel::{QueryResult, sql_query};
use diesel_async::RunQueryDsl;

use super::{Conn, WORDS_TYPE_SQL, lock_name, uuid_sql};
use crate::sql::{BigInt, Id, Text};

/// Must match the triggers.
const MESSAGES_PER_PART: i64 = 200;
/// Small, because SQLite can't store messages in the meantime.
const PARTS_PER_BATCH: usize = 50;
pub(super) const NOTES_MAX: i64 = 500;

/// Newest chats first, so that a backlog doesn't delay them.
pub(crate) async fn unindexed_parts(conn: &mut Conn) -> QueryResult<Vec<(ConversationId, i64)>> {
    let queued = format!(
        "SELECT DISTINCT conversation_id, part FROM search_queue ORDER BY 1 DESC, 2 DESC LIMIT {PARTS_PER_BATCH}"
    );
    sql::<(Id, BigInt)>(&queued).load(conn).await
}

pub(crate) async fn index_parts(conn: &mut Conn, parts: &[(ConversationId, i64)]) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        // Otherwise another process could overwrite a document with an older version.
        lock_name(conn, "search index").await?;
        // In ID order, the lock order for conversations.
        for (id, part) in parts.iter().rev() {
            index_part(conn, &uuid_sql(id.as_uuid()), *part).await?;
        }
        Ok(())
    })
    .await
}

/// Dequeues before reading, so a concurrent change is either read or still queued.
async fn index_part(conn: &mut Conn, id: &str, part: i64) -> QueryResult<()> {
    sql_query(format!("DELETE FROM search_queue WHERE conversation_id = {id} AND part = {part}"))
        .execute(conn)
        .await?;
    let first = part * MESSAGES_PER_PART;
    let texts = format!(
        "SELECT concat_ws('\n', name, email, phone) FROM conversations WHERE id = {id} AND {part} = 0 \
         UNION ALL SELECT * FROM (SELECT body FROM notes WHERE conversation_id = {id} AND {part} = 0 ORDER BY id DESC LIMIT {NOTES_MAX}) AS notes \
         UNION ALL SELECT body FROM messages \
            WHERE conversation_id = {id} AND seq >= {first} AND seq < {first} + {MESSAGES_PER_PART} AND auto IS NULL"
    );
    let document = SearchDocument::new(&sql::<Text>(&texts).load::<String>(conn).await?.join("\n"));
    let upsert = sql_query(format!(
        "INSERT INTO search_documents (conversation_id, part, words, content) \
         SELECT id, {part}, CAST($1 AS {WORDS_TYPE_SQL}), $2 FROM conversations WHERE id = {id} \
         ON CONFLICT (conversation_id, part) DO UPDATE SET words = excluded.words, content = excluded.content"
    ));
    upsert.bind::<Text, _>(document.words).bind::<Text, _>(document.content).execute(conn).await.map(drop)
}
