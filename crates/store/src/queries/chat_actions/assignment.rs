//! Assigns a conversation to a teammate and queues their notification in one transaction.

use deskbell_domain::notices::assignment::AssignmentNotice;
use deskbell_domain::notices::planner::ChatNotice;
use deskbell_domain::phone::Country;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{Clock, ConversationId, EventId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::{conversation, handling};
use super::notices::enqueue::{enqueue, planning_context};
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
        // Assigning the chat to a previous owner makes them its handler again.
        if staff_changes::is_assigned_to(conn, id, assignment.to).await?
            && let Some(chat) = conversation::conversation(conn, id).await?
            && handling::owner(conn, &chat, entry.at).await?.handler().is_some()
        {
            return Ok(Some(chat));
        }

        let changed =
            staff_changes::change(conn, id, ConversationChange::Assign(assignment.to), entry.at).await?;
        let ChangeOutcome::Done(chat) = changed else { return Ok(None) };

        let event_id = EventId::mint(clock);
        diesel::update(conversations::table.find(id))
            .set((conversations::assignment_id.eq(event_id), conversations::assigned_by.eq(assignment.by)))
            .execute(conn)
            .await?;
        audit::write_audit(conn, entry).await?;

        let is_urgent = chat.is_urgent(entry.at) && chat.open_wait().is_some();
        let occasion = AssignmentNotice::Assigned { assigner: assignment.by_name, is_urgent };
        let notice = DirectNotice { to: assignment.to, is_online: assignment.is_online, occasion, event_id };
        notify(conn, &chat, notice, clock, default_country).await?;

        conversation::conversation(conn, id).await
    })
    .await
}

#[derive(Clone, Copy)]
pub(super) struct DirectNotice<'a> {
    pub(super) to: Assignee,
    pub(super) is_online: bool,
    pub(super) occasion: AssignmentNotice<'a>,
    /// The notices are only sent if the assignment or follow-up still has this ID when they're due.
    pub(super) event_id: EventId,
}

/// Plans the notices for one person.
pub(super) async fn notify(
    conn: &mut Conn,
    chat: &Conversation,
    DirectNotice { to, is_online, occasion, event_id }: DirectNotice<'_>,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    let setup = planning_context(conn, default_country).await?;
    let is_target = |person: &&Recipient| match to {
        Assignee::User(user) => person.user_id == Some(user),
        Assignee::Recipient(id) => person.id == id,
    };
    let Some(person) = setup.recipients.iter().find(is_target) else { return Ok(()) };

    let first = conversation::topic_message(conn, chat).await?;
    let preview = &first.map_or_default(|first| first.body_with_file_labels());
    let now = clock.now();
    let facts = occasion.facts(chat.name.as_deref(), preview, &setup.settings);
    let not_before = occasion.not_before(is_online, now);

    let notice = ChatNotice { event_id, chat: chat.id, kind: occasion.kind(), facts: &facts };
    let planned = setup.planner(clock).direct(notice, person.id, not_before);
    enqueue(conn, planned, now).await
}
