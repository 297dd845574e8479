//! Queues webhook and transcript jobs in the same transaction as the change that triggers them.

use std::collections::BTreeSet;
use std::time::Duration;

use deskbell_domain::connections::hook::{HookEvent, TEST};
use deskbell_domain::connections::transcript::{
    ASKED_A_DAY, AskedBy, OF_CHAT_A_DAY, OF_CHAT_AN_HOUR, TO_ADDRESS_A_DAY,
};
use deskbell_domain::conversations::body::is_same_mailbox;
use deskbell_domain::delivery::Delivery;
use deskbell_domain::{ConversationId, HookId, ManualClock, OutgoingId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::conversations::{change, conversation};
use super::reaching::silenced;
use super::{Conn, audit, extras, hooks, sections};
use crate::model::admin::AuditEntry;
use crate::model::connection::{Listener, TranscriptAsked};
use crate::schema::outgoing;

const REPEATED_WITHIN: Duration = Duration::from_secs(120);
const HOUR: Duration = Duration::from_secs(3_600);
const DAY: Duration = Duration::from_secs(86_400);

#[derive(Clone, Copy)]
enum To<'a> {
    Hook(HookId),
    Address(&'a str),
}

async fn insert(
    conn: &mut Conn,
    to: To<'_>,
    event: &str,
    chat: Option<ConversationId>,
    now: Timestamp,
) -> QueryResult<OutgoingId> {
    let (hook, address) = match to {
        To::Hook(id) => (Some(id), None),
        To::Address(address) => (None, Some(address)),
    };
    let id = OutgoingId::mint(&ManualClock::new(now));
    let row = (
        outgoing::id.eq(id),
        outgoing::hook_id.eq(hook),
        outgoing::address.eq(address),
        outgoing::event.eq(event),
        outgoing::conversation_id.eq(chat),
        outgoing::next_at.eq(now),
        outgoing::created_at.eq(now),
    );
    diesel::insert_into(outgoing::table).values(row).on_conflict_do_nothing().execute(conn).await.map(|_| id)
}

async fn tell(
    conn: &mut Conn,
    listeners: &[Listener],
    event: HookEvent,
    chat: ConversationId,
    now: Timestamp,
) -> QueryResult<()> {
    for listener in listeners.iter().filter(|listener| listener.events.contains(&event)) {
        insert(conn, To::Hook(listener.id), event.as_str(), Some(chat), now).await?;
    }
    Ok(())
}

pub(super) async fn event(
    conn: &mut Conn,
    event: HookEvent,
    chat: ConversationId,
    now: Timestamp,
) -> QueryResult<()> {
    let listeners = hooks::listeners(conn).await?;
    tell(conn, &listeners, event, chat, now).await
}

/// Queues webhooks for planned deliveries, which exist even if no one is texted. Runs no query without
/// listeners.
pub(crate) async fn with_notices(
    conn: &mut Conn,
    listeners: &[Listener],
    planned: &[Delivery],
    now: Timestamp,
) -> QueryResult<()> {
    let raised: BTreeSet<_> = planned
        .iter()
        .filter_map(|notice| Some((notice.conversation_id?, notice.facts.hook_event?)))
        .collect();
    for (chat, event) in raised {
        tell(conn, listeners, event, chat, now).await?;
    }
    Ok(())
}

/// Runs after a person closes the chat. The chat must be locked.
pub(crate) async fn closed(
    conn: &mut Conn,
    id: ConversationId,
    asks: bool,
    now: Timestamp,
) -> QueryResult<()> {
    let (known, (settings, _)) = (extras::of_one(conn, id).await?, sections::after_chat(conn).await?);
    if known.imported_at.is_some() {
        return Ok(());
    }
    if known.asked_at.is_some() {
        extras::end_question(conn, id).await?;
    } else if asks && settings.ask_rating && is_answered(conn, id).await? {
        extras::ask(conn, id, now).await?;
    }
    if let Some(address) = &settings.copies_to {
        insert(conn, To::Address(address), AskedBy::Setting.as_str(), Some(id), now).await?;
    }
    event(conn, HookEvent::Closed, id, now).await
}

/// Always false for a blocked chat.
pub(super) async fn is_answered(conn: &mut Conn, id: ConversationId) -> QueryResult<bool> {
    Ok(conversation::find(conn, id)
        .await?
        .is_some_and(|chat| chat.first_reply_at.is_some() && !chat.is_blocked))
}

pub(crate) async fn test(conn: &mut Conn, id: HookId, now: Timestamp) -> QueryResult<OutgoingId> {
    insert(conn, To::Hook(id), TEST, None, now).await
}

pub(crate) async fn mail(
    conn: &mut Conn,
    id: ConversationId,
    address: &str,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        insert(conn, To::Address(address), AskedBy::Agent.as_str(), Some(id), entry.at).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}

pub(crate) async fn ask(
    conn: &mut Conn,
    id: ConversationId,
    address: &str,
    now: Timestamp,
) -> QueryResult<TranscriptAsked> {
    in_transaction!(conn, async |conn| {
        change::lock(conn, id).await?;
        if !(sections::after_chat(conn).await?.0.customer_transcripts && is_answered(conn, id).await?) {
            return Ok(TranscriptAsked::NotOffered);
        }
        let today: Vec<(Option<ConversationId>, Option<String>, Timestamp)> = outgoing::table
            .filter(outgoing::hook_id.is_null().and(outgoing::id.gt(OutgoingId::lowest_at(now.minus(DAY)))))
            .filter(outgoing::event.eq(AskedBy::Customer.as_str()))
            .select((outgoing::conversation_id, outgoing::address, outgoing::created_at))
            .load(conn)
            .await?;
        let is_to = |to: &Option<String>| to.as_deref() == Some(address);
        let of_chat = || today.iter().filter(|(chat, _, at)| *chat == Some(id) && now.since(*at) < HOUR);
        // Treat this as a retry after a lost response.
        if of_chat().any(|(_, to, at)| is_to(to) && now.since(*at) < REPEATED_WITHIN) {
            return Ok(TranscriptAsked::OnItsWay);
        }
        // Don't reveal to visitors whether an address has unsubscribed.
        if of_chat().count() >= OF_CHAT_AN_HOUR
            || today.len() >= ASKED_A_DAY
            || today.iter().filter(|(chat, ..)| *chat == Some(id)).count() >= OF_CHAT_A_DAY
            || today
                .iter()
                .filter_map(|(_, to, _)| to.as_deref())
                .filter(|to| is_same_mailbox(to, address))
                .count()
                >= TO_ADDRESS_A_DAY
            || !silenced::among(conn, vec![address.to_owned()]).await?.is_empty()
        {
            return Ok(TranscriptAsked::TooOften);
        }
        insert(conn, To::Address(address), AskedBy::Customer.as_str(), Some(id), now).await?;
        Ok(TranscriptAsked::OnItsWay)
    })
    .await
}
