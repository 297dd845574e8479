//! Turns a teammate's action, such as a claim or a close, into a lifecycle event.

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::lifecycle::{Event, Refusal};
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::{
    auto_replies, blocking, conversation, handling, lifecycle, not_urgent, unanswered,
};
use super::integrations::enqueue;
use super::{Conn, audit, passing};
use crate::model::conversation::{Assignee, ChangeOutcome, Conversation, ConversationChange};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::conversations;

pub(crate) async fn change(
    conn: &mut Conn,
    id: ConversationId,
    change: ConversationChange,
    now: Timestamp,
) -> QueryResult<ChangeOutcome> {
    let Some(before) = conversation::lock(conn, id).await? else { return Ok(ChangeOutcome::NotFound) };

    let event = event(conn, &before, change, now).await?;
    let after = match lifecycle::try_apply(conn, &before, event, now).await? {
        Ok(after) => after,
        Err(Refusal::ClaimedBy(assignee)) => return Ok(ChangeOutcome::ClaimedBy(assignee)),
        Err(Refusal::UnseenMessages) => return Ok(ChangeOutcome::UnseenMessages),
        Err(Refusal::NoCustomerMessage) => return Ok(ChangeOutcome::NoCustomerMessage),
        Err(Refusal::NotUrgent) => return Ok(ChangeOutcome::NotUrgent),
        Err(Refusal::NoOneToAlert) => return Ok(ChangeOutcome::NoOneToAlert),
    };

    if change == ConversationChange::Block {
        blocking::block_sender(conn, id, now).await?;
    }
    if before.is_blocked && !after.is_blocked {
        blocking::unblock_sender(conn, id, now).await?;
    }
    if let ConversationChange::Close { request_rating, .. } = change
        && before.status != ConversationStatus::Closed
    {
        enqueue::on_close(conn, id, request_rating, now).await?;
    }

    let changed = conversation::conversation(conn, id).await?;
    Ok(changed.map_or(ChangeOutcome::NotFound, |conversation| ChangeOutcome::Done(Box::new(conversation))))
}

/// Loads the facts that the change's rule needs.
async fn event(
    conn: &mut Conn,
    chat: &Conversation,
    change: ConversationChange,
    now: Timestamp,
) -> QueryResult<Event> {
    Ok(match change {
        ConversationChange::Claim(user) => {
            Event::Claim(handling::claimant(conn, chat, Assignee::User(user), now).await?)
        }
        ConversationChange::ClaimByLink(phone) => {
            Event::Claim(handling::claimant(conn, chat, Assignee::Recipient(phone), now).await?)
        }
        ConversationChange::TakeOver(user) => {
            Event::TakeOver(handling::claimant(conn, chat, Assignee::User(user), now).await?)
        }
        ConversationChange::Assign(to) => Event::Assign {
            to: handling::teammate(conn, to).await?,
            customer_wrote_at: unanswered::customer_wrote_at(conn, chat.id).await?,
        },
        ConversationChange::Release => {
            Event::Release { customer_wrote_at: unanswered::customer_wrote_at(conn, chat.id).await? }
        }
        ConversationChange::Pass(by) => passing::event(conn, chat, by, now).await?,
        ConversationChange::NoReplyNeeded { seen } => {
            Event::NoReplyNeeded { seen: auto_replies::skip_auto_replies(conn, chat.id, seen).await? }
        }
        ConversationChange::MarkUrgent => {
            Event::MarkUrgent { customer_wrote_at: unanswered::customer_wrote_at(conn, chat.id).await? }
        }
        ConversationChange::NotUrgent { seen } => not_urgent::event(conn, chat, seen).await?,
        ConversationChange::Close { seen: Some(seen), .. } => {
            Event::Close { seen: Some(auto_replies::skip_auto_replies(conn, chat.id, seen).await?) }
        }
        ConversationChange::Close { seen: None, .. } => Event::Close { seen: None },
        ConversationChange::Reopen => Event::Reopen,
        ConversationChange::Block => Event::Block,
    })
}

/// Whether the conversation is assigned to `person` and not closed. Locks it.
pub(crate) async fn is_assigned_to(
    conn: &mut Conn,
    id: ConversationId,
    person: Assignee,
) -> QueryResult<bool> {
    let chat = conversation::lock(conn, id).await?;
    let Some(chat) = chat.filter(|chat| chat.status != ConversationStatus::Closed) else { return Ok(false) };
    let person = handling::teammate(conn, person).await?;
    handling::is_assignee(conn, &chat, person).await
}

/// Releases all of a person's conversations; closed ones keep their assignee.
pub(crate) async fn release_all(conn: &mut Conn, holder: Assignee, now: Timestamp) -> QueryResult<()> {
    let user = holder.user_id();
    let phone = holder.recipient_id();

    // Lock in ID order, as ingest does.
    let assigned = conversations::table
        .filter(
            conversations::assignee_id
                .eq(user)
                .or(conversations::assignee_id.is_null().and(conversations::assigned_recipient_id.eq(phone))),
        )
        .filter(conversations::status.eq_any(ConversationStatus::NOT_CLOSED))
        .order(conversations::id)
        .select(Conversation::as_select());
    let assigned: Vec<Conversation> = locked!(assigned).load(conn).await?;

    // Someone who never closes a chat has thousands, and only the urgent ones need their last message.
    for chat in assigned {
        let customer_wrote_at = match chat.urgent_since {
            Some(_) => unanswered::customer_wrote_at(conn, chat.id).await?,
            None => None,
        };
        lifecycle::apply(conn, &chat, Event::Release { customer_wrote_at }, now).await?;
    }
    Ok(())
}

pub(crate) async fn change_conversation(
    conn: &mut Conn,
    id: ConversationId,
    change: ConversationChange,
    entry: &AuditEntry,
) -> QueryResult<ChangeOutcome> {
    in_transaction!(conn, async |conn| {
        let changed = self::change(conn, id, change, entry.at).await?;
        if matches!(changed, ChangeOutcome::Done(_)) {
            audit::write_audit(conn, entry).await?;
        }
        Ok(changed)
    })
    .await
}
