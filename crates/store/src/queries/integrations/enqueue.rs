//! Queues webhook and transcript jobs in the same transaction as the change that triggers them.

use std::collections::BTreeSet;
use std::time::Duration;

use deskbell_domain::conversations::message_input::is_same_mailbox;
use deskbell_domain::delivery::Delivery;
use deskbell_domain::integrations::transcript::{
    MAX_PER_ADDRESS_PER_DAY, MAX_PER_CHAT_PER_DAY, MAX_PER_CHAT_PER_HOUR, MAX_REQUESTS_PER_DAY, RequestedBy,
};
use deskbell_domain::integrations::webhooks::{TEST_EVENT, WebhookEvent};
use deskbell_domain::{ConversationId, ManualClock, OutboundJobId, Timestamp, WebhookId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::{chat_extras, conversation};
use super::offline_replies::suppressions;
use super::{Conn, audit, settings_sections, webhooks};
use crate::model::integration::{TranscriptRequestOutcome, WebhookSubscription};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::outbound_jobs;

const DEDUPE_WINDOW: Duration = Duration::from_secs(120);
const HOUR: Duration = Duration::from_secs(3_600);
const DAY: Duration = Duration::from_secs(86_400);

#[derive(Clone, Copy)]
enum Target<'a> {
    Webhook(WebhookId),
    Address(&'a str),
}

async fn insert(
    conn: &mut Conn,
    to: Target<'_>,
    event: &str,
    chat: Option<ConversationId>,
    now: Timestamp,
) -> QueryResult<OutboundJobId> {
    let (webhook, address) = match to {
        Target::Webhook(id) => (Some(id), None),
        Target::Address(address) => (None, Some(address)),
    };

    let id = OutboundJobId::mint(&ManualClock::new(now));
    let row = (
        outbound_jobs::id.eq(id),
        outbound_jobs::hook_id.eq(webhook),
        outbound_jobs::address.eq(address),
        outbound_jobs::event.eq(event),
        outbound_jobs::conversation_id.eq(chat),
        outbound_jobs::next_at.eq(now),
        outbound_jobs::created_at.eq(now),
    );
    diesel::insert_into(outbound_jobs::table)
        .values(row)
        .on_conflict_do_nothing()
        .execute(conn)
        .await
        .map(|_| id)
}

async fn for_listeners(
    conn: &mut Conn,
    listeners: &[WebhookSubscription],
    event: WebhookEvent,
    chat: ConversationId,
    now: Timestamp,
) -> QueryResult<()> {
    for listener in listeners.iter().filter(|listener| listener.events.contains(&event)) {
        insert(conn, Target::Webhook(listener.id), event.as_str(), Some(chat), now).await?;
    }
    Ok(())
}

pub(crate) async fn event(
    conn: &mut Conn,
    event: WebhookEvent,
    chat: ConversationId,
    now: Timestamp,
) -> QueryResult<()> {
    let listeners = webhooks::listeners(conn).await?;
    for_listeners(conn, &listeners, event, chat, now).await
}

/// Queues webhooks for planned deliveries, which exist even if no one is texted. Runs no query without
/// listeners.
pub(crate) async fn for_notices(
    conn: &mut Conn,
    listeners: &[WebhookSubscription],
    planned: &[Delivery],
    now: Timestamp,
) -> QueryResult<()> {
    let raised: BTreeSet<_> = planned
        .iter()
        .filter_map(|notice| Some((notice.conversation_id?, notice.facts.chat()?.webhook_event?)))
        .collect();
    for (chat, event) in raised {
        for_listeners(conn, listeners, event, chat, now).await?;
    }
    Ok(())
}

/// Runs after a person closes the chat. The chat must be locked.
pub(crate) async fn on_close(
    conn: &mut Conn,
    id: ConversationId,
    ask_rating: bool,
    now: Timestamp,
) -> QueryResult<()> {
    let current = chat_extras::find(conn, id).await?;
    let (settings, _) = settings_sections::post_chat_settings(conn).await?;
    if current.imported_at.is_some() {
        return Ok(());
    }

    if current.asked_at.is_some() {
        chat_extras::end_rating_request(conn, id).await?;
    } else if ask_rating && settings.ask_rating && has_reply(conn, id).await? {
        chat_extras::request_rating(conn, id, now).await?;
    }

    if let Some(address) = &settings.copies_to {
        insert(conn, Target::Address(address), RequestedBy::Setting.as_str(), Some(id), now).await?;
    }
    event(conn, WebhookEvent::Closed, id, now).await
}

/// Always false for a blocked chat.
pub(super) async fn has_reply(conn: &mut Conn, id: ConversationId) -> QueryResult<bool> {
    Ok(conversation::conversation(conn, id)
        .await?
        .is_some_and(|chat| chat.first_reply_at.is_some() && !chat.is_blocked))
}

pub(crate) async fn enqueue_test_webhook(
    conn: &mut Conn,
    id: WebhookId,
    now: Timestamp,
) -> QueryResult<OutboundJobId> {
    insert(conn, Target::Webhook(id), TEST_EVENT, None, now).await
}

pub(crate) async fn enqueue_transcript(
    conn: &mut Conn,
    id: ConversationId,
    address: &str,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        insert(conn, Target::Address(address), RequestedBy::Agent.as_str(), Some(id), entry.at).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}

pub(crate) async fn request_transcript(
    conn: &mut Conn,
    id: ConversationId,
    address: &str,
    now: Timestamp,
) -> QueryResult<TranscriptRequestOutcome> {
    in_transaction!(conn, async |conn| {
        conversation::lock(conn, id).await?;
        let (settings, _) = settings_sections::post_chat_settings(conn).await?;
        let is_offered = settings.customer_transcripts && has_reply(conn, id).await?;
        if !is_offered {
            return Ok(TranscriptRequestOutcome::NotOffered);
        }

        let today: Vec<(Option<ConversationId>, Option<String>, Timestamp)> = outbound_jobs::table
            .filter(
                outbound_jobs::hook_id
                    .is_null()
                    .and(outbound_jobs::id.gt(OutboundJobId::lowest_at(now.minus(DAY)))),
            )
            .filter(outbound_jobs::event.eq(RequestedBy::Customer.as_str()))
            .select((outbound_jobs::conversation_id, outbound_jobs::address, outbound_jobs::created_at))
            .load(conn)
            .await?;

        let is_to = |to: &Option<String>| to.as_deref() == Some(address);
        let recent_in_chat =
            || today.iter().filter(|(chat, _, at)| *chat == Some(id) && now.since(*at) < HOUR);
        // Treat this as a retry after a lost response.
        if recent_in_chat().any(|(_, to, at)| is_to(to) && now.since(*at) < DEDUPE_WINDOW) {
            return Ok(TranscriptRequestOutcome::Queued);
        }

        let count_in_chat = || today.iter().filter(|(chat, ..)| *chat == Some(id)).count();
        let count_to_mailbox = || {
            today
                .iter()
                .filter_map(|(_, to, _)| to.as_deref())
                .filter(|to| is_same_mailbox(to, address))
                .count()
        };
        let is_over_limit = recent_in_chat().count() >= MAX_PER_CHAT_PER_HOUR
            || today.len() >= MAX_REQUESTS_PER_DAY
            || count_in_chat() >= MAX_PER_CHAT_PER_DAY
            || count_to_mailbox() >= MAX_PER_ADDRESS_PER_DAY;
        // Don't reveal to visitors whether an address has unsubscribed.
        if is_over_limit || suppressions::is_suppressed(conn, address, None).await? {
            return Ok(TranscriptRequestOutcome::LimitReached);
        }

        insert(conn, Target::Address(address), RequestedBy::Customer.as_str(), Some(id), now).await?;
        Ok(TranscriptRequestOutcome::Queued)
    })
    .await
}
