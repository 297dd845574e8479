//! Reads and locks a chat, and reads its messages.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::opening::{OPENING_CHARS, OPENING_MESSAGES, choose_opening, is_nameless};
use deskbell_domain::conversations::visitor_name::sms_sender_name;
use deskbell_domain::conversations::{Author, MessageUrgency};
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::text::line::preview;
use deskbell_domain::urgency::offer::{UNDO_WINDOW, says_it_cannot_wait, says_only_urgent};
use deskbell_domain::urgent_keywords::UrgentKeywords;
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, PipelinedConn, files};
use crate::model::conversation::{Conversation, Message, MessagePage};
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, messages};
use crate::statement_cache::Prepared;

/// The longest run of messages like "Thanks!" that is looked past.
pub(crate) const COURTESY_MESSAGES_MAX: u8 = 10;

/// Takes the chat's row lock, and reads it.
pub(crate) async fn lock(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<Conversation>> {
    // A no-op update takes the lock on both databases.
    let update = diesel::update(conversations::table.find(id))
        .set(conversations::last_seq.eq(conversations::last_seq))
        .returning(Conversation::as_returning());
    Prepared(update).get_result(conn).await.optional()
}

pub(crate) async fn conversation(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<Conversation>> {
    conversations::table
        .filter(conversations::id.eq(id))
        .select(Conversation::as_select())
        .first(conn)
        .await
        .optional()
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

/// The message that last made the chat urgent, or the customer's last one before a teammate marked it.
pub(crate) async fn urgent_cause(
    conn: &mut impl PipelinedConn,
    chat: &Conversation,
) -> QueryResult<Option<Message>> {
    let Some(since) = chat.urgent_since else { return Ok(None) };
    messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::author.eq(Author::Visitor)))
        // A clock that ran ahead may have dated every message later.
        .filter(messages::created_at.le(since).or(messages::seq.eq(1)))
        .order((messages::created_at.desc(), messages::urgency.is_null(), messages::seq))
        .select(Message::as_select())
        .first(conn)
        .await
        .optional()
}

/// The [`urgent_cause`], or the request before it if that only says "URGENT" or "Thanks".
pub(crate) async fn urgent_message(conn: &mut Conn, chat: &Conversation) -> QueryResult<Option<Message>> {
    let Some(cause) = urgent_cause(conn, chat).await? else { return Ok(None) };
    let is_described = cause.is_request() && !says_only_urgent(&cause.body_with_file_labels());
    let only_insists = says_it_cannot_wait(&cause.body)
        && UrgentKeywords::default().matches_description(&cause.body).is_none();
    if is_described && !only_insists {
        return Ok(Some(cause));
    }
    let before: Vec<Message> = messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::author.eq(Author::Visitor)))
        .filter(messages::seq.lt(cause.seq))
        .order(messages::seq.desc())
        .limit(COURTESY_MESSAGES_MAX.into())
        .select(Message::as_select())
        .load(conn)
        .await?;

    // "Actually it can't wait" is about the emergency that was called off, not the small talk since.
    let is_recent = |message: &Message| cause.created_at.since(message.created_at) < UNDO_WINDOW;
    let called_off = before.iter().find(|message| only_insists && message.is_urgent() && is_recent(message));
    let request = before.iter().find(|message| !is_described && message.is_request());
    Ok(called_off.or(request).cloned().or(Some(cause)))
}

pub(crate) async fn topic_message(conn: &mut Conn, chat: &Conversation) -> QueryResult<Option<Message>> {
    match urgent_message(conn, chat).await? {
        None => Ok(messages(conn, chat.id, 0, 1).await?.messages.pop()),
        urgent => Ok(urgent),
    }
}

/// The first messages of a nameless customer. Empty if they have a name.
pub(crate) async fn introduction(conn: &mut Conn, chat: &Conversation) -> QueryResult<Vec<String>> {
    if !is_nameless(chat.name.as_deref()) {
        return Ok(Vec::new());
    }
    let first: Vec<files::MessageContent> = messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::author.eq(Author::Visitor)))
        // "There's no danger" says nothing about who they are, or what they wanted.
        .filter(messages::urgency.is_null().or(messages::urgency.ne(MessageUrgency::Withdrawn)))
        .order(messages::seq)
        .limit(OPENING_MESSAGES)
        .select((messages::body, messages::files))
        .load(conn)
        .await?;
    Ok(first.into_iter().map(files::body_or_file_label).collect())
}

pub(crate) async fn opening_words(conn: &mut Conn, chat: &Conversation) -> QueryResult<String> {
    let introduction = introduction(conn, chat).await?;
    // More than a label shows, so that it can be cut between words.
    Ok(preview(choose_opening(&introduction).unwrap_or(""), 2 * OPENING_CHARS))
}

pub(crate) async fn name_texter(
    conn: &mut Conn,
    id: ConversationId,
    phone: &str,
    name: &str,
) -> QueryResult<()> {
    let new_and_nameless = conversations::table
        .find(id)
        .filter(conversations::last_seq.lt(OPENING_MESSAGES))
        .filter(conversations::name.eq(sms_sender_name(phone)));
    diesel::update(new_and_nameless).set(conversations::name.eq(name)).execute(conn).await.map(drop)
}
