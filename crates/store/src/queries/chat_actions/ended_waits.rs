//! Restarts the wait that a removed reply had ended, if the customer still needs a reply.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::delivery::Delivery;
use deskbell_domain::notices::kind::NoticeKind;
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
}

pub(crate) async fn preview_removal(
    conn: &mut Conn,
    message: &Message,
    now: Timestamp,
) -> QueryResult<RemovalPreview> {
    let Some(chat) = conversation::conversation(conn, message.conversation_id).await? else {
        return Ok(RemovalPreview::default());
    };
    if !is_answered(&chat) || ended_wait(conn, message).await?.is_none() {
        return Ok(RemovalPreview::default());
    }

    let is_recent = now.since(message.created_at) < MISTAKE_NOTICED_WITHIN;
    let needs_reply = is_recent || !has_arrived(conn, &chat, message).await?;
    Ok(RemovalPreview { can_restart_wait: true, needs_reply })
}

/// Settles the wait that removing `message` brings up. Removing an earlier reply later can't bring it up again.
/// Returns whether the customer is waiting again.
pub(super) async fn settle(
    conn: &mut Conn,
    chat: &Conversation,
    message: &Message,
    needs_reply: bool,
    now: Timestamp,
) -> QueryResult<bool> {
    let Some(wait) = ended_wait(conn, message).await? else { return Ok(false) };
    let settled = messages::ended_wait_since.eq(None::<Timestamp>);
    diesel::update(messages::table.find((chat.id, wait.seq))).set(settled).execute(conn).await?;

    let restarts = needs_reply && is_answered(chat);
    if restarts {
        let assignee = match chat.assignee() {
            Some(assignee) => Some(handling::teammate(conn, assignee).await?.id),
            None => None,
        };
        lifecycle::apply(conn, chat, Event::ReplyRemoved { waiting_since: wait.since, assignee }, now)
            .await?;
    }
    Ok(restarts)
}

fn is_answered(chat: &Conversation) -> bool {
    chat.status != ConversationStatus::Closed && chat.waiting_since.is_none()
}

/// `None` unless the chat would end in removed replies without `removed`, and one of them ended a wait.
async fn ended_wait(conn: &mut Conn, removed: &Message) -> QueryResult<Option<EndedWait>> {
    let latest: Vec<(Message, Option<Timestamp>)> = messages::table
        .filter(messages::conversation_id.eq(removed.conversation_id))
        .filter(is_written_by_person())
        .order(messages::seq.desc())
        .limit(REMOVED_RUN_MAX)
        .select((Message::as_select(), messages::ended_wait_since))
        .load(conn)
        .await?;

    let is_gone = |message: &Message| message.is_removed() || message.seq == removed.seq;
    let mut gone = latest.iter().take_while(|(message, _)| is_gone(message) && message.counts_as_reply());
    Ok(gone.find_map(|(reply, since)| Some(EndedWait { since: (*since)?, seq: reply.seq })))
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
