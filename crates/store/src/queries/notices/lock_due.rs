//! Locks due work without blocking on other workers, by skipping locked rows.

use deskbell_domain::delivery::{Delivery, DeliveryState, priorities};
use deskbell_domain::dispatch::LeaseRequest;
use deskbell_domain::notices::policy::BATCHING_MAX;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{ConversationId, DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::{auto_type, exists};
use diesel::prelude::*;

use super::deliveries::is_unsettled;
use super::{Conn, PipelinedConn};
use crate::model::conversation::Conversation;
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{chat_handling, conversations, deliveries};
use crate::statement_cache::Prepared;

/// Locks in id order.
pub(crate) async fn lock_deliveries(conn: &mut Conn, ids: Vec<DeliveryId>) -> QueryResult<Vec<Delivery>> {
    let rows =
        deliveries::table.filter(deliveries::id.eq_any(ids)).order(deliveries::id).select(delivery_columns());
    locked!(rows).load(conn).await
}

/// Due deliveries, highest priority first.
pub(crate) async fn notices(
    conn: &mut impl PipelinedConn,
    request: &LeaseRequest<'_>,
) -> QueryResult<Vec<Delivery>> {
    // With each priority listed, the index skips the notices that aren't due, which a flood leaves many of.
    let due = deliveries::table
        .filter(is_unsettled().and(deliveries::state.eq(DeliveryState::Ready)))
        .filter(deliveries::priority.eq_any(priorities(request.urgent_only)))
        .filter(deliveries::next_at.le(request.now))
        .filter(deliveries::provider.eq_any(&request.providers))
        .order((deliveries::priority, deliveries::next_at))
        .limit(i64::try_from(request.limit).unwrap_or(i64::MAX))
        .select(delivery_columns());
    Prepared(skip_locked!(due)).load(conn).await
}

/// The chats whose timers are due, or were set by a clock that ran ahead. Also returns whether each has messages
/// to announce.
pub(crate) async fn chats(
    conn: &mut Conn,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<(Conversation, bool)>> {
    let columns = || (Conversation::as_select(), conversations::announce_at.is_not_null());
    let repeats = due_repeats(now).order(conversations::repeat_at).limit(limit).select(columns());
    let announcements =
        due_announcements(now).order(conversations::announce_at).limit(limit).select(columns());
    let misdated = misdated_handling(now).limit(limit).select(chat_handling::conversation_id);

    let (mut due, announcements, misdated) = run_all!(
        conn,
        skip_locked!(repeats).load::<(Conversation, bool)>(conn),
        skip_locked!(announcements).load::<(Conversation, bool)>(conn),
        misdated.load::<ConversationId>(conn),
    )?;
    due.extend(announcements);

    if !misdated.is_empty() {
        let misdated = conversations::table.filter(conversations::id.eq_any(misdated)).select(columns());
        due.extend(skip_locked!(misdated).load::<(Conversation, bool)>(conn).await?);
    }

    due.sort_by_key(|(chat, _)| chat.id);
    due.dedup_by_key(|(chat, _)| chat.id);
    Ok(due)
}

/// Saves an idle poll its transaction.
pub(crate) async fn has_due_chats(conn: &mut Conn, now: Timestamp) -> QueryResult<bool> {
    // `EXISTS` would drop the order, which keeps PostgreSQL on the index.
    let misdated = misdated_handling(now).select(chat_handling::updated_at).single_value();
    let is_any_due = exists(due_repeats(now)).or(exists(due_announcements(now))).or(misdated.is_not_null());
    diesel::select(is_any_due).get_result(conn).await
}

#[auto_type(no_type_alias)]
fn due_repeats(now: Timestamp) -> _ {
    let ahead: Timestamp = now.plus(CLOCK_SKEW_MAX);
    let is_ahead = conversations::waiting_since.gt(ahead).or(conversations::urgent_since.gt(ahead));
    conversations::table
        .filter(conversations::repeat_at.is_not_null().and(conversations::repeat_at.le(now).or(is_ahead)))
}

#[auto_type(no_type_alias)]
fn due_announcements(now: Timestamp) -> _ {
    let latest: Timestamp = now.plus(CLOCK_SKEW_MAX + BATCHING_MAX);
    let is_due = conversations::announce_at.le(now).or(conversations::announce_at.gt(latest));
    conversations::table.filter(conversations::announce_at.is_not_null().and(is_due))
}

#[auto_type(no_type_alias)]
fn misdated_handling(now: Timestamp) -> _ {
    let ahead: Timestamp = now.plus(CLOCK_SKEW_MAX);
    chat_handling::table.filter(chat_handling::updated_at.gt(ahead)).order(chat_handling::updated_at)
}
