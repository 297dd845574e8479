//! Corrects a chat's first response time after a reply is removed.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::incoming_calls::CallOutcome;
use diesel::QueryResult;
use diesel::dsl::{exists, not};
use diesel::prelude::*;

use super::Conn;
use super::conversations::lifecycle;
use crate::model::conversation::{Conversation, Message};
use crate::model::message::is_written_by_person;
use crate::run_query::RunQueryDsl;
use crate::schema::{chat_calls, messages};

/// If `removed` was part of the first response, the next reply or call takes its place.
pub(super) async fn discount(
    conn: &mut Conn,
    chat: &Conversation,
    removed: &Message,
    now: Timestamp,
) -> QueryResult<()> {
    if !removed.counts_as_reply() || !is_in_first_response(conn, chat, removed).await? {
        return Ok(());
    }

    let next_at = earliest_reply_at(conn, chat).await?;
    if next_at == chat.first_reply_at {
        return Ok(());
    }
    lifecycle::lock_and_apply(conn, chat.id, Event::FirstReplyRemoved { next_at }, now).await?;

    count_call_before(conn, chat, next_at.unwrap_or(now)).await
}

/// Whether the customer is waiting, and every reply that they got has been removed.
pub(super) async fn is_unanswered(conn: &mut Conn, chat: &Conversation) -> QueryResult<bool> {
    Ok(chat.waiting_since.is_some() && earliest_reply_at(conn, chat).await?.is_none())
}

/// A response can be several replies in a row.
async fn is_in_first_response(conn: &mut Conn, chat: &Conversation, reply: &Message) -> QueryResult<bool> {
    let Some(first_at) = chat.first_reply_at.filter(|at| *at <= reply.created_at) else { return Ok(false) };

    let answers_between = messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::author.eq(Author::Visitor)))
        .filter(messages::created_at.gt(first_at).and(messages::seq.lt(reply.seq)));
    diesel::select(not(exists(answers_between))).get_result(conn).await
}

/// Leaves out removed replies.
async fn earliest_reply_at(conn: &mut Conn, chat: &Conversation) -> QueryResult<Option<Timestamp>> {
    messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::author.eq(Author::Agent)))
        .filter(is_written_by_person().and(messages::removed_at.is_null()))
        .order(messages::seq)
        .select(messages::created_at)
        .first(conn)
        .await
        .optional()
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
