//! Blocked chats and numbers. Blocking a chat also blocks the number that started it by text. A number typed
//! into a chat isn't blocked, even if it texted back, because a spammer can type anyone's.

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::lifecycle::{Chat, Event};
use deskbell_domain::conversations::owner::Handling;
use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::exists;
use diesel::prelude::*;

use super::{Conn, audit, lifecycle};
use crate::model::message::is_by_phone;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{blocked_numbers, conversations, customer_contacts, messages};

const LIST_LIMIT: i64 = 5_000;

pub(crate) async fn blocked_numbers(conn: &mut Conn) -> QueryResult<Vec<(String, Timestamp)>> {
    let latest_first = blocked_numbers::table.order(blocked_numbers::blocked_at.desc());
    latest_first.limit(LIST_LIMIT).load(conn).await
}

pub(crate) async fn is_number_blocked(conn: &mut Conn, phone: &str) -> QueryResult<bool> {
    diesel::select(exists(blocked_numbers::table.find(phone))).get_result(conn).await
}

/// For a hazard from a blocked number. Runs in the transaction that creates the chat, so nothing ever repeats.
pub(crate) async fn block_new_chat(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<()> {
    lifecycle::apply_loaded(conn, id, Chat::started(now), Handling::default(), Event::BlockedHazard, now)
        .await
}

/// The number's latest chat that's blocked along with it, so that unblocking one unblocks the other.
pub(crate) async fn blocked_chat_of(conn: &mut Conn, phone: &str) -> QueryResult<Option<ConversationId>> {
    let chats = chats_started_by(conn, phone).await?;
    Ok(blocked_among(conn, &chats).await?.pop())
}

pub(crate) async fn block_sender(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<()> {
    if let Some(phone) = originating_number(conn, id).await? {
        add(conn, &phone, now).await?;
    }
    Ok(())
}

pub(crate) async fn unblock_sender(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<()> {
    if let Some(phone) = originating_number(conn, id).await? {
        remove(conn, &phone, now).await?;
    }
    Ok(())
}

pub(crate) async fn block_number(
    conn: &mut Conn,
    phone: &str,
    entry: &AuditEntry,
) -> QueryResult<Vec<ConversationId>> {
    in_transaction!(conn, async |conn| {
        let chats = chats_started_by(conn, phone).await?;
        for id in &chats {
            lifecycle::lock_and_apply(conn, *id, Event::Block, entry.at).await?;
        }
        add(conn, phone, entry.at).await?;
        audit::write_audit(conn, entry).await?;
        Ok(chats)
    })
    .await
}

pub(crate) async fn unblock_number(
    conn: &mut Conn,
    phone: &str,
    entry: &AuditEntry,
) -> QueryResult<Vec<ConversationId>> {
    in_transaction!(conn, async |conn| {
        audit::write_audit(conn, entry).await?;
        remove(conn, phone, entry.at).await
    })
    .await
}

pub(crate) async fn add(conn: &mut Conn, phone: &str, now: Timestamp) -> QueryResult<usize> {
    let row = (blocked_numbers::phone.eq(phone), blocked_numbers::blocked_at.eq(now));
    diesel::insert_into(blocked_numbers::table).values(row).on_conflict_do_nothing().execute(conn).await
}

async fn remove(conn: &mut Conn, phone: &str, now: Timestamp) -> QueryResult<Vec<ConversationId>> {
    let chats = chats_started_by(conn, phone).await?;
    for id in blocked_among(conn, &chats).await? {
        lifecycle::lock_and_apply(conn, id, Event::Unblock, now).await?;
    }
    diesel::delete(blocked_numbers::table.find(phone)).execute(conn).await?;
    Ok(chats)
}

/// In id order.
async fn blocked_among(conn: &mut Conn, chats: &[ConversationId]) -> QueryResult<Vec<ConversationId>> {
    conversations::table
        .filter(conversations::id.eq_any(chats.to_vec()).and(conversations::is_blocked))
        .order(conversations::id)
        .select(conversations::id)
        .load(conn)
        .await
}

async fn originating_number(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<String>> {
    let phone = started_by_text().filter(customer_contacts::conversation_id.eq(id));
    Ok(phone.select(customer_contacts::phone).first(conn).await.optional()?.flatten())
}

/// In id order, the lock order for conversations.
async fn chats_started_by(conn: &mut Conn, phone: &str) -> QueryResult<Vec<ConversationId>> {
    started_by_text()
        .filter(customer_contacts::phone.eq(phone))
        .order(customer_contacts::conversation_id)
        .select(customer_contacts::conversation_id)
        .load(conn)
        .await
}

#[diesel::dsl::auto_type(no_type_alias)]
fn started_by_text() -> _ {
    let agent: Author = Author::Agent;
    let first_text = messages::table
        .filter(messages::conversation_id.eq(customer_contacts::conversation_id))
        .filter(messages::seq.eq(1i64).and(is_by_phone().or(messages::author.eq(agent))));
    // A call doesn't confirm its number, but records it with the caller's choice about texts. So do staff.
    let by_call = TextConsent::BY_CALL.into_iter().chain([TextConsent::Staff]);
    let by_call: Vec<&'static str> = by_call.flat_map(TextConsent::stored_names).collect();
    let is_caller = customer_contacts::consent_sentence
        .eq_any(by_call)
        .and(customer_contacts::consent_phone.eq(customer_contacts::phone));
    customer_contacts::table
        .filter(customer_contacts::corrections.eq(0i32))
        .filter(customer_contacts::confirmed_at.is_not_null().or(is_caller))
        .filter(diesel::dsl::exists(first_text))
}
