//! Writes a batch of messages row by row, inside the writer's transaction.

use std::collections::HashSet;

use deskbell_domain::conversations::TextPrivacy;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::Conn;
use crate::ingest::{Append, AppendPlan, Committed, ConversationState, StartConversation};
use crate::model::conversation::Message;
use crate::model::event::OutboxEvent;
use crate::schema::{conversations, messages, outbox};
use crate::types::{SqlTimestamp, SqlUuid};

pub(crate) const STARTS_ARE_ONE_STATEMENT: bool = false;

/// Inserts new conversations with their first messages and events. Returns those that were new.
pub(crate) async fn insert_starts(
    conn: &mut Conn,
    starts: &[&StartConversation],
    lease_until: Timestamp,
) -> QueryResult<(HashSet<ConversationId>, Vec<OutboxEvent>)> {
    let (mut fresh, mut events) = (HashSet::new(), Vec::new());
    for start in starts {
        if insert_conversation(conn, start).await? == 0 {
            continue;
        }
        insert_message(conn, &start.first_message()).await?;
        let event = start.event.clone().into_event(1);
        insert_event(conn, &event, start.now, lease_until).await?;
        fresh.insert(start.conversation_id);
        events.push(event);
    }
    Ok((fresh, events))
}

async fn insert_conversation(conn: &mut Conn, start: &StartConversation) -> QueryResult<usize> {
    use conversations::dsl;
    let visitor = &start.visitor;
    diesel::insert_into(dsl::conversations)
        .values((
            dsl::id.eq(SqlUuid::from(start.conversation_id)),
            dsl::start_client_message_id.eq(SqlUuid::from(start.client_message_id)),
            dsl::token_hash.eq(start.token_hash.as_bytes().as_slice()),
            dsl::status.eq("waiting"),
            dsl::name.eq(visitor.name.as_deref()),
            dsl::email.eq(visitor.email.as_deref()),
            dsl::phone.eq(visitor.phone.as_deref()),
            dsl::page_url.eq(visitor.page_url.as_deref()),
            dsl::locale.eq(visitor.locale.as_deref()),
            dsl::created_at.eq(SqlTimestamp(start.now)),
            dsl::last_seq.eq(1_i64),
            dsl::last_message_at.eq(SqlTimestamp(start.now)),
            dsl::waiting_since.eq(Some(SqlTimestamp(start.now))),
            dsl::urgent_since.eq(start.urgent.then_some(SqlTimestamp(start.now))),
            dsl::unassigned_due_at.eq(start.unassigned_due_at.map(SqlTimestamp)),
            dsl::unassigned_repeat.eq(0),
        ))
        .on_conflict(dsl::start_client_message_id)
        .do_nothing()
        .execute(conn)
        .await
}

async fn insert_message(conn: &mut Conn, message: &Message) -> QueryResult<usize> {
    use messages::dsl;
    diesel::insert_into(dsl::messages)
        .values((
            dsl::conversation_id.eq(SqlUuid::from(message.conversation_id)),
            dsl::seq.eq(message.seq),
            dsl::id.eq(SqlUuid::from(message.id)),
            dsl::author.eq(message.author.as_str()),
            dsl::client_message_id.eq(SqlUuid::from(message.client_message_id)),
            dsl::body.eq(&message.body),
            dsl::via.eq(message.by_text.map(TextPrivacy::as_str)),
            dsl::created_at.eq(SqlTimestamp(message.created_at)),
        ))
        .execute(conn)
        .await
}

async fn insert_event(
    conn: &mut Conn,
    event: &OutboxEvent,
    created_at: Timestamp,
    lease_until: Timestamp,
) -> QueryResult<usize> {
    use outbox::dsl;
    diesel::insert_into(dsl::outbox)
        .values((
            dsl::id.eq(SqlUuid::from(event.id)),
            dsl::name.eq(&event.name),
            dsl::payload.eq(&event.payload),
            dsl::created_at.eq(SqlTimestamp(created_at)),
            dsl::lease_until.eq(SqlTimestamp(lease_until)),
        ))
        .execute(conn)
        .await
}

/// Never used for SQLite: the single writer already holds the write lock.
pub(crate) async fn append_optimistically(
    _: &mut Conn,
    _: &Append,
    _: Timestamp,
) -> QueryResult<Option<Committed>> {
    Ok(None)
}

/// Only reads: the transaction already holds the database's write lock.
pub(crate) async fn lock_conversations(
    conn: &mut Conn,
    ids: &[SqlUuid],
    _waits: bool,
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
        insert_message(conn, message).await?;
    }
    for state in &plan.conversations {
        update_conversation(conn, state).await?;
    }
    for event in &plan.events {
        insert_event(conn, event, plan.created_at, lease_until).await?;
    }
    Ok(())
}

async fn update_conversation(conn: &mut Conn, state: &ConversationState) -> QueryResult<usize> {
    use conversations::dsl;
    diesel::update(dsl::conversations.filter(dsl::id.eq(SqlUuid::from(state.id))))
        .set((
            dsl::status.eq(state.status.as_str()),
            dsl::last_seq.eq(state.last_seq),
            dsl::last_message_at.eq(SqlTimestamp(state.last_message_at)),
            dsl::waiting_since.eq(state.waiting_since.map(SqlTimestamp)),
            dsl::urgent_since.eq(state.urgent_since.map(SqlTimestamp)),
            dsl::unassigned_due_at.eq(state.unassigned_due_at.map(SqlTimestamp)),
            dsl::added_due_at.eq(state.added_due_at.map(SqlTimestamp)),
            dsl::closed_at.eq(None::<SqlTimestamp>),
        ))
        .execute(conn)
        .await
}
