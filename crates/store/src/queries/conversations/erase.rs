//! Erases everything that identifies a customer or that they wrote, without touching other customers' data.

use std::collections::BTreeMap;

use deskbell_domain::{ConversationId, DeadLetterId, DeliveryId, EventId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::{Binary, Bool};

use super::erase_older_receipts::OlderReceipts;
use super::notices::lock_due::lock_deliveries;
use super::notices::reply_topics;
use super::{Conn, PAYLOAD_CONTAINS_SQL, audit, erase_staff_texts, events, run_slow};
use crate::model::delivery_lease::NOTIFIER;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{
    attempts, conversations, dead_letters, deliveries, link_chats, links, opened_chats, outbound_jobs,
    outbox, visitor_keys, visitor_presence,
};
use crate::sql::SqlJson;

/// Shorter numbers would match many payloads by chance.
const PHONE_MIN_DIGITS: usize = 7;

/// Email address and phone number, as entered.
type Contact = (Option<String>, Option<String>);

macro_rules! payload_contains {
    ($text:expr) => {{
        let (before, behind) = PAYLOAD_CONTAINS_SQL;
        sql::<Bool>(before).bind::<Binary, _>($text.into_bytes()).sql(behind)
    }};
}

pub(crate) async fn erase_once(
    conn: &mut Conn,
    ids: &[ConversationId],
    now: Timestamp,
    entry: &AuditEntry,
) -> QueryResult<usize> {
    let erase = in_transaction!(conn, async |conn| {
        let older_receipts = OlderReceipts::find(conn, ids).await?;
        let contacts: Vec<Contact> =
            diesel::delete(conversations::table.filter(conversations::id.eq_any(ids.to_vec())))
                .returning((conversations::email, conversations::phone))
                .get_results(conn)
                .await?;
        let erased = contacts.len();
        if erased == 0 {
            return Ok(0);
        }

        // Events first: this waits for one being recorded concurrently, so its notices are visible below.
        let id_strings: Vec<String> = ids.iter().map(ToString::to_string).collect();
        erase_events(conn, id_strings.clone(), now).await?;
        erase_dead_letters(conn, id_strings, contacts).await?;

        // Locking also waits for concurrent sends, so the steps below see everything.
        let chat_deliveries = deliveries::table.filter(deliveries::conversation_id.eq_any(ids.to_vec()));
        let chat_deliveries: Vec<DeliveryId> = chat_deliveries.select(deliveries::id).load(conn).await?;
        let texts = lock_deliveries(conn, chat_deliveries).await?;
        reply_topics::anonymize(conn, &texts, now).await?;

        erase_traces(conn, ids, older_receipts, now).await?;
        audit::write_audit(conn, entry).await?;
        Ok(erased)
    });

    // Removing a long chat's words from the search index can take a second.
    run_slow(erase).await
}

/// Removes what other rows say about chats that were just deleted, whether by a person or by retention.
pub(crate) async fn erase_traces(
    conn: &mut Conn,
    deleted: &[ConversationId],
    older_receipts: OlderReceipts,
    now: Timestamp,
) -> QueryResult<()> {
    erase_staff_texts::erase_held_texts(conn, deleted).await?;
    erase_staff_texts::erase_receipts(conn, deleted, now).await?;
    older_receipts.erase(conn, deleted, now).await?;

    erase_text_bodies(conn, deleted.to_vec()).await?;
    reassign_bundles(conn, deleted.to_vec()).await?;
    reassign_links(conn, deleted.to_vec()).await?;

    purge_dependent_rows(conn, deleted.to_vec()).await
}

/// The IDs and payloads of the outbox's events that mention a chat, oldest first.
pub(crate) async fn events_about(
    conn: &mut Conn,
    chat: ConversationId,
) -> QueryResult<Vec<(EventId, Vec<u8>)>> {
    let events = outbox::table.filter(payload_contains!(chat.to_string()));
    events.order(outbox::id).select((outbox::id, outbox::payload)).load(conn).await
}

/// Deletes pending events and marks them as recorded, since the broker may still deliver them.
async fn erase_events(conn: &mut Conn, conversations: Vec<String>, now: Timestamp) -> QueryResult<()> {
    let mut query = diesel::delete(outbox::table).into_boxed();
    for id in conversations {
        query = query.or_filter(payload_contains!(id));
    }
    let erased: Vec<EventId> = query.returning(outbox::id).get_results(conn).await?;
    events::insert_consumed(conn, NOTIFIER, &erased, now).await?;
    Ok(())
}

/// Dead letters could not be parsed, so they are searched for any trace of the customer.
async fn erase_dead_letters(
    conn: &mut Conn,
    conversations: Vec<String>,
    contacts: Vec<Contact>,
) -> QueryResult<()> {
    let emails = contacts.iter().filter_map(|(email, _)| email.clone()).filter(|email| email.contains('@'));
    let has_number = |phone: &String| phone.chars().filter(char::is_ascii_digit).count() >= PHONE_MIN_DIGITS;
    let phones = contacts.iter().filter_map(|(_, phone)| phone.clone()).filter(has_number);
    let traces: Vec<String> = conversations.into_iter().chain(emails).chain(phones).collect();

    let mut candidates = dead_letters::table.select((dead_letters::id, dead_letters::payload)).into_boxed();
    for trace in &traces {
        candidates = candidates.or_filter(payload_contains!(trace.clone()));
    }
    let candidates: Vec<(DeadLetterId, Vec<u8>)> = candidates.load(conn).await?;

    let matching = candidates
        .into_iter()
        .filter(|(_, payload)| traces.iter().any(|trace| payload_mentions(payload, trace)));
    let matching: Vec<DeadLetterId> = matching.map(|(id, _)| id).collect();
    diesel::delete(dead_letters::table.filter(dead_letters::id.eq_any(matching))).execute(conn).await?;
    Ok(())
}

/// Whether a payload contains `text` other than as a suffix: `ann@example.com` is not `joann@example.com`.
fn payload_mentions(payload: &[u8], text: &str) -> bool {
    let found = payload.windows(text.len()).enumerate().filter(|(_, window)| *window == text.as_bytes());
    found.into_iter().any(|(at, _)| at == 0 || !payload[at - 1].is_ascii_alphanumeric())
}

/// Blanks the body of every text that mentioned these chats, bundles included.
async fn erase_text_bodies(conn: &mut Conn, keys: Vec<ConversationId>) -> QueryResult<()> {
    let shared: Vec<Vec<u8>> = link_chats::table
        .filter(link_chats::conversation_id.eq_any(keys.clone()))
        .select(link_chats::token_hash)
        .load(conn)
        .await?;
    let linked: Vec<DeliveryId> = links::table
        .filter(links::conversation_id.eq_any(keys.clone()).or(links::token_hash.eq_any(shared)))
        .select(links::attempt_id)
        .load(conn)
        .await?;

    // Links are deleted long before texts, so also follow `bundled_with`.
    let bundle_ids: Vec<Option<DeliveryId>> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(keys.clone()))
        .select(deliveries::bundled_with)
        .load(conn)
        .await?;
    let bundle_ids: Vec<DeliveryId> = bundle_ids.into_iter().flatten().collect();

    let own = deliveries::table.filter(deliveries::conversation_id.eq_any(keys)).select(deliveries::id);

    // Joined with `OR`, these conditions would make both databases read every text.
    let blank = || diesel::update(attempts::table).set(attempts::body.eq(""));
    blank().filter(attempts::id.eq_any(linked)).execute(conn).await?;
    blank().filter(attempts::delivery_id.eq_any(bundle_ids)).execute(conn).await?;
    blank().filter(attempts::delivery_id.eq_any(own)).execute(conn).await?;
    Ok(())
}

/// Moves each bundle that also covers other customers to one of them, so that its status and retries survive.
async fn reassign_bundles(conn: &mut Conn, keys: Vec<ConversationId>) -> QueryResult<()> {
    let member = diesel::alias!(deliveries as member);
    let members = member.filter(member.field(deliveries::bundled_with).eq(deliveries::id.nullable()));
    let bundles: Vec<DeliveryId> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(keys.clone()))
        .filter(diesel::dsl::exists(members.select(member.field(deliveries::id))))
        .select(deliveries::id)
        .load(conn)
        .await?;

    for text in bundles {
        let bundled: Vec<DeliveryId> = deliveries::table
            .filter(deliveries::bundled_with.eq(text))
            .filter(deliveries::conversation_id.ne_all(keys.clone()))
            .select(deliveries::id)
            .load(conn)
            .await?;

        // Prefer the successor with the fewest attempts, since those are deleted with it.
        let successor =
            lock_deliveries(conn, bundled).await?.into_iter().min_by_key(|successor| successor.attempts);
        if let Some(successor) = successor {
            reassign_delivery(conn, text, successor.id).await?;
        }
    }
    Ok(())
}

/// Moves the notice from `successor` onto the delivery `text`, then deletes `successor`.
async fn reassign_delivery(conn: &mut Conn, text: DeliveryId, successor: DeliveryId) -> QueryResult<()> {
    let columns = (
        deliveries::event_id,
        deliveries::conversation_id,
        deliveries::kind,
        deliveries::priority,
        deliveries::facts,
        deliveries::created_at,
        deliveries::due_at,
    );
    type NoticeColumns = (EventId, Option<ConversationId>, String, i32, SqlJson, Timestamp, Timestamp);
    let successor = deliveries::table.find(successor);
    let (event_id, conversation_id, kind, priority, facts, created_at, due_at): NoticeColumns =
        successor.select(columns).first(conn).await?;
    diesel::delete(successor).execute(conn).await?;

    diesel::update(deliveries::table.find(text))
        .set((
            deliveries::event_id.eq(event_id),
            deliveries::conversation_id.eq(conversation_id),
            deliveries::kind.eq(kind),
            deliveries::priority.eq(priority),
            deliveries::facts.eq(facts),
            deliveries::created_at.eq(created_at),
            deliveries::due_at.eq(due_at),
        ))
        .execute(conn)
        .await?;
    Ok(())
}

/// Keeps links working for the other chats that they open.
async fn reassign_links(conn: &mut Conn, keys: Vec<ConversationId>) -> QueryResult<()> {
    let others: Vec<(Vec<u8>, ConversationId)> = link_chats::table
        .inner_join(links::table.on(links::token_hash.eq(link_chats::token_hash)))
        .filter(links::conversation_id.eq_any(keys.clone()))
        .filter(link_chats::conversation_id.ne_all(keys))
        .order((link_chats::token_hash, link_chats::conversation_id))
        .select((link_chats::token_hash, link_chats::conversation_id))
        .load(conn)
        .await?;
    let first_of_each: BTreeMap<Vec<u8>, ConversationId> = others.into_iter().rev().collect();
    for (token, chat) in first_of_each {
        diesel::update(links::table.find(&token)).set(links::conversation_id.eq(chat)).execute(conn).await?;
        diesel::delete(link_chats::table.find((&token, chat))).execute(conn).await?;
    }
    Ok(())
}

/// Messages, notes, and jobs are not listed here: they are deleted by cascade.
async fn purge_dependent_rows(conn: &mut Conn, ids: Vec<ConversationId>) -> QueryResult<()> {
    audit::erase_outcomes(conn, &ids).await?;

    let notices = deliveries::table.filter(deliveries::conversation_id.eq_any(ids.clone()));
    diesel::delete(notices).execute(conn).await?;
    let jobs = outbound_jobs::table.filter(outbound_jobs::conversation_id.eq_any(ids.clone()));
    diesel::delete(jobs).execute(conn).await?;
    let opened = links::table.filter(links::conversation_id.eq_any(ids.clone()));
    diesel::delete(opened).execute(conn).await?;
    let shared = link_chats::table.filter(link_chats::conversation_id.eq_any(ids.clone()));
    diesel::delete(shared).execute(conn).await?;
    let open = opened_chats::table.filter(opened_chats::conversation_id.eq_any(ids.clone()));
    diesel::delete(open).execute(conn).await?;
    let keys = visitor_keys::table.filter(visitor_keys::conversation_id.eq_any(ids.clone()));
    diesel::delete(keys).execute(conn).await?;
    let present = visitor_presence::table.filter(visitor_presence::conversation_id.eq_any(ids));
    diesel::delete(present).execute(conn).await?;
    Ok(())
}
