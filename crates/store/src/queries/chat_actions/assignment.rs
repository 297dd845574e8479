//! Changes who a chat is assigned to, and queues the notifications in the same transaction.

use deskbell_domain::notices::assignment::AssignmentNotice;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, EventId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::{chat_extras, conversation, handling};
use super::direct_notices::{DirectNotice, Notifier};
use super::jobs::{self, Move};
use super::{Conn, audit, staff_changes};
use crate::model::conversation::{Assignee, Assignment, ChangeOutcome, Conversation, ConversationChange};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::conversations;

pub(crate) async fn assign_conversation(
    conn: &mut Conn,
    id: ConversationId,
    assignment: Assignment<'_>,
    entry: &AuditEntry,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        let Some(before) = conversation::lock(conn, id).await? else { return Ok(None) };
        let notifier = Notifier::load(conn, clock, default_country).await?;

        let handover = Move { to: assignment.to, by: Some(assignment.by) };
        jobs::take_from_assignee(conn, &notifier, &before, handover).await?;

        let changed_details = match assignment.details {
            Some(edit) if jobs::save_details(conn, id, edit).await? => Some(edit),
            _ => None,
        };

        let change = assignment.change();
        if let ConversationChange::Assign(to) = change
            && is_handler(conn, &before, to, entry).await?
        {
            if let Some(edit) = changed_details {
                jobs::notify_of_details(conn, &notifier, &before, edit).await?;
            }
            return Ok(Some(before));
        }

        let ChangeOutcome::Done(chat) = staff_changes::change(conn, id, change, entry.at).await? else {
            return Ok(None);
        };
        audit::write_audit(conn, entry).await?;
        if let ConversationChange::Assign(to) = change {
            notify_assignee(conn, &notifier, &chat, to, assignment).await?;
        }

        conversation::conversation(conn, id).await
    })
    .await
}

/// False for a previous owner, whom an assignment makes the handler again.
async fn is_handler(
    conn: &mut Conn,
    chat: &Conversation,
    person: Assignee,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    Ok(staff_changes::is_assigned_to(conn, chat.id, person).await?
        && handling::owner(conn, chat, entry.at).await?.handler().is_some())
}

async fn notify_assignee(
    conn: &mut Conn,
    notifier: &Notifier<'_>,
    chat: &Conversation,
    to: Assignee,
    Assignment { by, by_name, is_online, .. }: Assignment<'_>,
) -> QueryResult<()> {
    let event_id = EventId::mint(notifier.clock);
    diesel::update(conversations::table.find(chat.id))
        .set((conversations::assignment_id.eq(event_id), conversations::assigned_by.eq(by)))
        .execute(conn)
        .await?;

    let phone = notifier.setup.recipients.iter().find(|person| person.is_teammate(to.into()));
    let Some(phone) = phone else { return Ok(()) };

    let details = chat_extras::job(conn, chat.id).await?.details;
    if details.is_some() {
        chat_extras::set_job_recipient(conn, chat.id, Some(phone.id)).await?;
    }

    let occasion = AssignmentNotice::Assigned { assigner: by_name, details: details.as_deref() };
    notifier.notify(conn, chat, DirectNotice { to: phone.id, is_online, occasion, event_id }).await
}
