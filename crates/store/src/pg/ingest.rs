//! Writes a batch of messages with one statement per kind of command.
//!
//! Rows are sent as one array per column and expanded by `unnest`. The SQL text is thus independent of the row
//! count, and PostgreSQL parses and plans it once per connection.

mod statement;

use std::collections::HashSet;

use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use self::statement::{InsertAppends, InsertStarts, Version};
use super::Conn;
use crate::ingest::{Append, AppendPlan, Committed, ConversationState, StartConversation, decide_appends};
use crate::model::conversation::Message;
use crate::model::event::OutboxEvent;
use crate::schema::{conversations, messages};
use crate::types::SqlUuid;

/// Conversation, message and event are written by one statement, so no explicit transaction is needed.
pub(crate) const STARTS_ARE_ONE_STATEMENT: bool = true;

/// Inserts new conversations with their first messages and events. Returns those that were new.
pub(crate) async fn insert_starts(
    conn: &mut Conn,
    starts: &[&StartConversation],
    lease_until: Timestamp,
) -> QueryResult<(HashSet<ConversationId>, Vec<OutboxEvent>)> {
    let events: Vec<OutboxEvent> = starts.iter().map(|start| start.event.clone().into_event(1)).collect();
    let statement = InsertStarts::new(starts, &events, lease_until);
    let fresh: Vec<SqlUuid> = statement.get_results(conn).await?;
    let fresh: HashSet<ConversationId> = fresh.into_iter().map(Into::into).collect();
    let events = starts
        .iter()
        .zip(events)
        .filter(|(start, _)| fresh.contains(&start.conversation_id))
        .map(|(_, event)| event)
        .collect();
    Ok((fresh, events))
}

/// Locks conversations in id order, so that two batches cannot deadlock. Unless `waits`, skips locked rows.
pub(crate) async fn lock_conversations(
    conn: &mut &Conn,
    ids: &[SqlUuid],
    waits: bool,
) -> QueryResult<Vec<ConversationState>> {
    let wanted = conversations::table
        .filter(conversations::id.eq_any(ids))
        .order(conversations::id)
        .select(ConversationState::as_select())
        .for_update();
    if waits { wanted.load(conn).await } else { wanted.skip_locked().load(conn).await }
}

pub(crate) async fn write_appends(
    conn: &mut Conn,
    plan: &AppendPlan,
    lease_until: Timestamp,
) -> QueryResult<()> {
    InsertAppends::new(plan, None, lease_until).execute(conn).await.map(drop)
}

/// Appends a message with optimistic locking: two round trips instead of four. Returns `None` and writes
/// nothing if the conversation changed concurrently.
///
/// The write requires the row's `xmin` to be unchanged. Every append updates the conversation's row, so a
/// concurrent message is never missed.
pub(crate) async fn append_optimistically(
    conn: &mut Conn,
    append: &Append,
    lease_until: Timestamp,
) -> QueryResult<Option<Committed>> {
    let repeated = messages::conversation_id
        .eq(conversations::id)
        .and(messages::client_message_id.eq(SqlUuid::from(append.command.client_message_id)));
    let found: Option<(ConversationState, String, Option<Message>)> = conversations::table
        .left_join(messages::table.on(repeated))
        .filter(conversations::id.eq(SqlUuid::from(append.command.conversation_id)))
        .select((ConversationState::as_select(), Version, Option::<Message>::as_select()))
        .first(conn)
        .await
        .optional()?;
    let (known, version, existing) = match found {
        Some((state, version, existing)) => (vec![state], version, existing),
        None => Default::default(),
    };
    let plan = decide_appends(vec![append.clone()], known, existing.into_iter().collect());
    if !plan.messages.is_empty()
        && InsertAppends::new(&plan, Some(&version), lease_until).execute(conn).await? == 0
    {
        return Ok(None);
    }
    Ok(Some(Committed { outcomes: plan.outcomes, events: plan.events }))
}
