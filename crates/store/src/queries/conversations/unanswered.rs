//! Finds the customer's messages that staff haven't answered, read, or been told about.

use std::time::Duration;

use deskbell_domain::conversations::{Author, MessageUrgency};
use deskbell_domain::notices::policy::Intent;
use deskbell_domain::urgent_keywords::is_hazard;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, PipelinedConn, conversation};
use crate::model::conversation::{Conversation, Message};
use crate::model::message::is_written_by_person;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, messages};

/// A long run of messages is represented by this many from each end.
pub(crate) const EACH_END: u8 = 10;
const URGENT_MESSAGES_MAX: i64 = 50;
/// A text doesn't quote messages that are this much older than its latest.
pub(crate) const QUOTED_WITHIN: Duration = Duration::from_hours(20);

pub(crate) async fn last_reply(
    conn: &mut impl PipelinedConn,
    id: ConversationId,
) -> QueryResult<Option<Message>> {
    messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::author.eq(Author::Agent))
        .filter(is_written_by_person())
        .order(messages::seq.desc())
        .select(Message::as_select())
        .first(conn)
        .await
        .optional()
}

pub(crate) async fn last_customer_message(
    conn: &mut Conn,
    id: ConversationId,
) -> QueryResult<Option<Message>> {
    Ok(customer_messages(conn, id, 0, Timestamp::default()).await?.pop())
}

pub(crate) async fn customer_wrote_at(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<Timestamp>> {
    Ok(last_customer_message(conn, id).await?.map(|message| message.created_at))
}

/// The customer's messages after `seq` that were written at `since` or later, oldest first.
pub(crate) async fn customer_messages(
    conn: &mut impl PipelinedConn,
    id: ConversationId,
    seq: i64,
    since: Timestamp,
) -> QueryResult<Vec<Message>> {
    let after = |seq: i64| {
        messages::table
            .filter(messages::conversation_id.eq(id).and(messages::author.eq(Author::Visitor)))
            .filter(messages::seq.gt(seq).and(messages::created_at.ge(since)))
            .limit(EACH_END.into())
            .select(Message::as_select())
    };

    let mut found: Vec<Message> = after(seq).order(messages::seq).load(conn).await?;
    if let Some(last) = found.get(usize::from(EACH_END) - 1) {
        let latest: Vec<Message> = after(last.seq).order(messages::seq.desc()).load(conn).await?;
        found.extend(latest.into_iter().rev());
    }
    Ok(found)
}

/// The customer's latest reports of a safety hazard that were written after `at`, oldest first.
pub(crate) async fn hazards_after(
    conn: &mut Conn,
    id: ConversationId,
    at: Timestamp,
) -> QueryResult<Vec<Message>> {
    let urgent: Vec<Message> = messages::table
        .filter(messages::conversation_id.eq(id).and(messages::created_at.gt(at)))
        .filter(messages::urgency.eq_any(MessageUrgency::URGENT))
        .order(messages::seq.desc())
        .limit(URGENT_MESSAGES_MAX)
        .select(Message::as_select())
        .load(conn)
        .await?;
    Ok(urgent.into_iter().rev().filter(|message| is_hazard(&message.body)).collect())
}

/// Answers several [`customer_messages`] queries with one read, unless the chat is long.
pub(crate) struct CustomerMessages {
    chat: ConversationId,
    both_ends: Vec<Message>,
}

impl CustomerMessages {
    pub(crate) async fn load(conn: &mut impl PipelinedConn, chat: ConversationId) -> QueryResult<Self> {
        Ok(Self { chat, both_ends: customer_messages(conn, chat, 0, Timestamp::default()).await? })
    }

    pub(crate) async fn after(
        &self,
        conn: &mut Conn,
        seq: i64,
        since: Timestamp,
    ) -> QueryResult<Vec<Message>> {
        if self.both_ends.len() == 2 * usize::from(EACH_END) {
            return customer_messages(conn, self.chat, seq, since).await;
        }
        Ok(self
            .both_ends
            .iter()
            .filter(|message| message.seq > seq && message.created_at >= since)
            .cloned()
            .collect())
    }

    /// After a transfer or a failed reply, the wait is about the customer's last request, although it had a reply.
    pub(crate) async fn requests(&self, conn: &mut Conn, since: Timestamp) -> QueryResult<Vec<Message>> {
        let mut requests = self.after(conn, 0, since).await?;
        requests.retain(Message::is_request);
        if requests.is_empty() {
            requests.extend(self.both_ends.iter().rfind(|message| message.is_request()).cloned());
        }
        Ok(requests)
    }
}

/// The recent messages that are unread or still need a reply, without bare thanks.
pub(crate) async fn unanswered_messages(
    conn: &mut Conn,
    chat: &Conversation,
    now: Timestamp,
) -> QueryResult<Vec<Message>> {
    let mut recent = customer_messages(conn, chat.id, 0, now.minus(QUOTED_WITHIN)).await?;
    recent.retain(|message| is_outstanding(chat, message));
    Ok(recent)
}

/// Whether it's a request that still waits, or an unread "OK". Other requests were automatic, or were dealt with.
pub(crate) fn is_outstanding(chat: &Conversation, message: &Message) -> bool {
    match message.intent() {
        None => false,
        Some(Intent::Acknowledgment) => message.seq > chat.seen_by_agent,
        Some(_) => chat.open_wait().is_some_and(|since| message.created_at >= since),
    }
}

/// The message that last raised `urgent_chat`.
pub(super) async fn urgent_seq(
    conn: &mut impl PipelinedConn,
    chat: &Conversation,
) -> QueryResult<Option<i64>> {
    Ok(conversation::urgent_cause(conn, chat).await?.map(|cause| cause.seq))
}

/// The last message that raised a notice. A first or urgent message raises its own as it's stored.
pub(crate) async fn announced_seq(conn: &mut Conn, chat: &Conversation) -> QueryResult<i64> {
    let recorded: i64 =
        conversations::table.find(chat.id).select(conversations::announced_seq).first(conn).await?;
    Ok(recorded.max(urgent_seq(conn, chat).await?.unwrap_or(1)))
}

/// The unread messages that a phone last notified at `notified_at` can't have shown, without bare thanks.
pub(crate) async fn unseen_by_phone(
    conn: &mut Conn,
    chat: &Conversation,
    notified_at: Timestamp,
) -> QueryResult<Vec<Message>> {
    let announced = announced_seq(conn, chat).await?;
    let mut unread =
        customer_messages(conn, chat.id, chat.seen_by_agent.max(1), Timestamp::default()).await?;
    unread.retain(|message| {
        is_outstanding(chat, message) && (message.created_at > notified_at || message.seq > announced)
    });
    Ok(unread)
}
