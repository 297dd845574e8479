//! Stores teammates' replies.

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::conversations::no_reply_needed::needs_no_reply;
use deskbell_domain::conversations::{Author, ConversationStatus, ReplySource, TextPrivacy};
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::case_when;
use diesel::prelude::*;

use super::Conn;
use super::conversations::conversation::COURTESY_MESSAGES_MAX;
use super::conversations::{blocking, handling, lifecycle};
use super::offline_replies::{reachability, reply_visibility};
use crate::decision_log;
use crate::model::conversation::{Assignee, Conversation, Message, NewReply, ReplyOutcome};
use crate::model::message::is_written_by_person;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, messages, users};
use crate::sql::Instant;

/// Advances `last_seq` for a new message, and takes the same row lock as ingest.
async fn advance_seq(
    conn: &mut Conn,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<Option<Conversation>> {
    // Server clocks may differ. The inbox is sorted by this time, so it must never go back.
    let latest = case_when(conversations::last_message_at.lt(now), now.into_sql::<Instant>())
        .otherwise(conversations::last_message_at);
    diesel::update(conversations::table.filter(conversations::id.eq(id)))
        .set((
            conversations::last_seq.eq(conversations::last_seq + 1),
            conversations::last_message_at.eq(latest),
        ))
        .returning(Conversation::as_returning())
        .get_result(conn)
        .await
        .optional()
}

pub(crate) async fn create_reply(conn: &mut Conn, reply: &NewReply) -> QueryResult<ReplyOutcome> {
    let result = in_transaction!(conn, async |conn| {
        let Some(chat) = advance_seq(conn, reply.conversation_id, reply.now).await? else {
            return Err(ReplyAbort::Outcome(ReplyOutcome::NotFound));
        };

        let existing: Option<Message> = messages::table
            .filter(messages::conversation_id.eq(reply.conversation_id))
            .filter(messages::client_message_id.eq(reply.client_message_id))
            .select(Message::as_select())
            .first(conn)
            .await
            .optional()?;
        if let Some(message) = existing {
            let is_same = message.author == Author::Agent
                && message.author_id == reply.author_id
                && message.has_content(&reply.body, &reply.files);
            let outcome = if is_same { ReplyOutcome::Duplicate(message) } else { ReplyOutcome::Conflict };
            return Err(ReplyAbort::Outcome(outcome));
        }

        if let Some(seen) = reply.last_seen_seq
            && is_stale_reply(conn, reply, seen).await?
        {
            return Err(ReplyAbort::Outcome(ReplyOutcome::Stale));
        }

        if reply.source == ReplySource::AutomaticToken {
            return Ok(ReplyOutcome::Created(write_keeping_wait(conn, reply, chat.last_seq).await?));
        }
        Ok(ReplyOutcome::Created(write_reply(conn, reply, &chat).await?))
    })
    .await;

    match result {
        Ok(replied) | Err(ReplyAbort::Outcome(replied)) => Ok(replied),
        Err(ReplyAbort::Failed(error)) => Err(error),
    }
}

async fn is_stale_reply(conn: &mut Conn, reply: &NewReply, seen: i64) -> QueryResult<bool> {
    let closed = conversations::table
        .find(reply.conversation_id)
        .filter(conversations::status.eq(ConversationStatus::Closed));
    let by_others = messages::table
        .filter(messages::conversation_id.eq(reply.conversation_id).and(messages::seq.gt(seen)))
        .filter(is_written_by_person())
        .filter(messages::author_id.is_null().or(messages::author_id.ne(reply.author_id)));
    let later: Vec<Message> =
        by_others.limit(i64::from(COURTESY_MESSAGES_MAX) + 1).select(Message::as_select()).load(conn).await?;
    let is_courtesy = |message: &Message| {
        message.author == Author::Visitor && message.files.is_empty() && needs_no_reply(&message.body)
    };
    let has_new_messages = later.len() > usize::from(COURTESY_MESSAGES_MAX) || !later.iter().all(is_courtesy);
    Ok(has_new_messages || closed.count().get_result::<i64>(conn).await? > 0)
}

/// Stores a reply in the caller's transaction, with no duplicate check. Returns `None` if the chat doesn't
/// exist.
pub(crate) async fn append_reply(conn: &mut Conn, reply: &NewReply) -> QueryResult<Option<Message>> {
    match advance_seq(conn, reply.conversation_id, reply.now).await? {
        Some(chat) => write_reply(conn, reply, &chat).await.map(Some),
        None => Ok(None),
    }
}

/// Like [`append_reply`], for a sender who hasn't read the chat. Its notifications and reminders continue.
pub(crate) async fn append_keeping_wait(conn: &mut Conn, reply: &NewReply) -> QueryResult<Option<Message>> {
    match advance_seq(conn, reply.conversation_id, reply.now).await? {
        Some(chat) => write_keeping_wait(conn, reply, chat.last_seq).await.map(Some),
        None => Ok(None),
    }
}

async fn write_keeping_wait(conn: &mut Conn, reply: &NewReply, seq: i64) -> QueryResult<Message> {
    let id = reply.conversation_id;
    reachability::ensure(conn, id, seq - 1).await?;
    let if_read = conversations::table.find(id).filter(conversations::seen_by_agent.eq(seq - 1));
    diesel::update(if_read).set(conversations::seen_by_agent.eq(seq)).execute(conn).await?;
    reachability::schedule_check(conn, id, Some(reply.now), reply.now).await?;
    insert_reply(conn, reply, seq, None).await
}

async fn write_reply(conn: &mut Conn, reply: &NewReply, chat: &Conversation) -> QueryResult<Message> {
    reachability::ensure(conn, chat.id, chat.last_seq - 1).await?;
    let message = insert_reply(conn, reply, chat.last_seq, chat.needs_reply_since()).await?;
    let by = match person_behind(reply) {
        Some(author) => Some(handling::claimant(conn, chat, author, reply.now).await?),
        None => None,
    };
    lifecycle::apply(conn, chat, Event::Reply { by }, reply.now).await?;
    if let Some(by) = by {
        handling::record_replier(conn, chat.id, by.person.acting_as).await?;
    }
    if chat.is_blocked {
        blocking::unblock_sender(conn, chat.id, reply.now).await?;
    }
    reachability::schedule_check(conn, reply.conversation_id, Some(reply.now), reply.now).await?;
    Ok(message)
}

/// `None` for an API token's reply, which its creator didn't write.
fn person_behind(reply: &NewReply) -> Option<Assignee> {
    if reply.source != ReplySource::Person {
        return None;
    }
    reply.author_id.map(Assignee::User).or(reply.recipient_id.map(Assignee::Recipient))
}

async fn author_name(conn: &mut Conn, reply: &NewReply) -> QueryResult<Option<String>> {
    let Some(person) = person_behind(reply) else { return Ok(None) };
    let Some(account) = handling::account_of(conn, person).await? else { return Ok(None) };
    users::table.find(account).select(users::name).first(conn).await.optional()
}

/// Rolls back the transaction, which releases the sequence number.
enum ReplyAbort {
    Outcome(ReplyOutcome),
    Failed(diesel::result::Error),
}

impl From<diesel::result::Error> for ReplyAbort {
    fn from(error: diesel::result::Error) -> Self {
        Self::Failed(error)
    }
}

async fn insert_reply(
    conn: &mut Conn,
    reply: &NewReply,
    seq: i64,
    ended_wait_since: Option<Timestamp>,
) -> QueryResult<Message> {
    let rows = reachability::rows(conn, vec![reply.conversation_id]).await?;
    let is_text_only = !reply_visibility::text_only_chats(conn, &rows).await?.is_empty();
    let author_name = author_name(conn, reply).await?;

    let message = diesel::insert_into(messages::table)
        .values((
            messages::conversation_id.eq(reply.conversation_id),
            messages::seq.eq(seq),
            messages::id.eq(reply.id),
            messages::author.eq(Author::Agent),
            messages::author_id.eq(reply.author_id),
            messages::author_name.eq(author_name),
            messages::client_message_id.eq(reply.client_message_id),
            messages::body.eq(&reply.body),
            messages::files.eq(reply.files.to_json()),
            messages::created_at.eq(reply.now),
            messages::recipient_id.eq(reply.recipient_id),
            messages::is_automated.eq(reply.source == ReplySource::AutomaticToken),
            messages::ended_wait_since.eq(ended_wait_since),
            messages::channel.eq(if is_text_only { MessageChannel::Sms } else { MessageChannel::Widget }),
            messages::privacy.eq(is_text_only.then_some(TextPrivacy::Withheld)),
        ))
        .returning(Message::as_returning())
        .get_result(conn)
        .await?;

    decision_log::message_stored(&message);
    Ok(message)
}

/// After a reply, announces the messages that its author hadn't seen. Those that need a reply keep waiting.
pub(crate) async fn resume_wait(conn: &mut Conn, unseen: &[Message], now: Timestamp) -> QueryResult<()> {
    let [first, ..] = unseen else { return Ok(()) };
    let request = unseen.iter().find(|message| message.is_request());
    let event =
        Event::ReplyMissed { seen: first.seq - 1, request_at: request.map(|request| request.created_at) };
    lifecycle::lock_and_apply(conn, first.conversation_id, event, now).await
}
