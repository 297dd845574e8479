//! Writes a batch of messages row by row, inside the writer's transaction.

use std::collections::HashSet;

use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::Conn;
use super::queries::events::insert_outbox;
use crate::ingest::{Append, AppendPlan, CommittedBatch, ConversationState, StartConversation};
use crate::model::bulk_rows::{ConversationInsert, ConversationUpdate, MessageInsert};
use crate::model::event::OutboxEvent;
use crate::schema::{conversations, messages};

pub(crate) const STARTS_ARE_ONE_STATEMENT: bool = false;

/// Inserts new conversations with their first messages and events. Returns those that were new.
pub(crate) async fn insert_starts(
    conn: &mut Conn,
    starts: &[&StartConversation],
    lease_until: Timestamp,
) -> QueryResult<(HashSet<ConversationId>, Vec<OutboxEvent>)> {
    let mut inserted = HashSet::new();
    let mut events = Vec::new();

    for start in starts {
        let insert = diesel::insert_into(conversations::table).values(ConversationInsert::new(start));
        if insert.on_conflict(conversations::start_client_message_id).do_nothing().execute(conn).await? == 0 {
            continue;
        }

        insert_message(conn, MessageInsert::first(&start.first_message(), start)).await?;
        insert_outbox(conn, &start.event, start.now, lease_until).await?;
        inserted.insert(start.conversation_id);
        events.push(start.event.clone());
    }

    Ok((inserted, events))
}

/// Never used for SQLite: the single writer already holds the write lock.
pub(crate) async fn append_optimistically(
    _: &mut Conn,
    _: &Append,
    _: Timestamp,
) -> QueryResult<Option<CommittedBatch>> {
    Ok(None)
}

/// Only reads: the transaction already holds the database's write lock.
pub(crate) async fn lock_conversations(
    conn: &mut Conn,
    ids: &[ConversationId],
    _wait_for_lock: bool,
) -> QueryResult<Vec<ConversationState>> {
    conversations::table
        .filter(conversations::id.eq_any(ids.to_vec()))
        .select(ConversationState::as_select())
        .load(conn)
        .await
}

pub(crate) async fn write_appends(
    conn: &mut Conn,
    plan: &AppendPlan,
    lease_until: Timestamp,
) -> QueryResult<()> {
    for message in &plan.messages {
        insert_message(conn, MessageInsert::new(message)).await?;
    }

    for state in &plan.conversations {
        diesel::update(conversations::table.find(state.id))
            .set(ConversationUpdate::new(state))
            .execute(conn)
            .await?;
    }

    for event in &plan.events {
        insert_outbox(conn, event, plan.created_at, lease_until).await?;
    }
    Ok(())
}

async fn insert_message(conn: &mut Conn, message: MessageInsert<'_>) -> QueryResult<usize> {
    diesel::insert_into(messages::table).values(message).execute(conn).await
}
