//! The chats a recipient was notified about, which are the possible targets of their SMS replies.

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::conversations::sms_answer::{Activity, ActivityKind, KnownChat, Thread};
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::delivery::MAIL;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::conversations::{conversation, list};
use super::people::recipients;
use super::{Conn, chat_numbers};
use crate::model::conversation::Assignee;
use crate::model::sms_answer::TextedCustomer;
use crate::schema::{attempts, conversations, deliveries, link_chats, links, messages};
use crate::sql::SqlJson;

/// A recipient who replied this recently is still in the chat, even if it's assigned to a teammate.
const TALKS: Duration = Duration::from_secs(2 * 3_600);
/// States in which a notice hasn't reached the phone.
const NOT_RUNG: [&str; 3] = ["ready", "failed", "undelivered"];
/// Maximum texts per phone that are scanned for known chats.
const TEXTS_MAX: i64 = 200;

/// Returns the chat assigned to `chat_number`, or else the chats the recipient's links open, as of `at`.
pub(crate) async fn of(
    conn: &mut Conn,
    person: &Recipient,
    chat_number: Option<&str>,
    at: Timestamp,
) -> QueryResult<Vec<KnownChat>> {
    let told = match chat_number {
        Some(number) => told_in_thread(conn, person.id, number, at).await?,
        None => told_chats(conn, person.id, at, false).await?,
    };
    describe(conn, person, &told, at).await
}

/// Chats that the recipient knows only from other channels. Revoking a chat's links also ends this access.
pub(super) async fn from_other_channels(
    conn: &mut Conn,
    person: &Recipient,
    history: &[Activity],
    known: &[KnownChat],
    at: Timestamp,
) -> QueryResult<Vec<KnownChat>> {
    let mut told: HashMap<ConversationId, Told> = HashMap::new();
    let mut history = history.to_vec();
    history.sort_by_key(|activity| activity.at);
    for Activity { at, chat, kind } in history {
        let Some(id) = chat.filter(|id| known.iter().all(|chat| chat.id != *id)) else { continue };
        let told = told.entry(id).or_insert(Told {
            first_at: at,
            last_at: at,
            is_taken: false,
            thread: Thread::Elsewhere,
        });
        if matches!(kind, ActivityKind::Text | ActivityKind::Other) {
            told.last_at = at;
        }
    }
    if told.is_empty() {
        return Ok(Vec::new());
    }
    let ended: Vec<ConversationId> = links::table
        .filter(links::conversation_id.eq_any(told.keys().copied()).and(links::recipient_id.eq(person.id)))
        .filter(links::revoked_at.is_not_null().or(links::expires_at.le(at)))
        .select(links::conversation_id)
        .load(conn)
        .await?;
    told.retain(|id, _| !ended.contains(id));
    describe(conn, person, &told, at).await
}

/// Includes chats whose links were revoked: the phone still shows their names.
pub(crate) async fn shown_on(
    conn: &mut Conn,
    person: &Recipient,
    at: Timestamp,
) -> QueryResult<Vec<KnownChat>> {
    let told = told_chats(conn, person.id, at, true).await?;
    describe(conn, person, &told, at).await
}

async fn describe(
    conn: &mut Conn,
    person: &Recipient,
    told: &HashMap<ConversationId, Told>,
    at: Timestamp,
) -> QueryResult<Vec<KnownChat>> {
    let phone = person.id;
    let answered: Vec<(ConversationId, Option<Timestamp>)> = messages::table
        .filter(messages::conversation_id.eq_any(told.keys().copied()))
        .filter(messages::recipient_id.eq(phone).or(messages::author_id.eq(person.user_id)))
        .group_by(messages::conversation_id)
        .select((messages::conversation_id, diesel::dsl::max(messages::created_at)))
        .load(conn)
        .await?;
    let answered: HashMap<ConversationId, Option<Timestamp>> = answered.into_iter().collect();
    let chats = list::find_all(conn, &told.keys().copied().collect::<Vec<_>>()).await?;
    let mut known = Vec::with_capacity(chats.len());
    for chat in chats {
        let key = chat.id;
        let Some(told) = told.get(&key) else { continue };
        // A user without a linked recipient may own this very phone.
        let holder = match chat.assignee() {
            Some(Assignee::User(user)) => recipients::of_user(conn, user).await?,
            Some(Assignee::Recipient(recipient)) => Some(recipient),
            None => None,
        };
        let is_own = holder == Some(phone);
        // After an outage, an earlier SMS may have been stored later than this one arrived.
        let answered_at: Option<Timestamp> = answered.get(&key).copied().flatten();
        let answered_at = answered_at.min(Some(at));
        let has_colleague = told.is_taken || holder.is_some_and(|holder| holder != phone);
        let talks_too = answered_at.is_some_and(|answered_at| at.since(answered_at) < TALKS);
        known.push(KnownChat {
            id: chat.id,
            known_since: told.first_at,
            told_at: told.last_at,
            answered_at,
            waits: chat.waiting_since.is_some(),
            is_new_emergency: chat.waiting_since.is_some() && chat.urgent_since > answered_at,
            is_own,
            is_over: if told.thread == Thread::Own {
                chat.is_blocked
            } else {
                (has_colleague && !talks_too && !is_own) || chat.status == ConversationStatus::Closed
            },
            thread: told.thread,
            name: chat.name,
        });
    }
    Ok(known)
}

pub(crate) async fn customer(
    conn: &mut Conn,
    known: &[KnownChat],
    id: ConversationId,
    phone: RecipientId,
) -> QueryResult<Option<TextedCustomer>> {
    let Some(conversation) = conversation::find(conn, id).await? else { return Ok(None) };
    let told_at =
        known.iter().find(|chat| chat.id == id).map_or(conversation.last_message_at, |chat| chat.told_at);
    let last: Option<(super::files::Said, Timestamp)> = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::author.eq(Author::Visitor.as_str()))
        .order((messages::created_at.gt(told_at), messages::seq.desc()))
        .select(((messages::body, messages::files), messages::created_at))
        .first(conn)
        .await
        .optional()?;
    let last_words = last.map(|(said, at)| (super::files::words_or_mark(said), at));
    let needs_words = match &conversation.name {
        Some(name) => {
            known.iter().any(|chat| chat.id != id && chat.is_called(name))
                || !was_told_name(conn, phone, id, name).await?
        }
        None => true,
    };
    Ok(Some(TextedCustomer { needs_words, last_words, conversation }))
}

/// Most customers give their name only after their first message.
async fn was_told_name(
    conn: &mut Conn,
    phone: RecipientId,
    id: ConversationId,
    name: &str,
) -> QueryResult<bool> {
    let told: Vec<SqlJson> = deliveries::table
        .filter(deliveries::conversation_id.eq(id))
        .filter(deliveries::recipient_id.eq(phone))
        .filter(deliveries::state.ne_all(NOT_RUNG).and(deliveries::state.ne("suppressed")))
        .order(deliveries::created_at.desc())
        .limit(TEXTS_MAX)
        .select(deliveries::facts)
        .load(conn)
        .await?;
    Ok(told.iter().any(|facts| facts.0["customer_name"] == name))
}

/// Summarizes the texts a recipient got about one chat.
struct Told {
    first_at: Timestamp,
    last_at: Timestamp,
    /// Whether the latest text said that someone else claimed the chat.
    is_taken: bool,
    thread: Thread,
}

/// Empty until the number has sent a text about its chat: the phone may still show the previous customer.
async fn told_in_thread(
    conn: &mut Conn,
    phone: RecipientId,
    number: &str,
    at: Timestamp,
) -> QueryResult<HashMap<ConversationId, Told>> {
    let Some(chat) = chat_numbers::chat_of(conn, phone, number).await? else { return Ok(HashMap::new()) };
    let texts: Vec<Timestamp> = attempts::table
        .inner_join(deliveries::table)
        .filter(deliveries::conversation_id.eq(chat).and(deliveries::recipient_id.eq(phone)))
        .filter(attempts::chat_number.eq(number).and(attempts::started_at.le(at)))
        .filter(attempts::number.eq(deliveries::attempts).and(deliveries::state.ne_all(NOT_RUNG)))
        .filter(
            deliveries::state.ne("suppressed").and(deliveries::kind.ne(NoticeKind::AnswerReceipt.as_str())),
        )
        .order(attempts::started_at.desc())
        .limit(TEXTS_MAX)
        .select(attempts::started_at)
        .load(conn)
        .await?;
    let (Some(last), Some(first)) = (texts.as_slice().first(), texts.last()) else {
        return Ok(HashMap::new());
    };
    Ok(HashMap::from([(
        chat,
        Told { first_at: *first, last_at: *last, is_taken: false, thread: Thread::Own },
    )]))
}

async fn told_chats(
    conn: &mut Conn,
    phone: RecipientId,
    at: Timestamp,
    with_withdrawn: bool,
) -> QueryResult<HashMap<ConversationId, Told>> {
    let texts: Vec<(Vec<u8>, ConversationId, Timestamp, String, bool)> = links::table
        .inner_join(attempts::table.on(attempts::id.eq(links::attempt_id)))
        .inner_join(deliveries::table.on(deliveries::id.eq(attempts::delivery_id)))
        .filter(links::recipient_id.eq(phone))
        .filter(links::revoked_at.is_null().or(with_withdrawn.into_sql::<diesel::sql_types::Bool>()))
        .filter(links::expires_at.gt(at))
        .filter(attempts::started_at.le(at))
        .filter(deliveries::provider.ne(MAIL))
        .filter(deliveries::state.ne_all(NOT_RUNG))
        .order(attempts::started_at.desc())
        .limit(TEXTS_MAX)
        .select((
            links::token_hash,
            links::conversation_id,
            attempts::started_at,
            deliveries::kind,
            attempts::chat_number.is_not_null(),
        ))
        .load(conn)
        .await?;
    let tokens: Vec<Vec<u8>> = texts.iter().map(|(token, ..)| token.clone()).collect();
    let others: Vec<(Vec<u8>, ConversationId)> = link_chats::table
        .filter(link_chats::token_hash.eq_any(tokens))
        .select((link_chats::token_hash, link_chats::conversation_id))
        .load(conn)
        .await?;
    let mut told: HashMap<ConversationId, Told> = HashMap::new();
    let mut threads: HashMap<ConversationId, Thread> = HashMap::new();
    for (token, id, at, kind, is_elsewhere) in texts {
        let thread = if is_elsewhere { Thread::Elsewhere } else { Thread::Shared };
        let is_taken = kind == NoticeKind::ChatTaken.as_str();
        let beside = others.iter().filter(|(other, _)| *other == token).map(|(_, id)| *id);
        for id in std::iter::once(id).chain(beside) {
            let known = threads.entry(id).or_insert(thread);
            if *known != thread {
                *known = Thread::Both;
            }
            // A receipt shows the customer in its thread, but contains none of their messages.
            if kind != NoticeKind::AnswerReceipt.as_str() {
                told.entry(id).or_insert(Told { first_at: at, last_at: at, is_taken, thread }).first_at = at;
            }
            told.entry(id).and_modify(|told| told.thread = *known);
        }
    }
    Ok(told)
}

/// Returns the customer the recipient was most recently notified about.
pub(crate) async fn latest(
    conn: &mut Conn,
    known: &[KnownChat],
    phone: RecipientId,
) -> QueryResult<Option<TextedCustomer>> {
    let Some(latest) = known.iter().max_by_key(|chat| chat.told_at) else { return Ok(None) };
    customer(conn, known, latest.id, phone).await
}

pub(super) async fn open_names(conn: &mut Conn) -> QueryResult<Vec<String>> {
    conversations::table
        .filter(conversations::status.eq_any(["waiting", "open"]).and(conversations::name.is_not_null()))
        .order(conversations::last_message_at.desc())
        .limit(TEXTS_MAX)
        .select(conversations::name.assume_not_null())
        .load(conn)
        .await
}
