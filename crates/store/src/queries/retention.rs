use deskbell_domain::delivery::DeliveryState;
use deskbell_domain::{AuditId, ConversationId, DeadLetterId, DeliveryId, EventId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::{exists, not, sql};
use diesel::prelude::*;

use super::conversations::erase::erase_traces;
use super::conversations::erase_older_receipts::OlderReceipts;
use super::search_index::BATCH_BYTES_MAX;
use super::{Conn, run_slow};
use crate::run_query::RunQueryDsl;
use crate::schema::{
    audit, conversations, dead_letters, deliveries, follow_ups, links, opened_chats, outbox, receipt_chats,
    visitor_keys,
};
use crate::sql::BigInt;

/// Conversations deleted per transaction; each has many dependent rows.
const CONVERSATIONS_MAX: i64 = 200;
const INDEXED_LENGTH: &str = "(SELECT coalesce(sum(length(content)), 0) FROM search_documents WHERE conversation_id = conversations.id)";

/// Deletes up to `CONVERSATIONS_MAX` conversations with no message or reminder since `before`, and their dependent rows.
pub(crate) async fn purge_conversations(
    conn: &mut Conn,
    before: Timestamp,
    now: Timestamp,
) -> QueryResult<usize> {
    let purge = in_transaction!(conn, async |conn| {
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
        if candidates.is_empty() {
            return Ok(0);
        }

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
        let older_receipts = OlderReceipts::find(conn, &old).await?;

        // Check again: a message may have arrived since.
        let old: Vec<ConversationId> =
            diesel::delete(conversations::table.filter(conversations::id.eq_any(old)))
                .filter(conversations::last_message_at.lt(before))
                .returning(conversations::id)
                .get_results(conn)
                .await?;
        erase_traces(conn, &old, older_receipts, now).await?;
        Ok(old.len())
    });
    run_slow(purge).await
}

pub(crate) async fn purge_deliveries(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let is_settled = deliveries::state.ne_all(DeliveryState::UNSETTLED);
    purge_batch!(conn, deliveries::id as DeliveryId, deliveries::created_at.lt(before).and(is_settled))
}

/// Keeps a row while any copy of its receipt exists, because deleting a chat finds the receipt only by that row.
pub(crate) async fn purge_receipt_chats(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let event = receipt_chats::event_id;
    let has_copy = exists(deliveries::table.filter(deliveries::event_id.eq(event)).select(deliveries::id))
        .or(exists(outbox::table.filter(outbox::id.eq(event)).select(outbox::id)))
        .or(exists(
            dead_letters::table.filter(dead_letters::event_id.eq(event.nullable())).select(dead_letters::id),
        ));
    purge_batch!(
        conn,
        receipt_chats::event_id as EventId,
        receipt_chats::created_at.lt(before).and(not(has_copy))
    )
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
