//! The chats a recipient was notified about, which are the possible targets of their SMS replies.

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::conversations::sms_replies::{Activity, ActivityKind, NotifiedChat, Thread};
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::delivery::EMAIL;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::conversations::{conversation, list};
use super::team::recipients;
use super::{Conn, chat_numbers};
use crate::model::conversation::Assignee;
use crate::model::sms_reply::TextedCustomer;
use crate::schema::{attempts, conversations, deliveries, link_chats, links, messages};
use crate::sql::SqlJson;

/// A recipient who replied this recently is still in the chat, even if it's assigned to a teammate.
const ACTIVE_REPLY_WINDOW: Duration = Duration::from_secs(2 * 3_600);
/// States in which a notice hasn't reached the phone.
const UNDELIVERED_STATES: [&str; 3] = ["ready", "failed", "undelivered"];
/// Maximum texts per phone that are scanned for known chats.
const TEXTS_MAX: i64 = 200;

/// Returns the chat assigned to `chat_number`, or else the chats the recipient's links open, as of `at`.
pub(crate) async fn for_recipient(
    conn: &mut Conn,
    person: &Recipient,
    chat_number: Option<&str>,
    at: Timestamp,
) -> QueryResult<Vec<NotifiedChat>> {
    let notified = match chat_number {
        Some(number) => notified_in_thread(conn, person.id, number, at).await?,
        None => notified_chats(conn, person.id, at, false).await?,
    };
    describe(conn, person, &notified, at).await
}

/// Chats that the recipient knows only from other channels. Revoking a chat's links also ends this access.
pub(super) async fn from_other_channels(
    conn: &mut Conn,
    person: &Recipient,
    history: &[Activity],
    known: &[NotifiedChat],
    at: Timestamp,
) -> QueryResult<Vec<NotifiedChat>> {
    let mut notified: HashMap<ConversationId, NoticeHistory> = HashMap::new();
    let mut history = history.to_vec();
    history.sort_by_key(|activity| activity.at);
    for Activity { at, chat, kind } in history {
        let Some(id) = chat.filter(|id| known.iter().all(|chat| chat.id != *id)) else { continue };
        let notified = notified.entry(id).or_insert(NoticeHistory {
            first_at: at,
            last_at: at,
            is_claimed: false,
            thread: Thread::Elsewhere,
        });
        if matches!(kind, ActivityKind::Text | ActivityKind::Other) {
            notified.last_at = at;
        }
    }
    if notified.is_empty() {
        return Ok(Vec::new());
    }
    let ended: Vec<ConversationId> = links::table
        .filter(
            links::conversation_id.eq_any(notified.keys().copied()).and(links::recipient_id.eq(person.id)),
        )
        .filter(links::revoked_at.is_not_null().or(links::expires_at.le(at)))
        .select(links::conversation_id)
        .load(conn)
        .await?;
    notified.retain(|id, _| !ended.contains(id));
    describe(conn, person, &notified, at).await
}

/// Includes chats whose links were revoked: the phone still shows their names.
pub(crate) async fn visible_on_phone(
    conn: &mut Conn,
    person: &Recipient,
    at: Timestamp,
) -> QueryResult<Vec<NotifiedChat>> {
    let notified = notified_chats(conn, person.id, at, true).await?;
    describe(conn, person, &notified, at).await
}

async fn describe(
    conn: &mut Conn,
    person: &Recipient,
    notified: &HashMap<ConversationId, NoticeHistory>,
    at: Timestamp,
) -> QueryResult<Vec<NotifiedChat>> {
    let phone = person.id;
    let replied: Vec<(ConversationId, Option<Timestamp>)> = messages::table
        .filter(messages::conversation_id.eq_any(notified.keys().copied()))
        .filter(messages::recipient_id.eq(phone).or(messages::author_id.eq(person.user_id)))
        .group_by(messages::conversation_id)
        .select((messages::conversation_id, diesel::dsl::max(messages::created_at)))
        .load(conn)
        .await?;
    let replied: HashMap<ConversationId, Option<Timestamp>> = replied.into_iter().collect();
    let chats = list::conversations_by_ids(conn, &notified.keys().copied().collect::<Vec<_>>()).await?;
    let mut known = Vec::with_capacity(chats.len());
    for chat in chats {
        let key = chat.id;
        let Some(notified) = notified.get(&key) else { continue };
        // A user without a linked recipient may own this very phone.
        let assignee = match chat.assignee() {
            Some(Assignee::User(user)) => recipients::id_by_user(conn, user).await?,
            Some(Assignee::Recipient(recipient)) => Some(recipient),
            None => None,
        };
        let is_claimed_by_sender = assignee == Some(phone);
        // After an outage, an earlier SMS may have been stored later than this one arrived.
        let replied_at: Option<Timestamp> = replied.get(&key).copied().flatten();
        let replied_at = replied_at.min(Some(at));
        let has_teammate = notified.is_claimed || assignee.is_some_and(|assignee| assignee != phone);
        let replied_recently =
            replied_at.is_some_and(|replied_at| at.since(replied_at) < ACTIVE_REPLY_WINDOW);
        known.push(NotifiedChat {
            id: chat.id,
            first_notified_at: notified.first_at,
            notified_at: notified.last_at,
            replied_at,
            is_waiting: chat.waiting_since.is_some(),
            is_newly_urgent: chat.waiting_since.is_some() && chat.urgent_since > replied_at,
            is_claimed_by_sender,
            is_inactive: if notified.thread == Thread::Dedicated {
                chat.is_blocked
            } else {
                (has_teammate && !replied_recently && !is_claimed_by_sender)
                    || chat.status == ConversationStatus::Closed
            },
            thread: notified.thread,
            name: chat.name,
        });
    }
    Ok(known)
}

pub(crate) async fn customer(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    phone: RecipientId,
) -> QueryResult<Option<TextedCustomer>> {
    let Some(conversation) = conversation::conversation(conn, id).await? else { return Ok(None) };
    let notified_at =
        known.iter().find(|chat| chat.id == id).map_or(conversation.last_message_at, |chat| chat.notified_at);
    let last: Option<(super::files::MessageContent, Timestamp)> = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::author.eq(Author::Visitor.as_str()))
        .order((messages::created_at.gt(notified_at), messages::seq.desc()))
        .select(((messages::body, messages::files), messages::created_at))
        .first(conn)
        .await
        .optional()?;
    let last_message = last.map(|(content, at)| (super::files::body_or_file_label(content), at));
    let needs_excerpt = match &conversation.name {
        Some(name) => {
            known.iter().any(|chat| chat.id != id && chat.has_same_label(name))
                || !was_sent_name(conn, phone, id, name).await?
        }
        None => true,
    };
    Ok(Some(TextedCustomer { needs_excerpt, last_message, conversation }))
}

/// Most customers give their name only after their first message.
async fn was_sent_name(
    conn: &mut Conn,
    phone: RecipientId,
    id: ConversationId,
    name: &str,
) -> QueryResult<bool> {
    let notified: Vec<SqlJson> = deliveries::table
        .filter(deliveries::conversation_id.eq(id))
        .filter(deliveries::recipient_id.eq(phone))
        .filter(deliveries::state.ne_all(UNDELIVERED_STATES).and(deliveries::state.ne("suppressed")))
        .order(deliveries::created_at.desc())
        .limit(TEXTS_MAX)
        .select(deliveries::facts)
        .load(conn)
        .await?;
    Ok(notified.iter().any(|facts| facts.0["customer_name"] == name))
}

/// Summarizes the texts a recipient got about one chat.
struct NoticeHistory {
    first_at: Timestamp,
    last_at: Timestamp,
    /// Whether the latest text said that someone else claimed the chat.
    is_claimed: bool,
    thread: Thread,
}

/// Empty until the number has sent a text about its chat: the phone may still show the previous customer.
async fn notified_in_thread(
    conn: &mut Conn,
    phone: RecipientId,
    number: &str,
    at: Timestamp,
) -> QueryResult<HashMap<ConversationId, NoticeHistory>> {
    let Some(chat) = chat_numbers::find_chat(conn, phone, number).await? else { return Ok(HashMap::new()) };
    let texts: Vec<Timestamp> = attempts::table
        .inner_join(deliveries::table)
        .filter(deliveries::conversation_id.eq(chat).and(deliveries::recipient_id.eq(phone)))
        .filter(attempts::chat_number.eq(number).and(attempts::started_at.le(at)))
        .filter(attempts::number.eq(deliveries::attempts).and(deliveries::state.ne_all(UNDELIVERED_STATES)))
        .filter(
            deliveries::state.ne("suppressed").and(deliveries::kind.ne(NoticeKind::ReplyReceipt.as_str())),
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
        NoticeHistory { first_at: *first, last_at: *last, is_claimed: false, thread: Thread::Dedicated },
    )]))
}

async fn notified_chats(
    conn: &mut Conn,
    phone: RecipientId,
    at: Timestamp,
    include_revoked: bool,
) -> QueryResult<HashMap<ConversationId, NoticeHistory>> {
    let texts: Vec<(Vec<u8>, ConversationId, Timestamp, String, bool)> = links::table
        .inner_join(attempts::table.on(attempts::id.eq(links::attempt_id)))
        .inner_join(deliveries::table.on(deliveries::id.eq(attempts::delivery_id)))
        .filter(links::recipient_id.eq(phone))
        .filter(links::revoked_at.is_null().or(include_revoked.into_sql::<diesel::sql_types::Bool>()))
        .filter(links::expires_at.gt(at))
        .filter(attempts::started_at.le(at))
        .filter(deliveries::provider.ne(EMAIL))
        .filter(deliveries::state.ne_all(UNDELIVERED_STATES))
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
    let mut notified: HashMap<ConversationId, NoticeHistory> = HashMap::new();
    let mut threads: HashMap<ConversationId, Thread> = HashMap::new();
    for (token, id, at, kind, is_elsewhere) in texts {
        let thread = if is_elsewhere { Thread::Elsewhere } else { Thread::Shared };
        let is_claimed = kind == NoticeKind::ChatClaimed.as_str();
        let bundled = others.iter().filter(|(other, _)| *other == token).map(|(_, id)| *id);
        for id in std::iter::once(id).chain(bundled) {
            let known = threads.entry(id).or_insert(thread);
            if *known != thread {
                *known = Thread::Both;
            }
            // A receipt shows the customer in its thread, but contains none of their messages.
            if kind != NoticeKind::ReplyReceipt.as_str() {
                notified
                    .entry(id)
                    .or_insert(NoticeHistory { first_at: at, last_at: at, is_claimed, thread })
                    .first_at = at;
            }
            notified.entry(id).and_modify(|notified| notified.thread = *known);
        }
    }
    Ok(notified)
}

/// Returns the customer the recipient was most recently notified about.
pub(crate) async fn latest(
    conn: &mut Conn,
    known: &[NotifiedChat],
    phone: RecipientId,
) -> QueryResult<Option<TextedCustomer>> {
    let Some(latest) = known.iter().max_by_key(|chat| chat.notified_at) else { return Ok(None) };
    customer(conn, known, latest.id, phone).await
}

pub(super) async fn open_customer_names(conn: &mut Conn) -> QueryResult<Vec<String>> {
    conversations::table
        .filter(conversations::status.eq_any(["waiting", "open"]).and(conversations::name.is_not_null()))
        .order(conversations::last_message_at.desc())
        .limit(TEXTS_MAX)
        .select(conversations::name.assume_not_null())
        .load(conn)
        .await
}
