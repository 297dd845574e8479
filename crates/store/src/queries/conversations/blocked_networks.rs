//! A blocked website chat also covers the chats that start from its IP address later that day. Customers share
//! addresses, so those chats aren't blocked. They only get no repeats or calls, and at most one ordinary and one urgent
//! text an hour.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::network_hash::NetworkHash;
use deskbell_domain::urgent_keywords::is_hazard;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::{exists, sql};
use diesel::prelude::*;

use super::business::settings::settings;
use super::{Conn, handling, unanswered};
use crate::model::conversation::Conversation;
use crate::model::message::is_by_phone;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, messages};
use crate::sql::Bool;

/// A network's hash changes at midnight, and a day has 25 hours when the clocks go back.
const HASH_LIFETIME: Duration = Duration::from_hours(25);
const URGENT_MESSAGES_MAX: i64 = 100;

/// Those of the chats whose block would cover their network.
pub(crate) async fn chats_with_blockable_network(
    conn: &mut Conn,
    ids: &[ConversationId],
    now: Timestamp,
) -> QueryResult<HashSet<ConversationId>> {
    let started: Vec<(ConversationId, Timestamp)> = messages::table
        .filter(messages::conversation_id.eq_any(ids.to_vec()))
        .filter(messages::seq.eq(1).and(messages::network.is_not_null()))
        .select((messages::conversation_id, messages::created_at))
        .load(conn)
        .await?;

    let settings = settings(conn).await?.settings;
    let today = settings.day_at(now);
    Ok(started.into_iter().filter(|(_, at)| settings.day_at(*at) == today).map(|(id, _)| id).collect())
}

/// Whether a chat from this network is blocked, and already was `at` that time.
pub(crate) async fn is_network_blocked(
    conn: &mut Conn,
    network: NetworkHash,
    at: Timestamp,
) -> QueryResult<bool> {
    let is_from_network = messages::table
        .filter(messages::conversation_id.eq(conversations::id).and(messages::seq.eq(1)))
        .filter(messages::network.eq(network.as_number()));

    // SQLite uses a partial index only if the query spells out its condition.
    let blocked = conversations::table
        .filter(sql::<Bool>("is_blocked"))
        .filter(conversations::closed_at.between(at.minus(HASH_LIFETIME), at))
        .filter(exists(is_from_network))
        .select(conversations::id);
    diesel::select(exists(blocked)).get_result(conn).await
}

/// The chat's network, if a block covers the chat. It no longer does once a teammate has taken the chat seriously, or
/// once the customer has written after midnight, reported a safety hazard, texted, or called.
pub(crate) async fn blocked_network_of(
    conn: &mut Conn,
    chat: &Conversation,
    now: Timestamp,
) -> QueryResult<Option<NetworkHash>> {
    if chat.first_reply_at.is_some() {
        return Ok(None);
    }

    let Some((network, _)) = origin(conn, chat.id).await? else { return Ok(None) };
    if !is_network_blocked(conn, network, chat.created_at).await? {
        return Ok(None);
    }

    let settings = settings(conn).await?.settings;
    let wrote_at = unanswered::customer_wrote_at(conn, chat.id).await?.unwrap_or(now);
    let is_exempt = settings.day_at(chat.created_at) != settings.day_at(wrote_at)
        || handling::load(conn, chat, now).await?.has_begun()
        || has_used_phone(conn, chat).await?
        || reports_hazard(conn, chat).await?;
    Ok((!is_exempt).then_some(network))
}

/// Those of the chats that another chat's block covers. It takes one query unless a website chat was recently blocked.
pub(crate) async fn chats_from_blocked_networks(
    conn: &mut Conn,
    chats: &[Conversation],
    now: Timestamp,
) -> QueryResult<HashSet<ConversationId>> {
    let unanswered: Vec<&Conversation> =
        chats.iter().filter(|chat| chat.open_wait().is_some() && chat.first_reply_at.is_none()).collect();
    let Some(oldest) = unanswered.iter().map(|chat| chat.created_at).min() else { return Ok(HashSet::new()) };

    let blocked = conversations::table
        .filter(sql::<Bool>("is_blocked"))
        .filter(conversations::closed_at.ge(oldest.minus(HASH_LIFETIME)))
        .select(conversations::id);
    let networks: Vec<Option<i64>> = messages::table
        .filter(messages::conversation_id.eq_any(blocked).and(messages::seq.eq(1)))
        .filter(messages::network.is_not_null())
        .select(messages::network)
        .distinct()
        .load(conn)
        .await?;
    if networks.is_empty() {
        return Ok(HashSet::new());
    }

    let ids: Vec<ConversationId> = unanswered.iter().map(|chat| chat.id).collect();
    let origins: HashMap<ConversationId, Option<i64>> = messages::table
        .filter(messages::conversation_id.eq_any(ids).and(messages::seq.eq(1)))
        .select((messages::conversation_id, messages::network))
        .load(conn)
        .await?
        .into_iter()
        .collect();

    let mut covered = HashSet::new();
    for chat in unanswered {
        let shares_network = origins.get(&chat.id).is_some_and(|network| networks.contains(network));
        if shares_network && blocked_network_of(conn, chat, now).await?.is_some() {
            covered.insert(chat.id);
        }
    }
    Ok(covered)
}

/// Checks the chats that an unblocked chat was covering for the repeats that they've missed.
pub(crate) async fn resume_covered_chats(
    conn: &mut Conn,
    unblocked: ConversationId,
    now: Timestamp,
) -> QueryResult<()> {
    let Some((network, started_at)) = origin(conn, unblocked).await? else { return Ok(()) };

    let is_from_network = messages::table
        .filter(messages::conversation_id.eq(conversations::id).and(messages::seq.eq(1)))
        .filter(messages::network.eq(network.as_number()));
    let covered = conversations::table
        .filter(conversations::status.eq(ConversationStatus::Waiting).and(conversations::id.ne(unblocked)))
        .filter(conversations::last_message_at.ge(started_at))
        .filter(exists(is_from_network))
        .select(conversations::id);
    let covered: Vec<ConversationId> = skip_locked!(covered).load(conn).await?;

    let covered = conversations::table.filter(conversations::id.eq_any(covered));
    diesel::update(covered).set(conversations::repeat_at.eq(now)).execute(conn).await.map(drop)
}

/// Where and when the chat started, if a block can cover its network.
async fn origin(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<(NetworkHash, Timestamp)>> {
    let first_message = messages::table.find((id, 1)).select((messages::network, messages::created_at));
    let found: Option<(Option<i64>, Timestamp)> = first_message.first(conn).await.optional()?;
    Ok(found.and_then(|(network, at)| Some((NetworkHash::from_number(network?), at))))
}

async fn has_used_phone(conn: &mut Conn, chat: &Conversation) -> QueryResult<bool> {
    let by_phone = messages::table.filter(messages::conversation_id.eq(chat.id).and(is_by_phone()));
    diesel::select(exists(by_phone)).get_result(conn).await
}

async fn reports_hazard(conn: &mut Conn, chat: &Conversation) -> QueryResult<bool> {
    let urgent: Vec<String> = messages::table
        .filter(messages::conversation_id.eq(chat.id))
        .filter(messages::author.eq(Author::Visitor).and(messages::urgency.is_not_null()))
        .order(messages::seq.desc())
        .limit(URGENT_MESSAGES_MAX)
        .select(messages::body)
        .load(conn)
        .await?;
    Ok(urgent.iter().any(|body| is_hazard(body)))
}
