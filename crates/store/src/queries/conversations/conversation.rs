use deskbell_domain::conversations::no_reply_needed::needs_no_reply;
use deskbell_domain::conversations::urgent_offer::says_only_urgent;
use deskbell_domain::conversations::{Author, ConversationStatus, TextPrivacy};
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::case_when;
use diesel::prelude::*;

use super::offline_replies::{customer_links, reachability, reply_visibility};
use super::{Conn, blocking, files, handling, lifecycle};
use crate::model::conversation::{Assignee, Conversation, Message, MessagePage, NewReply, ReplyOutcome};
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, messages};
use crate::sql::Instant;

pub(crate) async fn conversation(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<Conversation>> {
    conversations::table
        .filter(conversations::id.eq(id))
        .select(Conversation::as_select())
        .first(conn)
        .await
        .optional()
}

pub(crate) async fn visitor_may_read(
    conn: &mut Conn,
    id: ConversationId,
    token: TokenHash,
) -> QueryResult<bool> {
    let is_first = token_hash(conn, id).await?.is_some_and(|first| first.matches(&token));
    Ok(is_first || customer_links::grants_access(conn, id, token).await?)
}

pub(crate) async fn started_by_phone(conn: &mut Conn, id: ConversationId) -> QueryResult<bool> {
    let is_by_phone = messages::privacy.is_not_null().or(messages::author.eq(Author::Agent));
    diesel::select(diesel::dsl::exists(messages::table.find((id, 1)).filter(is_by_phone)))
        .get_result(conn)
        .await
}

/// The hash of the conversation's original token.
pub(crate) async fn token_hash(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<TokenHash>> {
    let stored: Option<Vec<u8>> = conversations::table
        .filter(conversations::id.eq(id))
        .select(conversations::token_hash)
        .first(conn)
        .await
        .optional()?;
    Ok(stored.and_then(|stored| stored.try_into().ok()))
}

pub(crate) async fn messages(
    conn: &mut Conn,
    id: ConversationId,
    after_seq: i64,
    limit: u16,
) -> QueryResult<MessagePage> {
    let mut messages: Vec<Message> = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::seq.gt(after_seq))
        .order(messages::seq)
        .limit(i64::from(limit) + 1)
        .select(Message::as_select())
        .load(conn)
        .await?;
    let has_more = messages.len() > usize::from(limit);
    messages.truncate(usize::from(limit));
    files::load_attachments(conn, &mut messages).await?;
    Ok(MessagePage { messages, has_more })
}

/// The message that last made the chat urgent, or the request before it if that only says "URGENT".
pub(crate) async fn urgent_message(conn: &mut Conn, chat: &Conversation) -> QueryResult<Option<Message>> {
    let Some(since) = chat.urgent_since else { return Ok(None) };
    let written = || {
        messages::table
            .filter(messages::conversation_id.eq(chat.id).and(messages::author.eq(Author::Visitor)))
            .select(Message::as_select())
    };
    let cause: Option<Message> =
        written().filter(messages::created_at.ge(since)).order(messages::seq).first(conn).await.optional()?;
    let Some(acceptance) = cause.as_ref().filter(|cause| says_only_urgent(&cause.body_with_file_labels()))
    else {
        return Ok(cause);
    };
    let before = written().filter(messages::seq.lt(acceptance.seq)).order(messages::seq.desc());
    let before: Vec<Message> = before.limit(COURTESY_MESSAGES_MAX.into()).load(conn).await?;
    Ok(before.into_iter().find(Message::is_request).or(cause))
}

pub(crate) async fn topic_message(conn: &mut Conn, chat: &Conversation) -> QueryResult<Option<Message>> {
    match urgent_message(conn, chat).await? {
        None => Ok(messages(conn, chat.id, 0, 1).await?.messages.pop()),
        urgent => Ok(urgent),
    }
}

/// Allocates the next sequence number and takes the same row lock as ingest.
async fn next_seq(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<Option<i64>> {
    // Server clocks may differ. The inbox is sorted by this time, so it must never go back.
    let latest = case_when(conversations::last_message_at.lt(now), now.into_sql::<Instant>())
        .otherwise(conversations::last_message_at);
    diesel::update(conversations::table.filter(conversations::id.eq(id)))
        .set((
            conversations::last_seq.eq(conversations::last_seq + 1),
            conversations::last_message_at.eq(latest),
        ))
        .returning(conversations::last_seq)
        .get_result(conn)
        .await
        .optional()
}

pub(crate) async fn create_reply(conn: &mut Conn, reply: &NewReply) -> QueryResult<ReplyOutcome> {
    let result = in_transaction!(conn, async |conn| {
        let Some(seq) = next_seq(conn, reply.conversation_id, reply.now).await? else {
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
            let same = message.author == Author::Agent
                && message.author_id == reply.author_id
                && message.body == reply.body
                && message.files == reply.files;
            return Err(ReplyAbort::Outcome(if same {
                ReplyOutcome::Duplicate(message)
            } else {
                ReplyOutcome::Conflict
            }));
        }
        if let Some(seen) = reply.last_seen_seq
            && is_stale_reply(conn, reply, seen).await?
        {
            return Err(ReplyAbort::Outcome(ReplyOutcome::Stale));
        }
        Ok(ReplyOutcome::Created(write_reply(conn, reply, seq).await?))
    })
    .await;
    match result {
        Ok(replied) | Err(ReplyAbort::Outcome(replied)) => Ok(replied),
        Err(ReplyAbort::Failed(error)) => Err(error),
    }
}

/// A queued reply is still sent after this many messages like "Thanks!"
const COURTESY_MESSAGES_MAX: u8 = 10;

async fn is_stale_reply(conn: &mut Conn, reply: &NewReply, seen: i64) -> QueryResult<bool> {
    let closed = conversations::table
        .find(reply.conversation_id)
        .filter(conversations::status.eq(ConversationStatus::Closed));
    let by_others = messages::table
        .filter(messages::conversation_id.eq(reply.conversation_id).and(messages::seq.gt(seen)))
        .filter(messages::auto.is_null())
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
    match next_seq(conn, reply.conversation_id, reply.now).await? {
        Some(seq) => write_reply(conn, reply, seq).await.map(Some),
        None => Ok(None),
    }
}

/// Like [`append_reply`], for a sender who hasn't read the chat. Its notifications and reminders continue.
pub(crate) async fn append_keeping_wait(conn: &mut Conn, reply: &NewReply) -> QueryResult<Option<Message>> {
    let id = reply.conversation_id;
    let Some(seq) = next_seq(conn, id, reply.now).await? else { return Ok(None) };
    reachability::ensure(conn, id, seq - 1).await?;
    let if_read = conversations::table.find(id).filter(conversations::seen_by_agent.eq(seq - 1));
    diesel::update(if_read).set(conversations::seen_by_agent.eq(seq)).execute(conn).await?;
    reachability::schedule_check(conn, id, Some(reply.now), reply.now).await?;
    insert_reply(conn, reply, seq).await.map(Some)
}

async fn write_reply(conn: &mut Conn, reply: &NewReply, seq: i64) -> QueryResult<Message> {
    reachability::ensure(conn, reply.conversation_id, seq - 1).await?;
    let message = insert_reply(conn, reply, seq).await?;
    let author = reply.author_id.map(Assignee::User).or(reply.recipient_id.map(Assignee::Recipient));
    if let Some(author) = author.filter(|_| !reply.is_automated) {
        lifecycle::claim_by_reply(conn, reply.conversation_id, author, reply.now).await?;
        handling::record_contact(conn, reply.conversation_id, author, seq, reply.now).await?;
    }
    end_wait(conn, reply, seq).await?;
    blocking::unblock_chat(conn, reply.conversation_id).await?;
    reachability::schedule_check(conn, reply.conversation_id, Some(reply.now), reply.now).await?;
    Ok(message)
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

async fn insert_reply(conn: &mut Conn, reply: &NewReply, seq: i64) -> QueryResult<Message> {
    let rows = reachability::rows(conn, vec![reply.conversation_id]).await?;
    let is_text_only = !reply_visibility::text_only_chats(conn, &rows).await?.is_empty();
    diesel::insert_into(messages::table)
        .values((
            messages::conversation_id.eq(reply.conversation_id),
            messages::seq.eq(seq),
            messages::id.eq(reply.id),
            messages::author.eq(Author::Agent),
            messages::author_id.eq(reply.author_id),
            messages::client_message_id.eq(reply.client_message_id),
            messages::body.eq(&reply.body),
            messages::files.eq(reply.files.to_json()),
            messages::created_at.eq(reply.now),
            messages::recipient_id.eq(reply.recipient_id),
            messages::privacy.eq(is_text_only.then_some(TextPrivacy::Withheld)),
        ))
        .returning(Message::as_returning())
        .get_result(conn)
        .await
}

/// Replying also marks all earlier messages as seen.
async fn end_wait(conn: &mut Conn, reply: &NewReply, seq: i64) -> QueryResult<usize> {
    let row = conversations::table.filter(conversations::id.eq(reply.conversation_id));
    diesel::update(row)
        .set((
            conversations::status.eq(ConversationStatus::Open),
            conversations::waiting_since.eq(None::<Timestamp>),
            conversations::repeat_at.eq(None::<Timestamp>),
            conversations::reminders_sent.eq(0),
            conversations::announce_at.eq(None::<Timestamp>),
            conversations::auto_reply_at.eq(None::<Timestamp>),
            conversations::closed_at.eq(None::<Timestamp>),
            conversations::seen_by_agent.eq(seq),
            conversations::undelivered_seq.eq(0),
        ))
        .execute(conn)
        .await?;
    let row = conversations::table.filter(conversations::id.eq(reply.conversation_id));
    diesel::update(row.filter(conversations::first_reply_at.is_null()))
        .set(conversations::first_reply_at.eq(Some(reply.now)))
        .execute(conn)
        .await
}
