use deskbell_domain::delivery::DeliveryState;
use deskbell_domain::{AuditId, ConversationId, DeadLetterId, DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;

use super::Conn;
use super::search_index::BATCH_BYTES_MAX;
use crate::run_query::RunQueryDsl;
use crate::schema::{
    audit, conversations, dead_letters, deliveries, follow_ups, link_chats, links, opened_chats,
    outbound_jobs, visitor_keys, visitor_presence,
};
use crate::sql::BigInt;

/// Conversations deleted per transaction; each has many dependent rows.
const CONVERSATIONS_MAX: i64 = 200;
const INDEXED_LENGTH: &str = "(SELECT coalesce(sum(length(content)), 0) FROM search_documents WHERE conversation_id = conversations.id)";

/// Deletes up to `CONVERSATIONS_MAX` conversations with no message or reminder since `before`, and their dependent rows.
pub(crate) async fn purge_conversations(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let with_reminder =
            follow_ups::table.filter(follow_ups::due_at.ge(before)).select(follow_ups::conversation_id);
        let candidates: Vec<(ConversationId, i64)> = conversations::table
            .filter(conversations::last_message_at.lt(before))
            .filter(conversations::id.ne_all(with_reminder))
            .order(conversations::last_message_at)
            .limit(CONVERSATIONS_MAX)
            .select((conversations::id, sql::<BigInt>(INDEXED_LENGTH)))
            .load(conn)
            .await?;
        // Removing words from the search index takes as long as adding them.
        let mut old = Vec::new();
        let mut length = 0;
        for (id, indexed) in candidates {
            old.push(id);
            length += usize::try_from(indexed).unwrap_or_default();
            if length > BATCH_BYTES_MAX {
                break;
            }
        }
        // Check again: a message may have arrived since.
        let old: Vec<ConversationId> =
            diesel::delete(conversations::table.filter(conversations::id.eq_any(old)))
                .filter(conversations::last_message_at.lt(before))
                .returning(conversations::id)
                .get_results(conn)
                .await?;
        let purged = old.len();
        purge_dependent_rows(conn, old).await?;
        Ok(purged)
    })
    .await
}

/// Messages and notes are not listed here: they are deleted by cascade.
pub(crate) async fn purge_dependent_rows(conn: &mut Conn, ids: Vec<ConversationId>) -> QueryResult<()> {
    let notices = deliveries::table.filter(deliveries::conversation_id.eq_any(ids.clone()));
    diesel::delete(notices).execute(conn).await?;
    let jobs = outbound_jobs::table.filter(outbound_jobs::conversation_id.eq_any(ids.clone()));
    diesel::delete(jobs).execute(conn).await?;
    let opened = links::table.filter(links::conversation_id.eq_any(ids.clone()));
    diesel::delete(opened).execute(conn).await?;
    let shared = link_chats::table.filter(link_chats::conversation_id.eq_any(ids.clone()));
    diesel::delete(shared).execute(conn).await?;
    let open = opened_chats::table.filter(opened_chats::conversation_id.eq_any(ids.clone()));
    diesel::delete(open).execute(conn).await?;
    let keys = visitor_keys::table.filter(visitor_keys::conversation_id.eq_any(ids.clone()));
    diesel::delete(keys).execute(conn).await?;
    let present = visitor_presence::table.filter(visitor_presence::conversation_id.eq_any(ids));
    diesel::delete(present).execute(conn).await?;
    Ok(())
}

pub(crate) async fn purge_deliveries(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let is_settled = deliveries::state.ne_all(DeliveryState::UNSETTLED);
    purge_batch!(conn, deliveries::id as DeliveryId, deliveries::created_at.lt(before).and(is_settled))
}

pub(crate) async fn purge_audit_log(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    purge_batch!(conn, audit::id as AuditId, audit::at.lt(before))
}

/// Deletes a batch of expired links, and expired opened chats.
pub(crate) async fn purge_links(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let opened = opened_chats::table.filter(opened_chats::expires_at.lt(before));
    diesel::delete(opened).execute(conn).await?;
    let customer_links = visitor_keys::table.filter(visitor_keys::link_expires_at.lt(before));
    diesel::delete(customer_links).execute(conn).await?;
    purge_batch!(conn, links::token_hash as Vec<u8>, links::expires_at.lt(before))
}

pub(crate) async fn purge_replayed_dead_letters(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    purge_batch!(conn, dead_letters::id as DeadLetterId, dead_letters::replayed_at.lt(before))
}

pub(crate) async fn purge_dead_letters(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    purge_batch!(conn, dead_letters::id as DeadLetterId, dead_letters::received_at.lt(before))
}
