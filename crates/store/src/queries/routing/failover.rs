//! Sends a notice to skipped recipients after it fails for the handler, or for everyone on call.

use std::collections::BTreeSet;
use std::time::Duration;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::delivery::{Delivery, DeliveryReason, DeliveryState};
use deskbell_domain::dispatch::BusinessSnapshot;
use deskbell_domain::dispatch::failover::failover_deliveries;
use deskbell_domain::{ConversationId, DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::business::settings;
use super::notices::lock_due::lock_deliveries;
use super::notices::transitions::write_deliveries;
use super::team::recipients;
use crate::decision_log;
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, deliveries};

/// Longer than quiet hours and retries combined can delay a notice.
const PLANNED_LOOK_BACK: Duration = Duration::from_secs(48 * 3_600);
const FAILURE_LOOK_BACK: Duration = Duration::from_secs(3_600);
const FAILURES_MAX: i64 = 200;

/// The recipient became unavailable while the text was pending, or their phone is off.
const UNAVAILABLE_REASONS: [DeliveryReason; 5] = [
    DeliveryReason::CarrierBusy,
    DeliveryReason::RecipientRemoved,
    DeliveryReason::RecipientDisabled,
    DeliveryReason::Unverified,
    DeliveryReason::TypeOff,
];

pub(crate) async fn failover_texts(conn: &mut Conn, now: Timestamp) -> QueryResult<Vec<DeliveryId>> {
    let is_recent = deliveries::id.gt(DeliveryId::lowest_at(now.minus(PLANNED_LOOK_BACK)));
    let needs_attention = conversations::waiting_since
        .is_not_null()
        .or(conversations::undelivered_seq.gt(conversations::seen_by_visitor))
        .or(conversations::announced_seq.gt(conversations::seen_by_agent));
    let waiting = conversations::table
        .filter(needs_attention.and(conversations::status.ne(ConversationStatus::Closed)))
        .filter(conversations::id.nullable().eq(deliveries::conversation_id))
        .select(conversations::id);

    let became_unavailable =
        deliveries::reason.eq_any(UNAVAILABLE_REASONS).and(deliveries::updated_at.gt(deliveries::created_at));
    let failed: Vec<Option<ConversationId>> = deliveries::table
        .filter(is_recent.and(deliveries::updated_at.gt(now.minus(FAILURE_LOOK_BACK))))
        .filter(
            deliveries::state
                .eq_any([DeliveryState::Failed, DeliveryState::Undelivered])
                .or(became_unavailable),
        )
        .filter(diesel::dsl::exists(waiting))
        .order(deliveries::updated_at.desc())
        .limit(FAILURES_MAX)
        .select(deliveries::conversation_id)
        .load(conn)
        .await?;
    let chats: BTreeSet<ConversationId> = failed.into_iter().flatten().collect();
    if chats.is_empty() {
        return Ok(Vec::new());
    }

    let all: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats).and(is_recent))
        .order((deliveries::conversation_id, deliveries::id))
        .select(delivery_columns())
        .load(conn)
        .await?;
    let by_chat = all.chunk_by(|one, other| one.conversation_id == other.conversation_id);

    let settings = settings::settings(conn).await?.settings;
    let business = BusinessSnapshot { settings, recipients: recipients::recipients(conn).await? };
    Ok(by_chat
        .flat_map(|chat| failover_deliveries(chat, &business, now))
        .map(|delivery| delivery.id)
        .collect())
}

/// The next dispatch rechecks the chat and quiet hours, as it does for any deferred notice.
pub(crate) async fn schedule_failover(
    conn: &mut Conn,
    ids: &[DeliveryId],
    now: Timestamp,
) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let mut due = lock_deliveries(conn, ids.to_vec()).await?;
        due.retain(|text| matches!(text.reason, Some(DeliveryReason::RoutedToOthers | DeliveryReason::Away)));

        for text in &mut due {
            text.state = DeliveryState::Ready;
            text.reason = None;
            text.due_at = now;
            text.next_at = Some(now);
            text.updated_at = now;
            decision_log::delivery(text);
        }

        write_deliveries(conn, &due.iter().collect::<Vec<_>>()).await.map(|()| due.len())
    })
    .await
}
