//! Plans a notice about a chat for one teammate, outside of routing.

use deskbell_domain::delivery::{DeliveryState, NewDelivery};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::notices::assignment::{AssignmentNotice, Topic};
use deskbell_domain::notices::planner::ChatNotice;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, EventId, RecipientId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::conversations::conversation;
use super::notices::enqueue::{enqueue, planning_context};
use crate::model::conversation::Conversation;
use crate::model::offline_reply::PlanningContext;
use crate::run_query::RunQueryDsl;
use crate::schema::deliveries;
use crate::sql::unindexed;

/// Far more than the notices that one job can have waiting.
const JOB_NOTICES_MAX: i64 = 200;

#[derive(Clone, Copy)]
pub(super) struct DirectNotice<'a> {
    pub(super) to: RecipientId,
    pub(super) is_online: bool,
    pub(super) occasion: AssignmentNotice<'a>,
    /// An assignment or follow-up is canceled by changing the ID that's stored with it.
    pub(super) event_id: EventId,
}

pub(crate) struct Notifier<'a> {
    pub(super) setup: PlanningContext,
    pub(super) clock: &'a dyn Clock,
}

impl<'a> Notifier<'a> {
    pub(crate) async fn load(
        conn: &mut Conn,
        clock: &'a dyn Clock,
        default_country: Country,
    ) -> QueryResult<Self> {
        Ok(Self { setup: planning_context(conn, default_country).await?, clock })
    }

    /// A new notice that doesn't wait for its recipient to open the chat.
    pub(super) fn notice<'n>(&self, to: RecipientId, occasion: AssignmentNotice<'n>) -> DirectNotice<'n> {
        DirectNotice { to, is_online: false, occasion, event_id: EventId::mint(self.clock) }
    }

    pub(super) async fn notify(
        &self,
        conn: &mut Conn,
        chat: &Conversation,
        notice: DirectNotice<'_>,
    ) -> QueryResult<()> {
        let planned = self.plan(conn, chat, notice).await?;
        enqueue(conn, planned, self.clock.now()).await
    }

    pub(super) async fn plan(
        &self,
        conn: &mut Conn,
        chat: &Conversation,
        DirectNotice { to, is_online, occasion, event_id }: DirectNotice<'_>,
    ) -> QueryResult<Vec<NewDelivery>> {
        let now = self.clock.now();
        // Someone else's emergency mustn't wake a technician who has only an earlier job in that chat.
        let is_assignee =
            self.setup.recipients.iter().any(|person| person.id == to && chat.is_assigned_to(person));
        let is_emergency = is_assignee && chat.state().is_open_emergency(now);
        let is_urgent = match occasion {
            AssignmentNotice::Assigned { .. } => is_emergency && chat.open_wait().is_some(),
            // The technician may have replied, and be on the way.
            AssignmentNotice::JobChanged { .. } | AssignmentNotice::JobMoved => is_emergency,
            AssignmentNotice::FollowUp => false,
        };

        let first = conversation::topic_message(conn, chat).await?;
        let first_message = &first.map_or_default(|first| first.body_with_file_labels());
        let facts = occasion.facts(Topic { customer: &chat.display_name(), first_message, is_urgent });

        let notice = ChatNotice { event_id, chat: chat.id, kind: occasion.kind(), facts: &facts };
        let not_before = occasion.not_before(is_online, is_urgent, now);
        Ok(self.setup.planner(self.clock).direct(notice, to, not_before))
    }
}

/// Whether the recipient has yet to hear that the job is theirs, as during their quiet hours.
pub(super) async fn is_assignment_unsent(
    conn: &mut Conn,
    chat: ConversationId,
    to: RecipientId,
) -> QueryResult<bool> {
    let newest_first: Vec<(NoticeKind, DeliveryState)> = deliveries::table
        .filter(deliveries::conversation_id.eq(chat).and(unindexed(deliveries::recipient_id.eq(to))))
        .filter(deliveries::kind.eq_any(NoticeKind::ABOUT_JOBS))
        .filter(deliveries::state.ne(DeliveryState::Suppressed))
        .order((deliveries::created_at.desc(), deliveries::id.desc()))
        .limit(JOB_NOTICES_MAX)
        .select((deliveries::kind, deliveries::state))
        .load(conn)
        .await?;

    let is_waiting = newest_first.contains(&(NoticeKind::Assigned, DeliveryState::Ready));
    let last_sent = newest_first.iter().find(|(_, state)| *state != DeliveryState::Ready);
    Ok(is_waiting && last_sent.is_none_or(|(kind, _)| *kind == NoticeKind::JobMoved))
}
