//! Writes a batch of messages with one statement for new conversations and one for further messages.

use std::collections::HashSet;

use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::expression::ValidGrouping;
use diesel::pg::Pg;
use diesel::prelude::*;
use diesel::query_builder::{AstPass, QueryFragment, QueryId};
use diesel::sql_types::Array;
use diesel_async::RunQueryDsl;

use super::{Conn, Statement};
use crate::ingest::{Append, AppendPlan, CommittedBatch, ConversationState, StartConversation, plan_appends};
use crate::model::bulk_rows::{ConversationInsert, ConversationUpdate, MessageInsert, OutboxInsert};
use crate::model::conversation::Message;
use crate::model::event::OutboxEvent;
use crate::schema::{conversations, messages};
use crate::sql::{Id, Nullable, Text};

/// Conversation, message and event are written by one statement, so no explicit transaction is needed.
pub(crate) const STARTS_ARE_ONE_STATEMENT: bool = true;

/// Inserts new conversations with their first messages and events. Returns those that were new.
pub(crate) async fn insert_starts(
    conn: &mut Conn,
    starts: &[&StartConversation],
    lease_until: Timestamp,
) -> QueryResult<(HashSet<ConversationId>, Vec<OutboxEvent>)> {
    let events: Vec<OutboxEvent> = starts.iter().map(|start| start.event.clone()).collect();
    let first_messages: Vec<_> = starts.iter().map(|start| start.first_message()).collect();
    let conversations: Vec<_> = starts.iter().map(|start| ConversationInsert::new(start)).collect();
    let messages: Vec<_> = first_messages
        .iter()
        .zip(starts)
        .map(|(message, start)| MessageInsert::first(message, start))
        .collect();
    let outbox =
        events.iter().zip(starts).map(|(event, start)| OutboxInsert::new(event, start.now, lease_until));
    let outbox: Vec<_> = outbox.collect();
    let (ids, event_ids): (Vec<_>, Vec<_>) =
        starts.iter().map(|start| (start.conversation_id, start.event.id)).unzip();

    let statement = Statement::default()
        .sql("WITH fresh AS (")
        .insert(&conversations)
        .sql(" ON CONFLICT (start_client_message_id) DO NOTHING RETURNING id), message AS (")
        .insert(&messages)
        .sql(" WHERE conversation_id IN (SELECT id FROM fresh)), event AS (")
        .insert(&outbox)
        .sql(" WHERE id IN (SELECT event_id FROM unnest(")
        .bind(Box::new(ids.into_sql::<Array<Id>>()))
        .sql(", ")
        .bind(Box::new(event_ids.into_sql::<Array<Id>>()))
        .sql(") AS pair (id, event_id) JOIN fresh USING (id))) SELECT id FROM fresh");
    let inserted: HashSet<ConversationId> = statement.load(conn).await?.into_iter().collect();

    let events = starts
        .iter()
        .zip(events)
        .filter(|(start, _)| inserted.contains(&start.conversation_id))
        .map(|(_, event)| event)
        .collect();
    Ok((inserted, events))
}

/// Locks conversations in ID order to avoid deadlocks. Skips locked rows unless `wait_for_lock` is set.
pub(crate) async fn lock_conversations(
    conn: &mut &Conn,
    ids: &[ConversationId],
    wait_for_lock: bool,
) -> QueryResult<Vec<ConversationState>> {
    let query = conversations::table
        .filter(conversations::id.eq_any(ids))
        .order(conversations::id)
        .select(ConversationState::as_select())
        .for_update();
    if wait_for_lock { query.load(conn).await } else { query.skip_locked().load(conn).await }
}

pub(crate) async fn write_appends(
    conn: &mut Conn,
    plan: &AppendPlan,
    lease_until: Timestamp,
) -> QueryResult<()> {
    write_if_unchanged(conn, plan, None, lease_until).await.map(drop)
}

/// Either the conversations are locked, or there is a single one with a `version`. If that is stale, nothing is
/// written. Returns the number of messages written.
async fn write_if_unchanged(
    conn: &mut Conn,
    plan: &AppendPlan,
    version: Option<&str>,
    lease_until: Timestamp,
) -> QueryResult<usize> {
    let conversations: Vec<_> = plan.conversations.iter().map(ConversationUpdate::new).collect();
    let messages: Vec<_> = plan.messages.iter().map(MessageInsert::new).collect();
    let outbox: Vec<_> =
        plan.events.iter().map(|event| OutboxInsert::new(event, plan.created_at, lease_until)).collect();

    Statement::default()
        .sql("WITH moved AS (")
        .update(&conversations)
        .sql(" AND stored.xmin::text = coalesce(")
        .bind(Box::new(version.into_sql::<Nullable<Text>>()))
        .sql(", stored.xmin::text) RETURNING stored.id), event AS (")
        .insert(&outbox)
        .sql(" WHERE EXISTS (SELECT FROM moved)) ")
        .insert(&messages)
        .sql(" WHERE conversation_id IN (SELECT id FROM moved)")
        .execute(conn)
        .await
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
) -> QueryResult<Option<CommittedBatch>> {
    let repeated = messages::conversation_id
        .eq(conversations::id)
        .and(messages::client_message_id.eq(append.command.client_message_id));
    let found: Option<(ConversationState, String, Option<Message>)> = conversations::table
        .left_join(messages::table.on(repeated))
        .filter(conversations::id.eq(append.command.conversation_id))
        .select((ConversationState::as_select(), RowVersion, Option::<Message>::as_select()))
        .first(conn)
        .await
        .optional()?;
    let (states, version, existing) = match found {
        Some((state, version, existing)) => (vec![state], version, existing),
        None => Default::default(),
    };

    let plan = plan_appends(vec![append.clone()], states, existing.into_iter().collect());
    // This needs a second write, and so a transaction.
    if !plan.no_longer_urgent.is_empty() {
        return Ok(None);
    }

    if !plan.messages.is_empty() {
        let written = write_if_unchanged(conn, &plan, Some(&version), lease_until).await?;
        if written == 0 {
            return Ok(None);
        }
    }
    Ok(Some(CommittedBatch { outcomes: plan.outcomes, events: plan.events }))
}

/// A conversation row's `xmin`. An SQL literal would keep the query out of the statement cache.
#[derive(Clone, Copy, Debug, QueryId, ValidGrouping)]
struct RowVersion;

impl Expression for RowVersion {
    type SqlType = Text;
}

impl<Source> SelectableExpression<Source> for RowVersion {}
impl<Source> AppearsOnTable<Source> for RowVersion {}

impl QueryFragment<Pg> for RowVersion {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        out.push_sql("conversations.xmin::text");
        Ok(())
    }
}
