//! Saves a chat's job details and outcome, and notifies the job's assignees, except of their own changes.

use deskbell_domain::conversations::job::{JobDetails, Outcome};
use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::integrations::webhooks::WebhookEvent;
use deskbell_domain::notices::assignment::AssignmentNotice;
use deskbell_domain::phone::Country;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{Clock, ConversationId, RecipientId, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::{chat_extras, conversation, handling};
use super::direct_notices::{Notifier, is_assignment_unsent};
use super::integrations::enqueue as webhooks;
use super::notices::enqueue::enqueue;
use super::{Conn, audit, search_index};
use crate::model::conversation::{Assignee, Conversation};
use crate::model::job::DetailsEdit;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::conversation_extras as extras;

pub(crate) async fn set_outcome(
    conn: &mut Conn,
    id: ConversationId,
    outcome: Option<Outcome>,
    entry: &AuditEntry,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        let Some(chat) = conversation::lock(conn, id).await? else { return Ok(None) };
        if chat_extras::job(conn, id).await?.outcome == outcome {
            return Ok(Some(chat));
        }

        chat_extras::ensure(conn, id).await?;
        diesel::update(extras::table.find(id)).set(extras::outcome.eq(outcome)).execute(conn).await?;
        record_change(conn, id, entry).await?;
        Ok(Some(chat))
    })
    .await
}

pub(crate) async fn edit_job_details(
    conn: &mut Conn,
    id: ConversationId,
    edit: &DetailsEdit,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        let Some(chat) = conversation::lock(conn, id).await? else { return Ok(None) };
        if save_details(conn, id, edit).await? {
            let notifier = Notifier::load(conn, clock, default_country).await?;
            notify_of_details(conn, &notifier, &chat, edit).await?;
        }
        Ok(Some(chat))
    })
    .await
}

/// Returns whether they changed. The chat must be locked.
pub(super) async fn save_details(
    conn: &mut Conn,
    id: ConversationId,
    edit: &DetailsEdit,
) -> QueryResult<bool> {
    let details = edit.details.as_ref().map(JobDetails::as_str);
    if chat_extras::job(conn, id).await?.details.as_deref() == details {
        return Ok(false);
    }

    chat_extras::ensure(conn, id).await?;
    diesel::update(extras::table.find(id)).set(extras::job_details.eq(details)).execute(conn).await?;
    search_index::queue_notes(conn, id).await?;
    record_change(conn, id, &edit.entry).await?;
    Ok(true)
}

async fn record_change(conn: &mut Conn, id: ConversationId, entry: &AuditEntry) -> QueryResult<()> {
    audit::write_audit(conn, entry).await?;
    webhooks::event(conn, WebhookEvent::Updated, id, entry.at).await
}

pub(super) async fn notify_of_details(
    conn: &mut Conn,
    notifier: &Notifier<'_>,
    chat: &Conversation,
    edit: &DetailsEdit,
) -> QueryResult<()> {
    let job = chat_extras::job(conn, chat.id).await?;
    let details = job.details.as_deref();
    let mut assignees = job.assignees(chat, &notifier.setup.recipients);
    assignees.retain(|person| !is_actor(person, edit.entry.actor_id));

    // The first person to be sent the details has the job.
    let dispatched = job.recipient_id.or(assignees.as_slice().first().map(|person| person.id));
    chat_extras::set_job_recipient(conn, chat.id, details.and(dispatched)).await?;

    for person in assignees {
        // The new notice replaces any that's waiting, so it has to say what that one would have.
        let occasion = if details.is_some() && is_assignment_unsent(conn, chat.id, person.id).await? {
            AssignmentNotice::Assigned { assigner: &edit.by_name, details }
        } else {
            AssignmentNotice::JobChanged { details }
        };
        notifier.notify(conn, chat, notifier.notice(person.id, occasion)).await?;
    }
    Ok(())
}

/// A teammate's decision about who has a chat.
#[derive(Clone, Copy)]
pub(crate) struct Move {
    pub(crate) to: Option<Assignee>,
    pub(crate) by: Option<UserId>,
}

/// Tells whoever had the job that it's no longer theirs. Call it on the locked chat, before changing its assignee.
pub(crate) async fn take_from_assignee(
    conn: &mut Conn,
    notifier: &Notifier<'_>,
    chat: &Conversation,
    Move { to, by }: Move,
) -> QueryResult<()> {
    let job = chat_extras::job(conn, chat.id).await?;
    let loses_job = |person: &&Recipient| match to {
        Some(to) => !person.is_teammate(to.into()),
        // Giving up a chat doesn't cancel a teammate's visit.
        None => chat.is_assigned_to(person),
    };

    // Someone who only replied days ago has no job to stand down from.
    let owner = handling::owner(conn, chat, notifier.clock.now()).await?;
    let is_job = job.details.is_some() || owner.handler().is_some();

    for previous in job.assignees(chat, &notifier.setup.recipients).into_iter().filter(loses_job) {
        if job.recipient_id == Some(previous.id) {
            chat_extras::set_job_recipient(conn, chat.id, None).await?;
        }
        if is_job && !is_actor(previous, by) {
            notify_of_move(conn, notifier, chat, previous.id).await?;
        }
    }
    Ok(())
}

async fn notify_of_move(
    conn: &mut Conn,
    notifier: &Notifier<'_>,
    chat: &Conversation,
    to: RecipientId,
) -> QueryResult<()> {
    let mut planned = notifier.plan(conn, chat, notifier.notice(to, AssignmentNotice::JobMoved)).await?;

    // Someone who never heard of the job needs no text. Even unsent, this notice replaces their assignment.
    if is_assignment_unsent(conn, chat.id, to).await? {
        for notice in &mut planned {
            notice.suppressed = Some(DeliveryReason::AlreadyHandled);
        }
    }
    enqueue(conn, planned, notifier.clock.now()).await
}

fn is_actor(person: &Recipient, actor: Option<UserId>) -> bool {
    actor.is_some() && person.user_id == actor
}
