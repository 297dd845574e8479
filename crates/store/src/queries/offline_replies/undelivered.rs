//! Handles undelivered replies. A failed text falls back to email. If that fails too, the chat needs a reply
//! again and staff are asked to call.

use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::delivery::{Delivery, DeliveryReason};
use deskbell_domain::notice_facts::Content;
use deskbell_domain::offline_replies::UndeliveredReply;
use deskbell_domain::offline_replies::failure_recovery::{ChatAfterFailure, may_fall_back_to_email};
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, Timestamp};
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::Bool;

use super::conversations::{conversation, handling, lifecycle};
use super::notices::enqueue::{enqueue, planning_context};
use super::notices::linked_chats;
use super::{Conn, reachability, suppressions};
use crate::model::conversation::Conversation;
use crate::model::delivery::delivery_columns;
use crate::model::offline_reply::OptOutReason;
use crate::run_query::RunQueryDsl;
use crate::schema::{customer_contacts, deliveries, messages};

/// Must match the condition of the partial index `deliveries_missed_customer`.
const IS_UNDELIVERED: &str = "kind = 'customer_answer' AND state IN ('failed', 'undelivered', 'unknown', 'suppressed') \
    AND acknowledged_at IS NULL";

/// How many of a customer's messages are searched for a number to call.
const SEARCHED_MESSAGES: i64 = 20;

pub(crate) async fn undelivered_replies(conn: &mut Conn, limit: i64) -> QueryResult<Vec<Delivery>> {
    let missed = deliveries::table.filter(sql::<Bool>(IS_UNDELIVERED)).order(deliveries::id);
    missed.limit(limit).select(delivery_columns()).load(conn).await
}

pub(crate) async fn follow_up_undelivered(
    conn: &mut Conn,
    text: &Delivery,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let locked = match text.conversation_id {
            Some(id) => reachability::lock(conn, id).await?,
            None => None,
        };
        let missed = deliveries::table.find(text.id).filter(sql::<Bool>(IS_UNDELIVERED));
        let acknowledged = deliveries::acknowledged_at.eq(Some(clock.now()));
        let is_first = diesel::update(missed).set(acknowledged).execute(conn).await? > 0;
        if !is_first {
            return Ok(());
        }
        let Some((chat, _)) = locked else { return Ok(()) };

        let seq = text.reply_seq();
        let reason = text.reason.unwrap_or(DeliveryReason::CarrierRefused);
        if reason == DeliveryReason::OptedOut {
            suppressions::set(conn, &text.phone, Some(OptOutReason::Stopped), text.created_at, clock.now())
                .await?;
        }
        if reason == DeliveryReason::BadNumber {
            let landline = customer_contacts::landline_phone.eq(&text.phone);
            diesel::update(reachability::row(chat.id)).set(landline).execute(conn).await?;
        }

        let state = ChatAfterFailure {
            is_closed: chat.status == ConversationStatus::Closed,
            has_contact_details: chat.phone.is_some() || chat.email.is_some(),
            last_seq: chat.last_seq,
            seen_by_visitor: chat.seen_by_visitor,
        };
        if !state.still_needs(text) || chat.is_blocked || chat.has_undelivered_reply() {
            return Ok(());
        }
        if fall_back_to_email(conn, &chat, text, clock, default_country).await? {
            return Ok(());
        }

        // A script's failure mustn't disturb a wait or an emergency. The delivery log still shows it.
        let is_automated = text.facts.reply().is_some_and(|reply| reply.is_automated);
        if is_automated && (chat.open_wait().is_some() || chat.is_urgent(clock.now())) {
            return Ok(());
        }

        // The mark only counts while it is above `seen_by_visitor`.
        let undelivered_seq = seq.max(chat.seen_by_visitor + 1);
        mark(conn, &chat, undelivered_seq, reason, clock.now()).await?;
        let chat = Conversation { undelivered_seq, ..chat };
        notify_staff(conn, &chat, seq, clock, default_country).await
    })
    .await
}

/// Returns whether an email was queued.
async fn fall_back_to_email(
    conn: &mut Conn,
    chat: &Conversation,
    text: &Delivery,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<bool> {
    if !may_fall_back_to_email(text) {
        return Ok(false);
    }

    let setup = planning_context(conn, default_country).await?;
    let to = reachability::destination(conn, &setup, None, chat.email.as_deref(), None).await?;
    if to.is_err() {
        return Ok(false);
    }

    let email =
        reachability::enqueue_delivery(conn, chat, text.kind, text.facts.clone(), to, &setup, clock).await?;
    let if_still_latest = reachability::row(chat.id).filter(customer_contacts::delivery_id.eq(text.id));
    diesel::update(if_still_latest).set(customer_contacts::delivery_id.eq(email)).execute(conn).await?;
    Ok(true)
}

/// Marks a locked chat as needing a reply. If the caller doesn't call [`notify_staff`], admin-api will.
pub(crate) async fn mark(
    conn: &mut Conn,
    chat: &Conversation,
    seq: i64,
    reason: DeliveryReason,
    now: Timestamp,
) -> QueryResult<()> {
    if chat.is_blocked {
        return Ok(());
    }
    lifecycle::apply(conn, chat, Event::ReplyFailed { seq }, now).await?;
    let reason = customer_contacts::undelivered_reason.eq(reason);
    // If the chat is already marked undelivered, notify again only when it gets its first number.
    let needs_notice = (!chat.has_undelivered_reply() || chat.phone.is_none())
        .then_some(customer_contacts::needs_staff_notice.eq(true));
    diesel::update(reachability::row(chat.id)).set((reason, needs_notice)).execute(conn).await.map(drop)
}

/// Plans staff notices, which are dropped if someone handles the chat before they're due.
pub(crate) async fn notify_staff(
    conn: &mut Conn,
    chat: &Conversation,
    seq: i64,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    diesel::update(reachability::row(chat.id))
        .set(customer_contacts::needs_staff_notice.eq(false))
        .execute(conn)
        .await?;

    let Some(reply) = conversation::messages(conn, chat.id, seq - 1, 1).await?.messages.pop() else {
        return Ok(());
    };
    let opening = conversation::opening_words(conn, chat).await?;
    let setup = planning_context(conn, default_country).await?;
    let now = clock.now();
    let is_urgent = chat.is_urgent(now);
    let urgent =
        conversation::urgent_message(conn, chat).await?.map(|message| message.body_with_file_labels());

    // An emergency stays with its claimant, so the rest of the team isn't woken.
    let owner = handling::owner(conn, chat, now).await?;
    let claimant = if owner.is_claimed() && is_urgent { owner.handler() } else { None };
    let claimant = claimant.and_then(|id| setup.recipients.iter().find(|person| person.is_teammate(id)));

    let messages = latest_customer_messages(conn, chat).await?;
    let undelivered = UndeliveredReply {
        seq: chat.undelivered_seq,
        reason: reachability::rows(conn, vec![chat.id]).await?.pop().and_then(|row| row.undelivered_reason()),
        replied_at: reply.created_at,
        by_phone: reply.recipient_id.or(claimant.map(|person| person.id)),
        is_urgent,
        name: &chat.display_name(),
        opening: &opening,
        phone: chat.phone.as_deref(),
        has_email: chat.email.is_some(),
        messages: &messages,
        urgent_message: if is_urgent { urgent.as_deref() } else { None },
    };
    let mut planned = setup.planner(clock).undelivered_reply(chat.id, &undelivered, setup.rules());

    // A failed reply earns its author no access that they didn't have.
    let author_without_account = setup.recipients.iter().find(|person| {
        Some(person.id) == reply.recipient_id && person.user_id.is_none() && person.is_textable()
    });
    if let Some(author) = author_without_account {
        let has_link = linked_chats::from_links(conn, author.id, now).await?.contains_key(&chat.id);
        for notice in &mut planned {
            if let Content::UndeliveredReply(facts) = &mut notice.facts.content {
                facts.withholds_link = !has_link;
            }
        }
    }

    enqueue(conn, planned, now).await
}

/// Newest first.
async fn latest_customer_messages(conn: &mut Conn, chat: &Conversation) -> QueryResult<Vec<String>> {
    messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::author.eq(Author::Visitor)))
        .order(messages::seq.desc())
        .limit(SEARCHED_MESSAGES)
        .select(messages::body)
        .load(conn)
        .await
}
