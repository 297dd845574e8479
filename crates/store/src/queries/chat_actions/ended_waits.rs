//! Restarts the wait that a removed reply had ended, if the customer still needs a reply.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::delivery::Delivery;
use deskbell_domain::notice_kinds::NoticeKind;
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::conversations::{conversation, handling, lifecycle};
use super::remove_message::has_gone_to_customer;
use crate::model::conversation::{Conversation, Message};
use crate::model::delivery::delivery_columns;
use crate::model::message::is_written_by_person;
use crate::model::removal::RemovalPreview;
use crate::run_query::RunQueryDsl;
use crate::schema::{deliveries, messages};
use crate::sql::unindexed;

/// A reply that's removed later than this was probably meant for its customer, and is removed for privacy.
const MISTAKE_NOTICED_WITHIN: Duration = Duration::from_mins(15);
/// How many removed replies in a row are looked past to find the wait that the first one ended.
const REMOVED_RUN_MAX: i64 = 50;

struct EndedWait {
    since: Timestamp,
    /// The reply that ended it.
    seq: i64,
    /// Whether that reply was what claimed the chat's emergency.
    was_claim: bool,
}

impl EndedWait {
    /// A mistaken claim is worth undoing even if the customer is already waiting again.
    fn can_restart(&self, chat: &Conversation) -> bool {
        let is_answered = chat.status != ConversationStatus::Closed && chat.waiting_since.is_none();
        is_answered || self.was_claim
    }
}

pub(crate) async fn preview_removal(
    conn: &mut Conn,
    message: &Message,
    now: Timestamp,
) -> QueryResult<RemovalPreview> {
    let Some(chat) = conversation::conversation(conn, message.conversation_id).await? else {
        return Ok(RemovalPreview::default());
    };
    if !ended_wait(conn, &chat, message, now).await?.is_some_and(|wait| wait.can_restart(&chat)) {
        return Ok(RemovalPreview::default());
    }

    let needs_reply = is_likely_mistake(message, now) || !has_arrived(conn, &chat, message).await?;
    Ok(RemovalPreview { can_restart_wait: true, needs_reply })
}

pub(super) fn is_likely_mistake(reply: &Message, removed_at: Timestamp) -> bool {
    removed_at.since(reply.created_at) < MISTAKE_NOTICED_WITHIN
}

/// Settles the wait that removing `message` brings up. Removing an earlier reply later can't bring it up again.
pub(super) async fn settle(
    conn: &mut Conn,
    chat: &Conversation,
    message: &Message,
    needs_reply: bool,
    now: Timestamp,
) -> QueryResult<()> {
    let Some(wait) = ended_wait(conn, chat, message, now).await? else { return Ok(()) };
    let settled = messages::ended_wait_since.eq(None::<Timestamp>);
    diesel::update(messages::table.find((chat.id, wait.seq))).set(settled).execute(conn).await?;

    if needs_reply && wait.can_restart(chat) {
        let assignee = match chat.assignee() {
            Some(assignee) => Some(handling::teammate(conn, assignee).await?.id),
            None => None,
        };
        let event = Event::ReplyRemoved { waiting_since: wait.since, assignee, was_claim: wait.was_claim };
        lifecycle::apply(conn, chat, event, now).await?;
    }
    Ok(())
}

/// `None` unless the chat would end in removed replies without `removed`, and one of them ended a wait. For the reply
/// that claimed an emergency, the customer's later messages don't count, since they may only say "Wrong chat".
async fn ended_wait(
    conn: &mut Conn,
    chat: &Conversation,
    removed: &Message,
    now: Timestamp,
) -> QueryResult<Option<EndedWait>> {
    let latest: Vec<(Message, Option<Timestamp>)> = messages::table
        .filter(messages::conversation_id.eq(removed.conversation_id))
        .filter(is_written_by_person())
        .order(messages::seq.desc())
        .limit(REMOVED_RUN_MAX)
        .select((Message::as_select(), messages::ended_wait_since))
        .load(conn)
        .await?;

    let claiming_seq = if chat.state().is_open_emergency(now) {
        handling::load(conn, chat, now).await?.claiming_reply_seq
    } else {
        None
    };

    let is_gone = |(message, _): &&(Message, _)| {
        (message.is_removed() || message.seq == removed.seq) && message.counts_as_reply()
    };
    let wait_ended_by = |(reply, since): &(Message, Option<Timestamp>)| {
        Some(EndedWait { since: (*since)?, seq: reply.seq, was_claim: claiming_seq == Some(reply.seq) })
    };

    let replies = latest.iter().filter(|(message, _)| message.author != Author::Visitor);
    let claim = replies.take_while(is_gone).filter_map(wait_ended_by).find(|wait| wait.was_claim);
    Ok(claim.or_else(|| latest.iter().take_while(is_gone).find_map(wait_ended_by)))
}

/// Whether the customer saw the reply in the widget, or it went out by text or email.
pub(super) async fn has_arrived(conn: &mut Conn, chat: &Conversation, reply: &Message) -> QueryResult<bool> {
    if chat.seen_by_visitor >= reply.seq {
        return Ok(true);
    }

    let texts: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq(chat.id))
        .filter(unindexed(deliveries::kind.eq(NoticeKind::OfflineReply)))
        .select(delivery_columns())
        .load(conn)
        .await?;
    let has_reply = |text: &Delivery| {
        text.facts
            .reply()
            .is_some_and(|facts| (facts.first_seq.unwrap_or(facts.seq)..=facts.seq).contains(&reply.seq))
    };
    Ok(texts.iter().any(|text| has_reply(text) && has_gone_to_customer(text)))
}
