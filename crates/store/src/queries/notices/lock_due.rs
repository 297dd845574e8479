//! Locks due work without blocking on other workers, by skipping locked rows.

use deskbell_domain::delivery::{Delivery, URGENT_PRIORITY_LIMIT};
use deskbell_domain::notices::dispatch::ClaimRequest;
use deskbell_domain::notices::reminders::extra_messages::MAX_EXTRA_CHECK_INTERVAL;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::settings;
use super::deliveries::has_known_kind;
use super::{Conn, PipelinedConn};
use crate::model::conversation::Conversation;
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, deliveries};

/// Locks in id order.
pub(crate) async fn lock_deliveries(conn: &mut Conn, ids: Vec<DeliveryId>) -> QueryResult<Vec<Delivery>> {
    let rows =
        deliveries::table.filter(deliveries::id.eq_any(ids)).order(deliveries::id).select(delivery_columns());
    locked!(rows).load(conn).await
}

/// Due deliveries, highest priority first. Unknown kinds are left to the later release that wrote them.
pub(crate) async fn notices(
    conn: &mut impl PipelinedConn,
    request: &ClaimRequest<'_>,
) -> QueryResult<Vec<Delivery>> {
    let priority_limit = if request.urgent_only { URGENT_PRIORITY_LIMIT } else { i32::MAX };
    let due = deliveries::table
        .filter(deliveries::state.eq("ready"))
        .filter(deliveries::next_at.le(request.now))
        .filter(deliveries::priority.lt(priority_limit))
        .filter(deliveries::provider.eq_any(request.providers))
        .filter(has_known_kind())
        .order((deliveries::priority, deliveries::next_at))
        .limit(i64::try_from(request.limit).unwrap_or(i64::MAX))
        .select(delivery_columns());
    skip_locked!(due).load(conn).await
}

/// Waits to check: those that are due, postponed further than the current settings allow, or dated in the future
/// by a wrong clock.
pub(crate) async fn waiting_chats(
    conn: &mut Conn,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<Conversation>> {
    let latest = settings::settings(conn).await?.settings.latest_check_at(now);
    let (due_at, ahead) = (conversations::unassigned_due_at, now.plus(CLOCK_SKEW_MAX));
    let is_ahead = conversations::waiting_since.gt(ahead).or(conversations::urgent_since.gt(ahead));
    let due = conversations::table
        .filter(due_at.is_not_null())
        .filter(due_at.le(now).or(due_at.gt(latest)).or(is_ahead))
        .order(conversations::unassigned_due_at)
        .limit(limit)
        .select(Conversation::as_select());
    skip_locked!(due).load(conn).await
}

/// Conversations with added messages to check, each with its `told_seq` and reminder time. Those scheduled by a
/// clock that was ahead are due too.
pub(crate) async fn chats_with_new_messages(
    conn: &mut Conn,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<(Conversation, i64, Option<Timestamp>)>> {
    let (due_at, latest) = (conversations::added_due_at, now.plus(MAX_EXTRA_CHECK_INTERVAL));
    let due = conversations::table
        .filter(due_at.le(now).or(due_at.gt(latest)))
        .order(conversations::added_due_at)
        .limit(limit)
        .select((Conversation::as_select(), conversations::told_seq, conversations::unassigned_due_at));
    skip_locked!(due).load(conn).await
}
