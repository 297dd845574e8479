//! Claiming, assigning, closing and reopening conversations.

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::{ConversationId, EventId, RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::dsl::{Eq, Filter};
use diesel::prelude::*;

use super::business::settings;
use super::integrations::enqueue;
use super::offline_replies::undelivered;
use super::team::{recipients, users};
use super::{Conn, audit, auto_replies, blocking, conversation};
use crate::model::conversation::{Assignee, ChangeOutcome, ConversationChange};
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
        && let Some(assignee) = locked.assignee(conn).await?
        && !is_same_person(conn, assignee, claimant).await?
    {
        return Ok(ChangeOutcome::ClaimedBy(assignee));
    }
    if let Some(seen_seq) = seen_seq(change)
        && locked.needs_reply
        && locked.last_seq > auto_replies::skip_auto_replies(conn, id, seen_seq).await?
    {
        return Ok(ChangeOutcome::UnseenMessages);
    }
    match change {
        ConversationChange::Claim(user) => assign(conn, id, Assignee::User(user), &locked, now).await?,
        ConversationChange::Assign(to) => assign(conn, id, to, &locked, now).await?,
        ConversationChange::ClaimByLink(recipient) => {
            claim_by_link(conn, id, recipient, &locked, now).await?
        }
        ConversationChange::Release => release(conn, id, &locked, now).await?,
        ConversationChange::EndWait { .. } => end_wait(conn, id, &locked).await?,
        ConversationChange::Close { .. } => close(conn, id, now).await?,
        ConversationChange::Reopen => reopen(conn, id, &locked, now).await?,
        ConversationChange::Block => blocking::block_chat(conn, id, now).await?,
    };
    if let ConversationChange::Close { request_rating, .. } = change
        && locked.status != ConversationStatus::Closed
    {
        enqueue::on_close(conn, id, request_rating, now).await?;
    }
    if claimant(change).is_some()
        || matches!(change, ConversationChange::Assign(_) | ConversationChange::Reopen)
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

/// A user and their linked recipient count as one person.
async fn is_same_person(conn: &mut Conn, one: Assignee, other: Assignee) -> QueryResult<bool> {
    match (one, other) {
        (Assignee::User(user), Assignee::Recipient(phone))
        | (Assignee::Recipient(phone), Assignee::User(user)) => {
            Ok(recipients::id_by_user(conn, user).await? == Some(phone))
        }
        _ => Ok(one == other),
    }
}

/// The last message seen by the person who ends the wait or closes the chat.
const fn seen_seq(change: ConversationChange) -> Option<i64> {
    match change {
        ConversationChange::EndWait { seen: seen_seq } => Some(seen_seq),
        ConversationChange::Close { seen: seen_seq, .. } => seen_seq,
        _ => None,
    }
}

#[derive(Clone, Copy, Queryable)]
struct LockedConversation {
    last_seq: i64,
    status: ConversationStatus,
    assignee: Option<UserId>,
    claimant: Option<RecipientId>,
    needs_reply: bool,
}

impl LockedConversation {
    /// Ignores a disabled user so that others can claim the conversation.
    async fn assignee(&self, conn: &mut Conn) -> QueryResult<Option<Assignee>> {
        match (self.assignee, self.claimant) {
            (Some(user), _) => Ok((!users::is_disabled(conn, user).await?).then_some(Assignee::User(user))),
            (None, Some(recipient)) if self.status == ConversationStatus::Open => {
                Ok(Some(Assignee::Recipient(recipient)))
            }
            (None, _) => Ok(None),
        }
    }
}

async fn lock_conversation(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<LockedConversation>> {
    // A no-op update takes the row lock on both databases.
    diesel::update(row(id))
        .set(dsl::unassigned_repeat.eq(dsl::unassigned_repeat))
        .returning((
            dsl::last_seq,
            dsl::status,
            dsl::assignee_id,
            dsl::taker_id,
            dsl::waiting_since.is_not_null(),
        ))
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
    let Some(assignee) = locked.assignee(conn).await? else { return Ok(false) };
    is_same_person(conn, assignee, person).await
}

fn clear_assignment_notice()
-> (Eq<dsl::hand_over_id, Option<EventId>>, Eq<dsl::handed_over_by, Option<UserId>>) {
    (dsl::hand_over_id.eq(None), dsl::handed_over_by.eq(None))
}

fn assignee_ids(assignee: Assignee) -> (Option<UserId>, Option<RecipientId>) {
    match assignee {
        Assignee::User(id) => (Some(id), None),
        Assignee::Recipient(id) => (None, Some(id)),
    }
}

async fn assign(
    conn: &mut Conn,
    id: ConversationId,
    to: Assignee,
    locked: &LockedConversation,
    now: Timestamp,
) -> QueryResult<usize> {
    let (user, phone) = assignee_ids(to);
    diesel::update(row(id)).set((dsl::assignee_id.eq(user), dsl::taker_id.eq(phone))).execute(conn).await?;
    postpone_reminder(conn, id, locked, now).await
}

async fn claim_by_link(
    conn: &mut Conn,
    id: ConversationId,
    recipient: RecipientId,
    locked: &LockedConversation,
    now: Timestamp,
) -> QueryResult<usize> {
    diesel::update(row(id)).set(dsl::taker_id.eq(Some(recipient))).execute(conn).await?;
    postpone_reminder(conn, id, locked, now).await
}

/// Claims an unassigned conversation for a recipient who replies by link.
pub(crate) async fn claim_by_link_if_unassigned(
    conn: &mut Conn,
    id: ConversationId,
    recipient: RecipientId,
    now: Timestamp,
) -> QueryResult<()> {
    let Some(locked) = lock_conversation(conn, id).await? else { return Ok(()) };
    match locked.assignee(conn).await? {
        None => claim_by_link(conn, id, recipient, &locked, now).await?,
        Some(assignee) if is_same_person(conn, assignee, Assignee::Recipient(recipient)).await? => {
            diesel::update(row(id)).set(clear_assignment_notice()).execute(conn).await?
        }
        Some(_) => 0,
    };
    Ok(())
}

/// Marks the conversation as claimed, which delays the next reminder.
async fn postpone_reminder(
    conn: &mut Conn,
    id: ConversationId,
    locked: &LockedConversation,
    now: Timestamp,
) -> QueryResult<usize> {
    let remind_at = claimed_reminder_at(conn, locked, now).await?;
    diesel::update(row(id))
        .set((
            dsl::status.eq("open"),
            dsl::unassigned_due_at.eq(remind_at),
            dsl::unassigned_repeat.eq(0),
            dsl::closed_at.eq(None::<Timestamp>),
            clear_assignment_notice(),
        ))
        .execute(conn)
        .await
}

/// When to send a reminder if the customer is still waiting in a claimed conversation.
async fn claimed_reminder_at(
    conn: &mut Conn,
    locked: &LockedConversation,
    now: Timestamp,
) -> QueryResult<Option<Timestamp>> {
    if !locked.needs_reply {
        return Ok(None);
    }
    Ok(settings::settings(conn).await?.settings.claimed_reminder_at(now))
}

/// Unassigns the conversation. It goes back to `waiting` if it needs a reply.
async fn release(
    conn: &mut Conn,
    id: ConversationId,
    locked: &LockedConversation,
    now: Timestamp,
) -> QueryResult<usize> {
    diesel::update(row(id))
        .set((
            dsl::assignee_id.eq(None::<UserId>),
            dsl::taker_id.eq(None::<RecipientId>),
            clear_assignment_notice(),
        ))
        .execute(conn)
        .await?;
    if locked.status != ConversationStatus::Open || !locked.needs_reply {
        return Ok(0);
    }
    mark_waiting(conn, id, now).await
}

async fn mark_waiting(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<usize> {
    let remind_at = settings::settings(conn).await?.settings.unassigned_reminder_at(now);
    diesel::update(row(id))
        .set((
            dsl::status.eq("waiting"),
            dsl::closed_at.eq(None::<Timestamp>),
            dsl::unassigned_due_at.eq(remind_at),
            dsl::unassigned_repeat.eq(0),
        ))
        .execute(conn)
        .await
}

/// Ends the wait as a reply would, without adding a message.
async fn end_wait(conn: &mut Conn, id: ConversationId, locked: &LockedConversation) -> QueryResult<usize> {
    if locked.status == ConversationStatus::Closed {
        return Ok(0);
    }
    stop_waiting(conn, id).await?;
    diesel::update(row(id)).set(dsl::seen_by_agent.eq(dsl::last_seq)).execute(conn).await
}

/// The chat must be locked, and not closed.
pub(super) async fn stop_waiting(conn: &mut Conn, id: ConversationId) -> QueryResult<usize> {
    undelivered::mark_handled(conn, id).await?;
    diesel::update(row(id))
        .set((
            dsl::status.eq("open"),
            dsl::waiting_since.eq(None::<Timestamp>),
            dsl::unassigned_due_at.eq(None::<Timestamp>),
            dsl::added_due_at.eq(None::<Timestamp>),
            dsl::unreached_seq.eq(0),
            dsl::unassigned_repeat.eq(0),
        ))
        .execute(conn)
        .await
}

/// Keeps `waiting_since` and `urgent_since`, so that reopening restores them.
pub(crate) async fn close(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<usize> {
    // Without a wait, the check is for an "OK" that no one may have read.
    diesel::update(row(id).filter(dsl::waiting_since.is_not_null()))
        .set(dsl::added_due_at.eq(None::<Timestamp>))
        .execute(conn)
        .await?;
    let closed = diesel::update(row(id))
        .set((
            dsl::status.eq("closed"),
            dsl::unassigned_due_at.eq(None::<Timestamp>),
            dsl::unreached_seq.eq(0),
            dsl::unassigned_repeat.eq(0),
            dsl::auto_due_at.eq(None::<Timestamp>),
            dsl::closed_at.eq(Some(now)),
            clear_assignment_notice(),
        ))
        .execute(conn)
        .await?;
    undelivered::mark_handled(conn, id).await?;
    Ok(closed)
}

async fn reopen(
    conn: &mut Conn,
    id: ConversationId,
    locked: &LockedConversation,
    now: Timestamp,
) -> QueryResult<usize> {
    if locked.status != ConversationStatus::Closed {
        return Ok(0);
    }
    if locked.needs_reply && locked.assignee.is_none() && locked.claimant.is_none() {
        return mark_waiting(conn, id, now).await;
    }
    let remind_at = claimed_reminder_at(conn, locked, now).await?;
    diesel::update(row(id))
        .set((
            dsl::status.eq("open"),
            dsl::closed_at.eq(None::<Timestamp>),
            dsl::unassigned_due_at.eq(remind_at),
        ))
        .execute(conn)
        .await
}

/// Releases all of a person's conversations; closed ones keep their assignee.
pub(crate) async fn release_all(conn: &mut Conn, holder: Assignee, now: Timestamp) -> QueryResult<()> {
    let (user, phone) = assignee_ids(holder);
    // Lock in ID order, as ingest does.
    let assigned: Vec<ConversationId> = table::table
        .filter(dsl::assignee_id.eq(user).or(dsl::assignee_id.is_null().and(dsl::taker_id.eq(phone))))
        .filter(dsl::status.eq_any(["waiting", "open"]))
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
