//! Reads who is responsible for each chat.

use std::time::Duration;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::lifecycle::{Claimant, Teammate};
use deskbell_domain::conversations::owner::{Handling, Owner};
use deskbell_domain::{ConversationId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::notices::deliveries::urgent_notice_recipients;
use super::team::{recipients, users};
use super::{Conn, PipelinedConn, chat_extras, unanswered};
use crate::model::conversation::{Assignee, Conversation};
use crate::model::handling::HandlingRow;
use crate::run_query::RunQueryDsl;
use crate::schema::chat_handling as table;

/// Leaves out a claim that's older than the chat's emergency, or than its reopening.
pub(crate) async fn load(
    conn: &mut impl PipelinedConn,
    chat: &Conversation,
    now: Timestamp,
) -> QueryResult<Handling> {
    let stored = table::table.find(chat.id).select(HandlingRow::as_select()).first(conn).await.optional()?;

    // Imports and earlier releases record only the assignee.
    let handling = match (stored, chat.assignee()) {
        (Some(row), _) => row.into(),
        (None, Some(assignee)) => Handling {
            handler_id: Some(assignee.into()),
            handled_at: chat.first_reply_at.unwrap_or(chat.created_at),
            ..Handling::default()
        },
        (None, None) => Handling::default(),
    };

    let handling = handling.as_of(now);
    let is_outdated = chat.status == ConversationStatus::Waiting
        || handling.claimed_seq < unanswered::urgent_seq(conn, chat).await?;
    Ok(if is_outdated { handling.unclaimed() } else { handling })
}

pub(crate) async fn owner(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<Owner> {
    Ok(load(conn, chat, now).await?.owner(chat.status, now))
}

pub(crate) async fn expects_answer(
    conn: &mut Conn,
    chat: &Conversation,
    now: Timestamp,
) -> QueryResult<bool> {
    let is_answered_emergency = chat.state().is_open_emergency(now) && chat.needs_reply_since().is_none();
    if !is_answered_emergency {
        return Ok(false);
    }

    let Some(reply) = unanswered::last_reply(conn, chat.id).await? else { return Ok(false) };
    Ok(load(conn, chat, now).await?.expects_answer(chat.urgent_since, reply.created_at, now))
}

pub(crate) async fn is_with_team(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<bool> {
    Ok(load(conn, chat, now).await?.is_with_team(chat.status, now))
}

pub(crate) async fn is_escalating(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<bool> {
    if !chat.is_urgent(now) || chat.needs_reply_since().is_none() {
        return Ok(false);
    }

    let handling = load(conn, chat, now).await?;
    let is_claimed = handling.owner(chat.status, now).is_claimed();
    let has_repeated_since_claim = handling.repeated_at.is_some_and(|at| at > handling.handled_at);
    if !is_claimed || has_repeated_since_claim {
        return Ok(true);
    }

    // If the claimant can't be reached, a later message wakes someone else.
    let woken =
        urgent_notice_recipients(conn, chat.id, handling.handled_at.plus(Duration::from_micros(1))).await?;
    Ok(woken.into_iter().any(|(phone, _)| Some(phone.into()) != handling.handler_id))
}

/// A user and their linked recipient count as one person.
pub(crate) async fn teammate(conn: &mut Conn, person: Assignee) -> QueryResult<Teammate> {
    let id = match person {
        Assignee::User(user) => recipients::id_by_user(conn, user).await?.map_or(user.into(), Into::into),
        Assignee::Recipient(phone) => phone.into(),
    };
    Ok(Teammate { id, acting_as: person })
}

/// Lets the chat widget name a teammate who replies by text.
pub(crate) async fn record_replier(
    conn: &mut Conn,
    chat: ConversationId,
    replier: Assignee,
) -> QueryResult<()> {
    let account = account_of(conn, replier).await?;
    diesel::update(table::table.find(chat)).set(table::replier_id.eq(account)).execute(conn).await.map(drop)
}

pub(crate) async fn account_of(conn: &mut Conn, person: Assignee) -> QueryResult<Option<UserId>> {
    match person {
        Assignee::User(user) => Ok(Some(user)),
        Assignee::Recipient(phone) => recipients::linked_user(conn, phone).await,
    }
}

pub(crate) async fn is_assignee(conn: &mut Conn, chat: &Conversation, person: Teammate) -> QueryResult<bool> {
    let Some(assignee) = chat.assignee() else { return Ok(false) };
    Ok(assignee == person.acting_as || teammate(conn, assignee).await?.id == person.id)
}

pub(crate) async fn claimant(
    conn: &mut Conn,
    chat: &Conversation,
    person: Assignee,
    now: Timestamp,
) -> QueryResult<Claimant> {
    let person = teammate(conn, person).await?;
    let is_assignee = is_assignee(conn, chat, person).await?;
    let is_assignee_disabled = match chat.assignee_id {
        Some(user) => users::is_disabled(conn, user).await?,
        None => false,
    };

    Ok(Claimant {
        person,
        is_assignee,
        is_assignee_disabled,
        is_assignees_job: !is_assignee && is_assignees_job(conn, chat).await?,
        is_escalating: is_escalating(conn, chat, now).await?,
    })
}

async fn is_assignees_job(conn: &mut Conn, chat: &Conversation) -> QueryResult<bool> {
    let Some(assignee) = chat.assignee().filter(|_| chat.status == ConversationStatus::Open) else {
        return Ok(false);
    };
    let Some(phone) = chat_extras::job(conn, chat.id).await?.recipient_id else { return Ok(false) };
    Ok(teammate(conn, assignee).await?.id == phone.into())
}
