//! Notifies a recipient who opts back in about the chats that are still waiting.

use std::collections::BTreeMap;
use std::time::Duration;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::delivery::{Delivery, DeliveryReason};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{DeliveryId, ManualClock, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::notices::enqueue::insert_deliveries;
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, deliveries};

const LOOK_BACK: Duration = Duration::from_hours(7 * 24);
const DELIVERIES_MAX: i64 = 1_000;
const OPTED_OUT: [DeliveryReason; 2] = [DeliveryReason::RecipientDisabled, DeliveryReason::OptedOut];

pub(super) async fn resend(conn: &mut Conn, phone: &str, now: Timestamp) -> QueryResult<()> {
    let still_waiting = conversations::table
        .filter(conversations::id.nullable().eq(deliveries::conversation_id))
        .filter(conversations::waiting_since.le(deliveries::created_at.nullable()))
        .filter(conversations::status.ne(ConversationStatus::Closed))
        .select(conversations::id);
    let missed: Vec<Delivery> = deliveries::table
        .filter(deliveries::id.gt(DeliveryId::lowest_at(now.minus(LOOK_BACK))))
        .filter(deliveries::phone.eq(phone).and(deliveries::reason.eq_any(OPTED_OUT)))
        .filter(diesel::dsl::exists(still_waiting))
        .order((deliveries::priority, deliveries::id))
        .limit(DELIVERIES_MAX)
        .select(delivery_columns())
        .load(conn)
        .await?;

    // Each chat's first urgent notification, or else its first one.
    let mut by_chat = BTreeMap::new();
    for text in missed.into_iter().filter(|text| text.is_text() && matches!(text.kind, NoticeKind::Chat(_))) {
        by_chat.entry(text.conversation_id).or_insert_with(|| text.replanned(&ManualClock::new(now)));
    }

    insert_deliveries(conn, &by_chat.into_values().collect::<Vec<_>>()).await
}
