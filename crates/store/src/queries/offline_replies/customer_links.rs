//! Links in customer texts and emails, and the browser keys they're exchanged for. A key lasts as long as its chat has an
//! unexpired link to the address that the key came from.

use deskbell_domain::delivery::{Delivery, NewAttempt};
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::conversation;
use super::{Conn, reachability};
use crate::model::conversation::Conversation;
use crate::model::offline_reply::OfflineReplyRow;
use crate::run_query::RunQueryDsl;
use crate::schema::visitor_keys as keys;

/// Maximum keys per chat; a new one evicts the oldest.
const KEYS_MAX: usize = 20;

pub(crate) async fn add_link(
    conn: &mut Conn,
    text: &Delivery,
    attempt: &NewAttempt,
    now: Timestamp,
) -> QueryResult<()> {
    let (Some(hash), Some(chat)) = (attempt.link_hash, text.conversation_id) else { return Ok(()) };
    add(conn, TokenHash::from_bytes(hash), chat, &text.phone, Some(attempt.link_expires_at), now).await
}

async fn add(
    conn: &mut Conn,
    token: TokenHash,
    chat: ConversationId,
    phone: &str,
    link_expires_at: Option<Timestamp>,
    now: Timestamp,
) -> QueryResult<()> {
    let key = (
        keys::token_hash.eq(token.as_bytes().to_vec()),
        keys::conversation_id.eq(chat),
        keys::phone.eq(phone),
        keys::created_at.eq(now),
        keys::link_expires_at.eq(link_expires_at),
    );
    diesel::insert_into(keys::table).values(key).execute(conn).await.map(drop)
}

/// The number or address that got the latest link.
pub(crate) async fn last_sent_to(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<String>> {
    let links = keys::table.filter(keys::conversation_id.eq(id)).filter(keys::link_expires_at.is_not_null());
    links.order(keys::link_expires_at.desc()).select(keys::phone).first(conn).await.optional()
}

pub(crate) async fn grants_access(
    conn: &mut Conn,
    id: ConversationId,
    key: TokenHash,
    now: Timestamp,
) -> QueryResult<bool> {
    let Some(address) = address_of_key(conn, id, key).await? else { return Ok(false) };
    Ok(linked_addresses(conn, id, now).await?.contains(&address))
}

/// Call before sending the chat a new link, which would otherwise let those pages back in.
pub(super) async fn delete_expired_keys(
    conn: &mut Conn,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<()> {
    let linked = linked_addresses(conn, id, now).await?;
    let expired = keys::table
        .filter(keys::conversation_id.eq(id).and(keys::link_expires_at.is_null()))
        .filter(keys::phone.ne_all(linked));
    diesel::delete(expired).execute(conn).await.map(drop)
}

async fn address_of_key(conn: &mut Conn, id: ConversationId, key: TokenHash) -> QueryResult<Option<String>> {
    keys::table
        .find(key.as_bytes().to_vec())
        .filter(keys::conversation_id.eq(id).and(keys::link_expires_at.is_null()))
        .select(keys::phone)
        .first(conn)
        .await
        .optional()
}

/// The numbers and email addresses that have an unexpired link to the chat.
async fn linked_addresses(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<Vec<String>> {
    let links = keys::table.filter(keys::conversation_id.eq(id).and(keys::link_expires_at.gt(now)));
    links.select(keys::phone).distinct().load(conn).await
}

pub(crate) async fn original_token_for(
    conn: &mut Conn,
    id: ConversationId,
    key: TokenHash,
    now: Timestamp,
) -> QueryResult<Option<TokenHash>> {
    if grants_access(conn, id, key, now).await? { conversation::token_hash(conn, id).await } else { Ok(None) }
}

/// Locks the chat of an unexpired link whose number or address the chat still has, and returns that address.
pub(crate) async fn lock_by_link(
    conn: &mut Conn,
    link: TokenHash,
    now: Timestamp,
) -> QueryResult<Option<(Conversation, OfflineReplyRow, String)>> {
    let valid = keys::table.find(link.as_bytes().to_vec()).filter(keys::link_expires_at.gt(now));
    let found: Option<(ConversationId, String)> =
        valid.select((keys::conversation_id, keys::phone)).first(conn).await.optional()?;
    let Some((id, phone)) = found else { return Ok(None) };
    let locked = reachability::lock(conn, id)
        .await?
        .filter(|(_, row)| row.phone.iter().chain(&row.email).any(|bound| *bound == phone));
    Ok(locked.map(|(chat, row)| (chat, row, phone)))
}

pub(crate) async fn open_customer_link(
    conn: &mut Conn,
    link: TokenHash,
    key: TokenHash,
    now: Timestamp,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        let Some((chat, _, phone)) = lock_by_link(conn, link, now).await? else { return Ok(None) };

        let earlier: Vec<Vec<u8>> = keys::table
            .filter(keys::conversation_id.eq(chat.id))
            .filter(keys::link_expires_at.is_null())
            .order(keys::created_at.desc())
            .select(keys::token_hash)
            .load(conn)
            .await?;
        let oldest = keys::table.filter(keys::token_hash.eq_any(earlier.into_iter().skip(KEYS_MAX - 1)));
        diesel::delete(oldest).execute(conn).await?;

        add(conn, key, chat.id, &phone, None, now).await?;
        reachability::confirm_phone(conn, chat.id, &phone, now).await?;
        Ok(Some(chat))
    })
    .await
}

/// Deletes a chat's links and keys, except `kept_key` and those issued to `kept_address`. The links that `kept_key`
/// depends on stay too, but they can't be opened while the chat lacks their address.
pub(crate) async fn revoke(
    conn: &mut Conn,
    id: ConversationId,
    kept_address: Option<&str>,
    kept_key: Option<TokenHash>,
) -> QueryResult<()> {
    let mut revoked = diesel::delete(keys::table)
        .filter(keys::conversation_id.eq(id))
        .filter(keys::phone.ne(kept_address.unwrap_or_default()))
        .into_boxed();
    if let Some(kept_key) = kept_key
        && let Some(address) = address_of_key(conn, id, kept_key).await?
    {
        revoked = revoked
            .filter(keys::token_hash.ne(kept_key.as_bytes().to_vec()))
            .filter(keys::link_expires_at.is_null().or(keys::phone.ne(address)));
    }
    revoked.execute(conn).await.map(drop)
}

pub(crate) async fn visitor_may_read(
    conn: &mut Conn,
    id: ConversationId,
    token: TokenHash,
    now: Timestamp,
) -> QueryResult<bool> {
    let is_first = conversation::token_hash(conn, id).await?.is_some_and(|first| first.matches(&token));
    Ok(is_first || grants_access(conn, id, token, now).await?)
}
