//! Emits events for customers who are waiting for a reply.

use std::time::Duration;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::no_reply_needed::needs_no_reply;
use deskbell_domain::notices::template_facts::Callback;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::integrations::chat_extras;
use super::notices::lock_due;
use super::offline_replies::{automatic_texts, reachability};
use super::{Conn, auto_replies, events};
use crate::model::conversation::{
    AddedMessages, AddedPlan, Conversation, Message, WaitPlan, WaitingCustomer,
};
use crate::model::event::OutboxEvent;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, messages};
use crate::sql::Bool;

/// How many of a customer's messages fit into one text.
const UNANSWERED_MAX: i64 = 5;

pub(crate) async fn check_waits(
    conn: &mut Conn,
    now: Timestamp,
    lease_until: Timestamp,
    limit: i64,
    plan: &WaitPlan<'_>,
) -> QueryResult<Vec<OutboxEvent>> {
    in_transaction!(conn, async |conn| {
        let mut raised = Vec::new();
        for mut conversation in lock_due::waiting_chats(conn, now, limit).await? {
            let id = conversation.id;
            // Future timestamps come from a wrong clock; clamp them to now.
            let waiting_since = conversation.waiting_since.map(|since| since.min(now));
            let urgent_since = conversation.urgent_since.map(|since| since.min(now));
            (conversation.waiting_since, conversation.urgent_since) = (waiting_since, urgent_since);
            let last_reply = last_reply(conn, id).await?;
            let answered = last_reply.as_ref().map_or(0, |reply| reply.seq);
            // A recipient replying by SMS has only read what was texted to them.
            let answered = answered.min(conversation.seen_by_agent);
            let mut unanswered = visitor_messages_after(conn, id, answered, waiting_since).await?;
            if unanswered.is_empty() {
                // The customer is waiting despite a reply, for example after a transfer.
                unanswered = visitor_messages_after(conn, id, 0, waiting_since).await?;
            }
            if let ([first, ..], Some(reply)) = (&unanswered[..], &last_reply) {
                let earlier = unannounced_acknowledgment(conn, &conversation, reply, first.seq).await?;
                unanswered.splice(..0, earlier);
            }
            if unanswered.last().is_some_and(|last| last.by_text.is_some() && !last.is_call()) {
                // The offer to make the chat urgent may be due.
                automatic_texts::request(conn, id).await?;
            }
            let waiting = describe(conn, conversation, last_reply, unanswered).await?;
            let (event, next_check_at) = plan(&waiting);
            let reminder_count = waiting.conversation.unassigned_repeat + i32::from(event.is_some());
            diesel::update(conversations::table.filter(conversations::id.eq(id)))
                .set((
                    conversations::unassigned_due_at.eq(next_check_at),
                    conversations::unassigned_repeat.eq(reminder_count),
                    conversations::waiting_since.eq(waiting_since),
                    conversations::urgent_since.eq(urgent_since),
                ))
                .execute(conn)
                .await?;
            if let Some(event) = event {
                emit_event(conn, &waiting.conversation, &event, now, lease_until).await?;
                raised.push(event);
            }
        }
        Ok(raised)
    })
    .await
}

async fn describe(
    conn: &mut Conn,
    conversation: Conversation,
    last_reply: Option<Message>,
    unanswered: Vec<Message>,
) -> QueryResult<WaitingCustomer> {
    let urgent_message = super::conversation::urgent_message(conn, &conversation).await?;
    let callback = match conversation.phone.clone().filter(|_| unanswered.iter().any(Message::is_call)) {
        Some(phone) => Some(Callback {
            phone,
            can_text: reachability::visitor_reachability(conn, conversation.id).await?.can_text(),
        }),
        None => None,
    };
    Ok(WaitingCustomer { conversation, last_reply, urgent_message, unanswered, callback })
}

/// Older waits aren't rechecked.
const WAIT_AGE_MAX: Duration = Duration::from_secs(3 * 86_400);

/// Makes every wait due now and resets its reminder count.
pub(crate) async fn recheck_all(conn: &mut Conn, now: Timestamp) -> QueryResult<usize> {
    let waiting = conversations::table
        .filter(conversations::waiting_since.gt(now.minus(WAIT_AGE_MAX)))
        .filter(conversations::status.ne("closed"))
        .filter(diesel::dsl::sql::<Bool>(&format!("NOT {}", super::reports::IS_IMPORTED)))
        .order(conversations::id)
        .select(conversations::id);
    let waiting: Vec<ConversationId> = locked!(waiting).load(conn).await?;
    diesel::update(conversations::table.filter(conversations::id.eq_any(waiting)))
        .set((conversations::unassigned_due_at.eq(Some(now)), conversations::unassigned_repeat.eq(0)))
        .execute(conn)
        .await
}

/// All escalation steps for an urgent chat finish within this time.
const ESCALATION_WINDOW: Duration = Duration::from_secs(30 * 60);

/// Makes unassigned urgent chats due now, so the new on-call person is notified.
pub(crate) async fn recheck_urgent(conn: &mut Conn, now: Timestamp) -> QueryResult<usize> {
    let waiting = conversations::table
        .filter(
            conversations::status
                .eq("waiting")
                .and(conversations::urgent_since.gt(now.minus(ESCALATION_WINDOW))),
        )
        .order(conversations::id)
        .select(conversations::id);
    let waiting: Vec<ConversationId> = locked!(waiting).load(conn).await?;
    diesel::update(conversations::table.filter(conversations::id.eq_any(waiting)))
        .set(conversations::unassigned_due_at.eq(Some(now)))
        .execute(conn)
        .await
}

pub(crate) async fn last_reply(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<Message>> {
    messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::author.eq(Author::Agent.as_str()))
        .filter(messages::auto.is_null())
        .order(messages::seq.desc())
        .select(Message::as_select())
        .first(conn)
        .await
        .optional()
}

pub(crate) async fn unanswered_messages(conn: &mut Conn, chat: &Conversation) -> QueryResult<Vec<Message>> {
    visitor_messages_after(conn, chat.id, 0, chat.open_wait()).await
}

/// The customer's messages after `seq` in this wait: the first one and the latest few.
async fn visitor_messages_after(
    conn: &mut Conn,
    id: ConversationId,
    seq: i64,
    since: Option<Timestamp>,
) -> QueryResult<Vec<Message>> {
    let Some(since) = since else { return Ok(Vec::new()) };
    let visitor_messages = || {
        messages::table
            .filter(messages::conversation_id.eq(id))
            .filter(messages::author.eq(Author::Visitor.as_str()))
            .filter(messages::seq.gt(seq))
            .filter(messages::created_at.ge(since))
            .select(Message::as_select())
    };
    let mut latest: Vec<Message> =
        visitor_messages().order(messages::seq.desc()).limit(UNANSWERED_MAX).load(conn).await?;
    latest.reverse();
    if latest.len() < usize::try_from(UNANSWERED_MAX).unwrap_or(usize::MAX) {
        return Ok(latest);
    }
    let first: Message = visitor_messages().order(messages::seq).first(conn).await?;
    if first.seq != latest[0].seq {
        latest[0] = first;
    }
    Ok(latest)
}

/// A chat's first message gets a notice of its own.
const FIRST_SEQ: i64 = 1;

pub(crate) async fn check_added_messages(
    conn: &mut Conn,
    now: Timestamp,
    lease_until: Timestamp,
    limit: i64,
    plan: &AddedPlan<'_>,
) -> QueryResult<Vec<OutboxEvent>> {
    in_transaction!(conn, async |conn| {
        let mut raised = Vec::new();
        for (conversation, notified_seq, reminder_at) in
            lock_due::chats_with_new_messages(conn, now, limit).await?
        {
            let id = conversation.id;
            let last_reply = last_reply(conn, id).await?;
            let seen_seq = notified_seq.max(conversation.seen_by_agent).max(FIRST_SEQ);
            let unanswered = match (conversation.open_wait(), &last_reply) {
                (None, Some(reply)) => new_acknowledgments(conn, reply, notified_seq, seen_seq).await?,
                (since, _) => visitor_messages_after(conn, id, seen_seq, since).await?,
            };
            let notified_unread = unread_up_to(conn, &conversation, notified_seq).await?;
            let waiting = describe(conn, conversation, last_reply, unanswered).await?;
            let added = AddedMessages { waiting, notified_unread, is_reminder_due: reminder_at.is_some() };
            let (event, look) = plan(&added);
            // An imported chat has no reminders until its customer writes here.
            let resumes = notified_seq == 0
                && event.is_none()
                && look.next_check_at.is_none()
                && chat_extras::find(conn, id).await?.imported_at.is_some();
            let reminder_at =
                [reminder_at, look.remind_at, resumes.then_some(now)].into_iter().flatten().min();
            diesel::update(conversations::table.filter(conversations::id.eq(id)))
                .set((
                    conversations::added_due_at.eq(look.next_check_at),
                    conversations::unassigned_due_at.eq(reminder_at),
                ))
                .execute(conn)
                .await?;
            if let Some(event) = event {
                emit_event(conn, &added.waiting.conversation, &event, now, lease_until).await?;
                raised.push(event);
            }
        }
        Ok(raised)
    })
    .await
}

/// The unseen messages after `reply`, unless an acknowledgment of that reply already raised a notice.
async fn new_acknowledgments(
    conn: &mut Conn,
    reply: &Message,
    notified_seq: i64,
    seen_seq: i64,
) -> QueryResult<Vec<Message>> {
    let mut messages =
        visitor_messages_after(conn, reply.conversation_id, reply.seq, Some(Timestamp::default())).await?;
    let mut notified = messages.iter().filter(|message| message.seq <= notified_seq);
    let is_repeat = notified.any(Message::is_acknowledgment);
    messages.retain(|message| message.seq > seen_seq && !is_repeat);
    Ok(messages)
}

/// An "OK" whose notice was still pending when message `before_seq` started a wait.
async fn unannounced_acknowledgment(
    conn: &mut Conn,
    chat: &Conversation,
    reply: &Message,
    before_seq: i64,
) -> QueryResult<Option<Message>> {
    if before_seq <= chat.seen_by_agent + 1 {
        return Ok(None);
    }
    let notified_seq: i64 =
        conversations::table.find(chat.id).select(conversations::told_seq).first(conn).await?;
    let unseen = new_acknowledgments(conn, reply, notified_seq, notified_seq.max(chat.seen_by_agent)).await?;
    Ok(unseen.into_iter().find(|message| message.seq < before_seq && message.is_acknowledgment()))
}

async fn unread_up_to(conn: &mut Conn, chat: &Conversation, seq: i64) -> QueryResult<u32> {
    let automatic = auto_replies::seqs_between(conn, chat.id, chat.seen_by_agent, seq).await?.len();
    let all = u32::try_from(seq - chat.seen_by_agent).unwrap_or(0);
    Ok(all.saturating_sub(u32::try_from(automatic).unwrap_or(u32::MAX)))
}

/// Writes the event and marks all messages so far as notified.
async fn emit_event(
    conn: &mut Conn,
    conversation: &Conversation,
    event: &OutboxEvent,
    now: Timestamp,
    lease_until: Timestamp,
) -> QueryResult<()> {
    diesel::update(conversations::table.filter(conversations::id.eq(conversation.id)))
        .set(conversations::told_seq.eq(conversation.last_seq))
        .execute(conn)
        .await?;
    events::insert_outbox(conn, event, now, lease_until).await
}

/// Returns the first message that a recipient replying by SMS can't have seen: it's unread and newer than
/// their last notice.
pub(crate) async fn first_unnotified_message(
    conn: &mut Conn,
    conversation: &Conversation,
    notified_at: Timestamp,
) -> QueryResult<Option<Message>> {
    let id = conversation.id;
    let seen_seq = conversation.seen_by_agent.max(FIRST_SEQ);
    let visitor_messages = visitor_messages_after(
        conn,
        id,
        seen_seq,
        conversation.waiting_since.map(|since| since.max(notified_at)),
    )
    .await?;
    let needs_reply = |message: &Message| !message.files.is_empty() || !needs_no_reply(&message.body);
    Ok(visitor_messages.into_iter().find(|message| message.created_at > notified_at && needs_reply(message)))
}

/// Restarts the wait from a message that the reply didn't cover, and makes it due now.
pub(crate) async fn resume_wait(conn: &mut Conn, since: &Message, now: Timestamp) -> QueryResult<usize> {
    diesel::update(conversations::table.filter(conversations::id.eq(since.conversation_id)))
        .set((
            conversations::waiting_since.eq(Some(since.created_at)),
            conversations::unassigned_due_at.eq(Some(now)),
            conversations::seen_by_agent.eq(since.seq - 1),
        ))
        .execute(conn)
        .await
}

/// Marks an answered chat as waiting again, starting from the customer's last message.
pub(crate) async fn restart_wait(conn: &mut Conn, id: ConversationId) -> QueryResult<usize> {
    let last_message_at: Option<Timestamp> = messages::table
        .filter(messages::conversation_id.eq(id).and(messages::author.eq(Author::Visitor.as_str())))
        .order(messages::seq.desc())
        .select(messages::created_at)
        .first(conn)
        .await
        .optional()?;
    let answered = conversations::table.find(id).filter(conversations::waiting_since.is_null());
    diesel::update(answered).set(conversations::waiting_since.eq(last_message_at)).execute(conn).await
}
