//! Phone calls: availability, recent call counts, and claiming a chat by keypress.

use crate::sql::unindexed;
use std::time::Duration;

use deskbell_domain::delivery::{AttemptOutcome, CALL, Delivery, DeliveryReason, DeliveryState};
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::notices::call_limits::{CALL_LIMIT_WINDOW, CallCapability, RecentCalls, UrgentCall};
use deskbell_domain::staff_texts::{OurCall, StaffTextState};
use deskbell_domain::{AttemptId, DeliveryId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, PipelinedConn, budgets};
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries, recipients, sender_budgets, staff_texts};

/// A call whose end was never reported is over by then.
const CALL_DURATION_MAX: Duration = Duration::from_mins(3);
/// How long the text that declines a call may take to arrive.
const DECLINING_TEXT_DELAY: Duration = Duration::from_secs(20);

pub(crate) async fn announce_calling(conn: &mut Conn, calling: Option<CallCapability>) -> QueryResult<()> {
    if calling.is_some() {
        budgets::budget(conn, CALL).await?;
    }
    let kind = sender_budgets::kind.eq(calling);
    diesel::update(sender_budgets::table.find(CALL)).set(kind).execute(conn).await.map(drop)
}

pub(crate) async fn recent(conn: &mut Conn, now: Timestamp) -> QueryResult<RecentCalls> {
    let not_made = AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free());
    let calls = attempts::table
        .inner_join(deliveries::table)
        .filter(attempts::started_at.gt(now.minus(CALL_LIMIT_WINDOW)))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(not_made)))
        .filter(deliveries::provider.eq(CALL).and(deliveries::kind.eq(NoticeType::UrgentChat)))
        .order(attempts::started_at)
        .select((delivery_columns(), attempts::started_at));
    let calls: Vec<(Delivery, Timestamp)> = calls.load(conn).await?;
    Ok(RecentCalls(
        calls.iter().filter_map(|(call, at)| Some((UrgentCall::from_delivery(call)?, *at))).collect(),
    ))
}

pub(crate) async fn calls_over_limit(conn: &mut Conn, now: Timestamp) -> QueryResult<i64> {
    deliveries::table
        .filter(deliveries::id.gt(DeliveryId::lowest_at(now.minus(CALL_LIMIT_WINDOW))))
        .filter(deliveries::reason.eq(DeliveryReason::CallLimit))
        .count()
        .get_result(conn)
        .await
}

/// Our call to this person that was in progress, or had just ended without a keypress. Declining a call often sends
/// it to voicemail, so that counts too.
pub(crate) async fn current_call(
    conn: &mut impl PipelinedConn,
    person: RecipientId,
    at: Timestamp,
) -> QueryResult<Option<OurCall>> {
    use DeliveryState::{Accepted, Ambiguous, Sending, Sent, Undelivered};
    let just_ended =
        deliveries::state.eq(Undelivered).and(deliveries::updated_at.ge(at.minus(DECLINING_TEXT_DELAY)));
    let calls = attempts::table
        .inner_join(deliveries::table)
        .filter(attempts::started_at.between(at.minus(CALL_DURATION_MAX), at))
        .filter(unindexed(deliveries::recipient_id.eq(person)).and(deliveries::provider.eq(CALL)))
        .filter(unindexed(deliveries::state.eq_any([Sending, Ambiguous, Accepted, Sent]).or(just_ended)));

    let latest = calls.order(attempts::started_at.desc()).select(deliveries::conversation_id);
    Ok(latest.first(conn).await.optional()?.map(|chat| OurCall { chat }))
}

pub(crate) async fn call(conn: &mut Conn, id: AttemptId) -> QueryResult<Option<(Delivery, String)>> {
    let call = attempts::table
        .inner_join(deliveries::table)
        .filter(attempts::id.eq(id))
        .filter(deliveries::provider.eq(CALL));
    call.select((delivery_columns(), attempts::body)).first(conn).await.optional()
}

/// Stores the keypress as an SMS reply of "1", because the notifier can't write to conversations.
pub(crate) async fn record_keypress(
    conn: &mut Conn,
    id: AttemptId,
    call: &Delivery,
    now: Timestamp,
) -> QueryResult<()> {
    let Some((recipient, chat)) = call.recipient_id.zip(call.conversation_id) else { return Ok(()) };
    let is_recipient_deleted = recipients::table.find(recipient).count().get_result::<i64>(conn).await? == 0;
    if is_recipient_deleted {
        return Ok(());
    }

    let row = (
        staff_texts::sid.eq(id.to_string()),
        staff_texts::recipient_id.eq(recipient),
        staff_texts::conversation_id.eq(chat),
        staff_texts::body.eq("1"),
        staff_texts::has_picture.eq(false),
        staff_texts::received_at.eq(now),
        staff_texts::state.eq(StaffTextState::New),
    );
    diesel::insert_into(staff_texts::table).values(row).on_conflict_do_nothing().execute(conn).await.map(drop)
}
