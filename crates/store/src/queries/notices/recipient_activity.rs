//! What a recipient was recently sent on any channel, and who they replied to.

use std::time::Duration;

use deskbell_domain::delivery::{CALL, Channel, DeliveryState, EMAIL};
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::staff_texts::{Activity, ActivityKind};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{ConversationId, DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::PipelinedConn;
use crate::model::delivery::FACTS_COLUMNS;
use crate::model::message::is_written_by_person;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, conversations, deliveries, messages};
use crate::sql::unindexed;

pub(crate) const LOOK_BACK: Duration = Duration::from_secs(48 * 3_600);
pub(super) const ROWS_MAX: i64 = 200;
/// A delivery report that takes longer than this means that the text was late.
const USUAL_DELAY: Duration = Duration::from_secs(5);

#[derive(Queryable)]
struct SentNotice {
    id: DeliveryId,
    chat: Option<ConversationId>,
    provider: String,
    kind: NoticeKind,
    state: DeliveryState,
    at: Timestamp,
    updated_at: Timestamp,
    chat_number: Option<String>,
    facts: NoticeFacts,
}

impl SentNotice {
    fn activity(
        &self,
        chat: Option<ConversationId>,
        facts: &NoticeFacts,
        is_summary: bool,
        now: Timestamp,
    ) -> Activity {
        let is_uncertain = self.state.is_unsettled() || self.state == DeliveryState::Unknown;
        let is_text = Channel::of(&self.provider) == Channel::Sms;
        let is_single_text = is_text && !is_uncertain && self.chat_number.is_none() && !is_summary;

        let is_repeat = facts.occasion().is_some_and(|occasion| !occasion.is_announcement());
        let kind = if facts.withholds_link() {
            ActivityKind::Receipt
        } else if self.kind.is_about_job() {
            ActivityKind::Job
        } else if is_repeat {
            ActivityKind::Reminder
        } else {
            match self.kind {
                NoticeKind::ReplyReceipt => ActivityKind::Receipt,
                kind if kind.rules().opens_thread && is_single_text => ActivityKind::Notification,
                _ => ActivityKind::Other,
            }
        };

        let was_late =
            is_text && self.state == DeliveryState::Delivered && self.updated_at.since(self.at) > USUAL_DELAY;
        let until = if was_late { self.updated_at.min(now) } else { self.at };

        // "Leo claimed it" invites a text to Leo, and "Job moved" one to the office.
        let is_about_teammate = matches!(self.kind, NoticeKind::ChatClaimed | NoticeKind::JobMoved);
        let chat = if is_about_teammate { None } else { chat };

        Activity { kind, chat, at: self.at, until, is_urgent: self.kind.is_urgent() }
    }
}

pub(crate) async fn notices_until(
    conn: &mut impl PipelinedConn,
    person: &Recipient,
    at: Timestamp,
) -> QueryResult<Vec<Activity>> {
    // A call counts as undelivered unless they pressed 1, but they may have heard it.
    let may_have_arrived = deliveries::state.ne(DeliveryState::Undelivered).or(deliveries::provider.eq(CALL));
    let sent: Vec<SentNotice> = attempts::table
        .inner_join(deliveries::table)
        .filter(unindexed(deliveries::recipient_id.eq(person.id)))
        .filter(deliveries::phone.eq(person.phone.as_e164()).or(deliveries::provider.eq(EMAIL)))
        .filter(
            deliveries::state
                .ne_all([DeliveryState::Ready, DeliveryState::Failed, DeliveryState::Suppressed])
                .and(may_have_arrived),
        )
        .filter(attempts::number.eq(deliveries::attempts))
        .filter(attempts::started_at.between(at.minus(LOOK_BACK), at))
        .order(attempts::started_at.desc())
        .limit(ROWS_MAX)
        .select((
            deliveries::id,
            deliveries::conversation_id,
            deliveries::provider,
            deliveries::kind,
            deliveries::state,
            attempts::started_at,
            deliveries::updated_at,
            attempts::chat_number,
            FACTS_COLUMNS,
        ))
        .load(conn)
        .await?;

    let bundled: Vec<(Option<DeliveryId>, Option<ConversationId>, NoticeFacts)> = deliveries::table
        .filter(deliveries::bundled_with.eq_any(sent.iter().map(|sent| sent.id).collect::<Vec<_>>()))
        .select((deliveries::bundled_with, deliveries::conversation_id, FACTS_COLUMNS))
        .load(conn)
        .await?;

    let mut history = Vec::new();
    for sent in &sent {
        let others = bundled.iter().filter(|(bundle, ..)| *bundle == Some(sent.id));
        let is_summary = others.clone().any(|(_, chat, _)| *chat != sent.chat);
        history.extend(others.map(|(_, chat, facts)| sent.activity(*chat, facts, is_summary, at)));
        history.push(sent.activity(sent.chat, &sent.facts, is_summary, at));
    }
    Ok(history)
}

pub(crate) async fn replies(
    conn: &mut impl PipelinedConn,
    person: &Recipient,
    at: Timestamp,
    within: Duration,
) -> QueryResult<Vec<Activity>> {
    let active = conversations::table.filter(conversations::last_message_at.ge(at.minus(within)));
    let replies: Vec<(ConversationId, Timestamp)> = messages::table
        .filter(messages::conversation_id.eq_any(active.select(conversations::id)))
        .filter(messages::recipient_id.eq(person.id).or(messages::author_id.eq(person.user_id)))
        .filter(is_written_by_person())
        .filter(messages::created_at.between(at.minus(within), at))
        .order(messages::created_at.desc())
        .limit(ROWS_MAX)
        .select((messages::conversation_id, messages::created_at))
        .load(conn)
        .await?;

    Ok(replies.into_iter().map(|(chat, at)| Activity::new(ActivityKind::Reply, Some(chat), at)).collect())
}
