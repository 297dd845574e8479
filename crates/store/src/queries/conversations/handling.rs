//! Stores who is responsible for each chat. Lock the chat before changing it.

use std::time::Duration;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::owner::{Handling, Owner};
use deskbell_domain::{ConversationId, TeammateId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::integrations::chat_extras;
use super::notices::deliveries::urgent_notice_recipients;
use super::team::recipients;
use super::{Conn, unanswered};
use crate::model::conversation::{Assignee, Conversation};
use crate::run_query::RunQueryDsl;
use crate::schema::{chat_handling as table, conversations};

/// Leaves out a claim that's older than the chat's emergency, or than its reopening.
pub(crate) async fn load(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<Handling> {
    let columns = (
        table::handler_id,
        table::handled_at,
        table::claimed_seq,
        table::is_confirmed,
        table::restarted_at,
        table::repeated_at,
    );
    let stored: Option<Handling> = table::table.find(chat.id).select(columns).first(conn).await.optional()?;
    // Imports and earlier releases record only the assignee.
    let handling = stored.unwrap_or_else(|| Handling {
        handler_id: chat.assignee().map(Into::into),
        handled_at: chat
            .assignee()
            .map(|_| chat.first_reply_at.unwrap_or(chat.created_at))
            .unwrap_or_default(),
        ..Handling::default()
    });
    let handling = handling.as_of(now);
    let is_outdated = chat.status == ConversationStatus::Waiting
        || handling.claimed_seq < unanswered::urgent_seq(conn, chat).await?;
    Ok(if is_outdated { handling.unclaimed() } else { handling })
}

pub(crate) async fn save(
    conn: &mut Conn,
    id: ConversationId,
    handling: Handling,
    now: Timestamp,
) -> QueryResult<()> {
    let values = (
        table::handler_id.eq(handling.handler_id),
        table::handled_at.eq(handling.handled_at),
        table::claimed_seq.eq(handling.claimed_seq),
        table::is_confirmed.eq(handling.is_confirmed),
        table::restarted_at.eq(handling.restarted_at),
        table::repeated_at.eq(handling.repeated_at),
        table::updated_at.eq(now),
    );
    diesel::insert_into(table::table)
        .values((table::conversation_id.eq(id), values))
        .on_conflict(table::conversation_id)
        .do_update()
        .set(values)
        .execute(conn)
        .await
        .map(drop)
}

pub(crate) async fn owner(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<Owner> {
    Ok(load(conn, chat, now).await?.owner(chat.status, now))
}

pub(crate) async fn is_escalating(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<bool> {
    if !chat.is_urgent(now) || chat.needs_reply_since().is_none() {
        return Ok(false);
    }
    let handling = load(conn, chat, now).await?;
    if !handling.owner(chat.status, now).is_claimed() || handling.repeated_at > Some(handling.handled_at) {
        return Ok(true);
    }
    // If the claimant can't be reached, a later message wakes someone else.
    let woken =
        urgent_notice_recipients(conn, chat.id, handling.handled_at.plus(Duration::from_micros(1))).await?;
    Ok(woken.into_iter().any(|(phone, _)| Some(phone.into()) != handling.handler_id))
}

/// A user and their linked recipient count as one person.
pub(crate) async fn teammate(conn: &mut Conn, person: Assignee) -> QueryResult<TeammateId> {
    Ok(match person {
        Assignee::User(user) => recipients::id_by_user(conn, user).await?.map_or(user.into(), Into::into),
        Assignee::Recipient(phone) => phone.into(),
    })
}

pub(super) async fn record_claim(
    conn: &mut Conn,
    chat: &Conversation,
    by: Assignee,
    now: Timestamp,
) -> QueryResult<()> {
    let by = teammate(conn, by).await?;
    let handling = load(conn, chat, now).await?.claimed(by, chat.last_seq, now);
    save(conn, chat.id, handling, now).await
}

/// Someone who had seen message `seq` replied to the customer or spoke to them.
pub(crate) async fn record_contact(
    conn: &mut Conn,
    id: ConversationId,
    by: Assignee,
    seq: i64,
    now: Timestamp,
) -> QueryResult<()> {
    let by = teammate(conn, by).await?;
    save(conn, id, Handling::default().reached(by, seq, now), now).await
}

/// Ends any claim. `chat` is the chat as it was before the change.
pub(crate) async fn hand_off(
    conn: &mut Conn,
    chat: &Conversation,
    to: Option<TeammateId>,
    now: Timestamp,
) -> QueryResult<()> {
    let was_waiting = chat.needs_reply_since().is_some();
    let handling = load(conn, chat, now).await?.handed_off(to, was_waiting, now);
    // A new wait doesn't bring back the Urgent badge.
    if !was_waiting && chat.urgent_since.is_some() && !chat.is_urgent(now) {
        let cleared = conversations::urgent_since.eq(None::<Timestamp>);
        diesel::update(conversations::table.find(chat.id)).set(cleared).execute(conn).await?;
        chat_extras::mark_was_urgent(conn, chat.id).await?;
    }
    save(conn, chat.id, handling, now).await
}
