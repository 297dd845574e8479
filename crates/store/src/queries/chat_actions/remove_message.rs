//! Removes one message's words and files, and every copy of them. Unlike deleting the chat, it cancels no staff
//! notification and revokes no link.

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::conversations::removal::{MESSAGE_REMOVED, Redactor, body_after_removal};
use deskbell_domain::delivery::{Delivery, DeliveryState};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{ConversationId, DeliveryId, EventId, MessageId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use serde_json::json;

use super::conversations::{conversation, erase, lifecycle};
use super::notices::lock_due::lock_deliveries;
use super::offline_replies::{reachability, unseen_replies};
use super::{Conn, audit, ended_waits, events, first_response, search_index};
use crate::model::conversation::{Conversation, Message};
use crate::model::delivery_lease::NOTIFIER;
use crate::model::removal::{RemoveMessage, RemovedMessage};
use crate::run_query::RunQueryDsl;
use crate::schema::{
    attempts, deliveries, files, form_submissions, messages, outbound_jobs, outbox, receipt_chats,
};
use crate::sql::SqlJson;

pub(crate) async fn message(
    conn: &mut Conn,
    chat: ConversationId,
    id: MessageId,
) -> QueryResult<Option<Message>> {
    let found = messages::table.filter(messages::conversation_id.eq(chat).and(messages::id.eq(id)));
    found.select(Message::as_select()).first(conn).await.optional()
}

pub(crate) async fn removed_seqs(conn: &mut Conn, chat: ConversationId) -> QueryResult<Vec<i64>> {
    let removed =
        messages::table.filter(messages::conversation_id.eq(chat).and(messages::removed_at.is_not_null()));
    removed.order(messages::seq).select(messages::seq).load(conn).await
}

pub(crate) async fn remove_message_once(
    conn: &mut Conn,
    request: &RemoveMessage<'_>,
) -> QueryResult<Option<RemovedMessage>> {
    in_transaction!(conn, async |conn| {
        let Some(chat) = conversation::lock(conn, request.chat).await? else { return Ok(None) };
        let Some(message) = message(conn, chat.id, request.id).await? else { return Ok(None) };
        if !message.can_be_removed() {
            return Ok(Some(RemovedMessage { message, was_sent: false }));
        }

        let now = request.entry.at;
        let by_default = ended_waits::preview_removal(conn, &message, now).await?.needs_reply;
        let had_arrived = ended_waits::has_arrived(conn, &chat, &message).await?;
        let removed = blank(conn, &message, now).await?;
        forget_copies(conn, &message).await?;

        // Events go first. That waits for one that's being recorded, so that its deliveries are found next.
        let redactor = redactor_for(conn, &message).await?;
        if message.author == Author::Visitor {
            reissue_pending_events(conn, request, &redactor).await?;
        }
        let changed = redact_deliveries(conn, &message, &redactor).await?;
        let was_sent = changed.iter().any(has_gone_to_customer);

        if message.author == Author::Agent {
            reachability::schedule_check(conn, chat.id, Some(now), now).await?;
            let needs_reply = request.needs_reply.unwrap_or(by_default);
            ended_waits::settle(conn, &chat, &message, needs_reply, now).await?;
            drop_failure(conn, &chat, &changed, now).await?;

            // A wrong reply is no response, even if the customer answered it or the right one followed.
            let was_mistake = request.needs_reply.unwrap_or(
                ended_waits::is_likely_mistake(&message, now)
                    || first_response::is_unanswered(conn, &chat).await?,
            );
            if was_mistake || !had_arrived {
                first_response::discount(conn, &chat, &message, now).await?;
            }
        }

        // Colleagues need to know whether a removed gate code got out.
        let mut entry = request.entry.clone();
        let was_seen = message.author == Author::Agent && chat.seen_by_visitor >= message.seq;
        entry.detail["was_received"] = json!(was_sent || was_seen);
        audit::write_audit(conn, &entry).await?;

        Ok(Some(RemovedMessage { message: removed, was_sent }))
    })
    .await
}

/// The sweeper deletes the files once they belong to no chat.
async fn blank(conn: &mut Conn, message: &Message, now: Timestamp) -> QueryResult<Message> {
    let attached = files::conversation_id.eq(message.conversation_id).and(files::seq.eq(message.seq));
    let detached = files::conversation_id.eq(None::<ConversationId>);
    diesel::update(files::table.filter(attached)).set(detached).execute(conn).await?;

    diesel::update(messages::table.find((message.conversation_id, message.seq)))
        .set((
            messages::body.eq(body_after_removal(&message.body)),
            messages::files.eq(None::<String>),
            messages::removed_at.eq(now),
        ))
        .returning(Message::as_returning())
        .get_result(conn)
        .await
}

/// The search index, webhooks, and emailed transcripts are built again from the chat.
async fn forget_copies(conn: &mut Conn, message: &Message) -> QueryResult<()> {
    let chat = message.conversation_id;
    search_index::queue_message(conn, chat, message.seq).await?;

    let jobs = outbound_jobs::table.filter(outbound_jobs::conversation_id.eq(chat));
    diesel::update(jobs).set(outbound_jobs::body.eq(None::<String>)).execute(conn).await?;

    // The row stays, so that a retry of the form is still recognized.
    if message.seq == 1 {
        let no_answers = form_submissions::sample.eq(SqlJson(json!({})));
        diesel::update(form_submissions::table.find(chat)).set(no_answers).execute(conn).await?;
    }
    Ok(())
}

/// Quotes are found by their words, so one of a message that was sent twice stays until both are removed.
async fn redactor_for(conn: &mut Conn, removed: &Message) -> QueryResult<Redactor> {
    let twins = messages::table
        .filter(messages::conversation_id.eq(removed.conversation_id))
        .filter(messages::author.eq(removed.author).and(messages::body.eq(&removed.body)));
    let has_twin: bool = diesel::select(diesel::dsl::exists(twins)).get_result(conn).await?;
    Ok(Redactor::new(if has_twin { "" } else { &removed.body }))
}

/// The broker's copy of an event can't be edited. It's marked as consumed, and a redacted event takes its place.
async fn reissue_pending_events(
    conn: &mut Conn,
    request: &RemoveMessage<'_>,
    redactor: &Redactor,
) -> QueryResult<()> {
    let now = request.entry.at;
    for (id, payload) in erase::events_about(conn, request.chat).await? {
        let Some(redacted) = deskbell_events::chat::redacted(request.clock, &payload, redactor) else {
            continue;
        };

        diesel::delete(outbox::table.find(id)).execute(conn).await?;
        let newly_consumed: Vec<EventId> = events::insert_consumed(conn, NOTIFIER, &[id], now).await?;
        if !newly_consumed.is_empty() {
            events::insert_outbox(conn, &redacted.into(), now, now).await?;
        }
    }
    Ok(())
}

/// Returns the deliveries that held the message, as they are now.
async fn redact_deliveries(
    conn: &mut Conn,
    message: &Message,
    redactor: &Redactor,
) -> QueryResult<Vec<Delivery>> {
    let chat = message.conversation_id;
    let own = deliveries::table.filter(deliveries::conversation_id.eq(chat));
    let mut ids: Vec<DeliveryId> = own.select(deliveries::id).load(conn).await?;

    let receipts = receipt_chats::table.filter(receipt_chats::conversation_id.eq(chat));
    let mentioning =
        deliveries::table.filter(deliveries::event_id.eq_any(receipts.select(receipt_chats::event_id)));
    ids.extend(mentioning.select(deliveries::id).load::<DeliveryId>(conn).await?);

    // The lock keeps a notifier from sending one while it's being changed.
    let mut changed = Vec::new();
    for mut delivery in lock_deliveries(conn, ids).await? {
        // Only these quote a reply. Anywhere else, the same words are the customer's.
        let quotes_replies = matches!(delivery.kind, NoticeKind::ReplyReceipt | NoticeKind::ChatClaimed);
        let may_quote = message.author == Author::Visitor || quotes_replies;
        let has_changed = if delivery.is_to_customer() {
            unseen_replies::leave_out(conn, &mut delivery, message).await?
        } else {
            may_quote && delivery.facts.redact(redactor)
        };

        if has_changed {
            save_redacted(conn, &delivery).await?;
            changed.push(delivery);
        }
    }
    Ok(changed)
}

pub(super) fn has_gone_to_customer(delivery: &Delivery) -> bool {
    use DeliveryState::{Failed, Ready, Suppressed, Undelivered};

    delivery.is_to_customer() && !matches!(delivery.state, Ready | Suppressed | Failed | Undelivered)
}

/// Texts that have gone out are replaced whole, since their words were transliterated and cut to fit.
async fn save_redacted(conn: &mut Conn, delivery: &Delivery) -> QueryResult<()> {
    let facts = deliveries::facts.eq(SqlJson(json!(delivery.facts)));
    diesel::update(deliveries::table.find(delivery.id)).set(facts).execute(conn).await?;

    let senders: Vec<DeliveryId> = delivery.bundled_with.into_iter().chain([delivery.id]).collect();
    let sent = attempts::table.filter(attempts::delivery_id.eq_any(senders));
    diesel::update(sent).set(attempts::body.eq(MESSAGE_REMOVED)).execute(conn).await.map(drop)
}

/// Staff aren't asked to call about an undelivered reply that no longer exists.
async fn drop_failure(
    conn: &mut Conn,
    chat: &Conversation,
    changed: &[Delivery],
    now: Timestamp,
) -> QueryResult<()> {
    let is_emptied =
        |text: &Delivery| text.has_only_removed_replies() && text.reply_seq() == chat.undelivered_seq;
    if !changed.iter().any(is_emptied) {
        return Ok(());
    }

    // The mark also stands for any later reply that failed.
    if unseen_replies::replies_after(conn, chat.id, chat.undelivered_seq).await?.is_empty() {
        lifecycle::lock_and_apply(conn, chat.id, Event::FailedReplyRemoved, now).await?;
    }
    Ok(())
}
