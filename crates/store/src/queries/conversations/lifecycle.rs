//! Claiming, assigning, closing and reopening conversations.

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::{ConversationId, EventId, RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::dsl::{Eq, Filter};
use diesel::prelude::*;

use super::integrations::enqueue;
use super::offline_replies::undelivered;
use super::team::users;
use super::{Conn, audit, auto_replies, blocking, conversation, handling, wait_timers};
use crate::model::conversation::{Assignee, ChangeOutcome, Conversation, ConversationChange};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::conversations as table;
use crate::schema::conversations::dsl;

pub(crate) async fn change(
    conn: &mut Conn,
    id: ConversationId,
    change: ConversationChange,
    now: Timestamp,
) -> QueryResult<ChangeOutcome> {
    let Some(locked) = lock_conversation(conn, id).await? else { return Ok(ChangeOutcome::NotFound) };
    if let Some(claimant) = claimant(change)
        && let Some(assignee) = holder(conn, &locked, now).await?
        && !is_same_person(conn, assignee, claimant).await?
        && !handles_emergency(conn, &locked, claimant, now).await?
    {
        return Ok(ChangeOutcome::ClaimedBy(assignee));
    }
    if let Some(seen_seq) = seen_seq(change)
        && locked.waiting_since.is_some()
        && locked.last_seq > auto_replies::skip_auto_replies(conn, id, seen_seq).await?
    {
        return Ok(ChangeOutcome::UnseenMessages);
    }
    match change {
        ConversationChange::Claim(user) | ConversationChange::TakeOver(user) => {
            claim(conn, &locked, Assignee::User(user), now).await?
        }
        ConversationChange::ClaimByLink(phone) => {
            claim(conn, &locked, Assignee::Recipient(phone), now).await?
        }
        ConversationChange::Assign(to) => assign(conn, &locked, to, now).await?,
        ConversationChange::Release => release(conn, &locked, is_open_emergency(&locked, now), now).await?,
        ConversationChange::EndWait { .. } => end_wait(conn, &locked, now).await?,
        ConversationChange::Close { .. } => close(conn, id, now).await?,
        ConversationChange::Reopen => reopen(conn, &locked, now).await?,
        ConversationChange::Block => blocking::block_chat(conn, id, now).await?,
    };
    wait_timers::recheck(conn, &[id], now).await?;
    if let ConversationChange::Close { request_rating, .. } = change
        && locked.status != ConversationStatus::Closed
    {
        enqueue::on_close(conn, id, request_rating, now).await?;
    }
    if claimant(change).is_some()
        || matches!(
            change,
            ConversationChange::Assign(_) | ConversationChange::TakeOver(_) | ConversationChange::Reopen
        )
    {
        blocking::unblock_chat(conn, id).await?;
    }
    let changed = conversation::conversation(conn, id).await?;
    Ok(changed.map_or(ChangeOutcome::NotFound, |conversation| ChangeOutcome::Done(Box::new(conversation))))
}

const fn claimant(change: ConversationChange) -> Option<Assignee> {
    match change {
        ConversationChange::Claim(user) => Some(Assignee::User(user)),
        ConversationChange::ClaimByLink(recipient) => Some(Assignee::Recipient(recipient)),
        _ => None,
    }
}

async fn is_same_person(conn: &mut Conn, one: Assignee, other: Assignee) -> QueryResult<bool> {
    Ok(one == other || handling::teammate(conn, one).await? == handling::teammate(conn, other).await?)
}

/// The last message seen by the person who ends the wait or closes the chat.
const fn seen_seq(change: ConversationChange) -> Option<i64> {
    match change {
        ConversationChange::EndWait { seen: seen_seq } => Some(seen_seq),
        ConversationChange::Close { seen: seen_seq, .. } => seen_seq,
        _ => None,
    }
}

/// The assignee, unless others may claim the chat: it's escalating, or they're disabled or a previous owner.
async fn holder(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<Option<Assignee>> {
    let is_disabled = match chat.assignee() {
        None => return Ok(None),
        Some(Assignee::User(user)) => users::is_disabled(conn, user).await?,
        Some(Assignee::Recipient(_)) => false,
    };
    let is_open_to_others = is_disabled
        || handling::owner(conn, chat, now).await?.handler().is_none()
        || handling::is_escalating(conn, chat, now).await?;
    Ok(chat.assignee().filter(|_| !is_open_to_others))
}

/// Someone who replied in a teammate's emergency gets its later messages, so they may claim it too.
async fn handles_emergency(
    conn: &mut Conn,
    chat: &Conversation,
    person: Assignee,
    now: Timestamp,
) -> QueryResult<bool> {
    let handler = handling::owner(conn, chat, now).await?.handler();
    Ok(chat.is_urgent(now) && handler == Some(handling::teammate(conn, person).await?))
}

fn is_open_emergency(chat: &Conversation, now: Timestamp) -> bool {
    chat.is_urgent(now) && chat.status != ConversationStatus::Closed
}

async fn lock_conversation(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<Conversation>> {
    // A no-op update takes the row lock on both databases.
    diesel::update(row(id))
        .set(dsl::reminders_sent.eq(dsl::reminders_sent))
        .returning(Conversation::as_returning())
        .get_result(conn)
        .await
        .optional()
}

/// False if there is no such conversation.
pub(crate) async fn lock(conn: &mut Conn, id: ConversationId) -> QueryResult<bool> {
    Ok(lock_conversation(conn, id).await?.is_some())
}

fn row(id: ConversationId) -> Filter<table::table, Eq<dsl::id, ConversationId>> {
    table::table.filter(dsl::id.eq(id))
}

/// Whether the conversation is assigned to `person` and not closed. Locks it.
pub(crate) async fn is_assigned_to(
    conn: &mut Conn,
    id: ConversationId,
    person: Assignee,
) -> QueryResult<bool> {
    let locked = lock_conversation(conn, id).await?;
    let Some(locked) = locked.filter(|locked| locked.status != ConversationStatus::Closed) else {
        return Ok(false);
    };
    let Some(assignee) = locked.assignee() else { return Ok(false) };
    is_same_person(conn, assignee, person).await
}

fn clear_assignment_notice() -> (Eq<dsl::assignment_id, Option<EventId>>, Eq<dsl::assigned_by, Option<UserId>>)
{
    (dsl::assignment_id.eq(None), dsl::assigned_by.eq(None))
}

fn assignee_ids(assignee: Assignee) -> (Option<UserId>, Option<RecipientId>) {
    match assignee {
        Assignee::User(id) => (Some(id), None),
        Assignee::Recipient(id) => (None, Some(id)),
    }
}

async fn claim(conn: &mut Conn, chat: &Conversation, by: Assignee, now: Timestamp) -> QueryResult<usize> {
    handling::record_claim(conn, chat, by, now).await?;
    // Claiming by phone leaves the chat with the same person's account.
    let assignee = match chat.assignee_id.map(Assignee::User) {
        Some(account) if is_same_person(conn, account, by).await? => account,
        _ => by,
    };
    set_assignee(conn, chat.id, assignee).await
}

/// An emergency waits again until its new assignee takes responsibility.
async fn assign(conn: &mut Conn, chat: &Conversation, to: Assignee, now: Timestamp) -> QueryResult<usize> {
    let handler = handling::teammate(conn, to).await?;
    handling::hand_off(conn, chat, Some(handler), now).await?;
    if is_open_emergency(chat, now) {
        wait_timers::restart_wait(conn, chat.id).await?;
    }
    set_assignee(conn, chat.id, to).await
}

async fn set_assignee(conn: &mut Conn, id: ConversationId, to: Assignee) -> QueryResult<usize> {
    let (user, phone) = assignee_ids(to);
    diesel::update(row(id))
        .set((
            dsl::assignee_id.eq(user),
            dsl::assigned_recipient_id.eq(phone),
            dsl::status.eq(ConversationStatus::Open),
            dsl::reminders_sent.eq(0),
            dsl::closed_at.eq(None::<Timestamp>),
            clear_assignment_notice(),
        ))
        .execute(conn)
        .await
}

/// Claims the chat for a reply's author, unless a teammate is handling it.
pub(crate) async fn claim_by_reply(
    conn: &mut Conn,
    id: ConversationId,
    by: Assignee,
    now: Timestamp,
) -> QueryResult<()> {
    let Some(chat) = lock_conversation(conn, id).await? else { return Ok(()) };
    // The admin panel claims an unassigned chat itself, and the API leaves it unassigned.
    if matches!(by, Assignee::User(_)) && chat.assignee().is_none() {
        return Ok(());
    }
    match holder(conn, &chat, now).await? {
        Some(holder) if !is_same_person(conn, holder, by).await? => Ok(()),
        _ => claim(conn, &chat, by, now).await.map(drop),
    }
}

/// Unassigns the chat, and makes it wait even if it had a reply.
pub(crate) async fn return_to_queue(
    conn: &mut Conn,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<Option<Conversation>> {
    let Some(chat) = lock_conversation(conn, id).await? else { return Ok(None) };
    release(conn, &chat, true, now).await?;
    wait_timers::recheck(conn, &[id], now).await?;
    conversation::conversation(conn, id).await
}

/// Unassigns the chat. It goes back to `waiting` if it needs a reply.
async fn release(
    conn: &mut Conn,
    chat: &Conversation,
    restarts_wait: bool,
    now: Timestamp,
) -> QueryResult<usize> {
    handling::hand_off(conn, chat, None, now).await?;
    if restarts_wait {
        wait_timers::restart_wait(conn, chat.id).await?;
    }
    diesel::update(row(chat.id))
        .set((
            dsl::assignee_id.eq(None::<UserId>),
            dsl::assigned_recipient_id.eq(None::<RecipientId>),
            clear_assignment_notice(),
        ))
        .execute(conn)
        .await?;
    diesel::update(
        row(chat.id).filter(dsl::status.eq(ConversationStatus::Open).and(dsl::waiting_since.is_not_null())),
    )
    .set((dsl::status.eq(ConversationStatus::Waiting), dsl::reminders_sent.eq(0)))
    .execute(conn)
    .await
}

/// Ends the wait as a reply would, without adding a message.
async fn end_wait(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<usize> {
    if chat.status == ConversationStatus::Closed {
        return Ok(0);
    }
    // The chat becomes open, which mustn't make a previous owner its handler again.
    if let Owner::Previous(_) = handling::owner(conn, chat, now).await? {
        handling::hand_off(conn, chat, None, now).await?;
    }
    stop_waiting(conn, chat.id).await?;
    diesel::update(row(chat.id)).set(dsl::seen_by_agent.eq(dsl::last_seq)).execute(conn).await
}

/// The chat must be locked, and not closed.
pub(super) async fn stop_waiting(conn: &mut Conn, id: ConversationId) -> QueryResult<usize> {
    undelivered::mark_handled(conn, id).await?;
    diesel::update(row(id))
        .set((
            dsl::status.eq(ConversationStatus::Open),
            dsl::waiting_since.eq(None::<Timestamp>),
            dsl::repeat_at.eq(None::<Timestamp>),
            dsl::announce_at.eq(None::<Timestamp>),
            dsl::undelivered_seq.eq(0),
            dsl::reminders_sent.eq(0),
        ))
        .execute(conn)
        .await
}

/// Keeps `waiting_since` and `urgent_since`, so that reopening restores them.
pub(crate) async fn close(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<usize> {
    // Without a wait, the check is for an "OK" that no one may have read.
    diesel::update(row(id).filter(dsl::waiting_since.is_not_null()))
        .set(dsl::announce_at.eq(None::<Timestamp>))
        .execute(conn)
        .await?;
    let closed = diesel::update(row(id))
        .set((
            dsl::status.eq(ConversationStatus::Closed),
            dsl::repeat_at.eq(None::<Timestamp>),
            dsl::undelivered_seq.eq(0),
            dsl::reminders_sent.eq(0),
            dsl::auto_reply_at.eq(None::<Timestamp>),
            dsl::closed_at.eq(Some(now)),
            clear_assignment_notice(),
        ))
        .execute(conn)
        .await?;
    undelivered::mark_handled(conn, id).await?;
    Ok(closed)
}

async fn reopen(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<usize> {
    if chat.status != ConversationStatus::Closed {
        return Ok(0);
    }
    let is_waiting = chat.waiting_since.is_some();
    if is_waiting {
        let handler = handling::owner(conn, chat, now).await?.handler();
        handling::hand_off(conn, chat, handler, now).await?;
    }
    let is_unassigned = chat.assignee_id.is_none() && chat.assigned_recipient_id.is_none();
    let status =
        if is_waiting && is_unassigned { ConversationStatus::Waiting } else { ConversationStatus::Open };
    diesel::update(row(chat.id))
        .set((dsl::status.eq(status), dsl::closed_at.eq(None::<Timestamp>)))
        .execute(conn)
        .await
}

/// Releases all of a person's conversations; closed ones keep their assignee.
pub(crate) async fn release_all(conn: &mut Conn, holder: Assignee, now: Timestamp) -> QueryResult<()> {
    let (user, phone) = assignee_ids(holder);
    // Lock in ID order, as ingest does.
    let assigned: Vec<ConversationId> = table::table
        .filter(
            dsl::assignee_id
                .eq(user)
                .or(dsl::assignee_id.is_null().and(dsl::assigned_recipient_id.eq(phone))),
        )
        .filter(dsl::status.eq_any(ConversationStatus::NOT_CLOSED))
        .order(dsl::id)
        .select(dsl::id)
        .load(conn)
        .await?;
    for id in assigned {
        change(conn, id, ConversationChange::Release, now).await?;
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
