//! Corrects a chat's first response time after a reply is removed.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::incoming_calls::CallOutcome;
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::conversations::lifecycle;
use crate::model::conversation::{Conversation, Message};
use crate::model::message::is_written_by_person;
use crate::run_query::RunQueryDsl;
use crate::schema::{chat_calls, messages};

/// If `removed` was the first reply, the next reply or call takes its place.
pub(super) async fn discount(
    conn: &mut Conn,
    chat: &Conversation,
    removed: &Message,
    now: Timestamp,
) -> QueryResult<()> {
    if !removed.counts_as_reply() || chat.first_reply_at != Some(removed.created_at) {
        return Ok(());
    }

    let next_at: Option<Timestamp> = messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::author.eq(Author::Agent)))
        .filter(is_written_by_person().and(messages::removed_at.is_null()))
        .order(messages::seq)
        .select(messages::created_at)
        .first(conn)
        .await
        .optional()?;
    lifecycle::lock_and_apply(conn, chat.id, Event::FirstReplyRemoved { next_at }, now).await?;

    count_call_before(conn, chat, next_at.unwrap_or(now)).await
}

async fn count_call_before(conn: &mut Conn, chat: &Conversation, before: Timestamp) -> QueryResult<()> {
    let calls = chat_calls::table.filter(chat_calls::conversation_id.eq(chat.id));
    let earliest: Option<Timestamp> = calls
        .filter(chat_calls::outcome.eq(CallOutcome::Spoke).or(chat_calls::is_first_response))
        .filter(chat_calls::called_at.le(before))
        .select(diesel::dsl::min(chat_calls::called_at))
        .first(conn)
        .await?;
    let Some(called_at) = earliest else { return Ok(()) };

    let first_call = calls.filter(chat_calls::called_at.eq(called_at));
    diesel::update(first_call).set(chat_calls::is_first_response.eq(true)).execute(conn).await.map(drop)
}
