//! Finds the waiting chats whose texts didn't arrive during an outage.

use std::collections::{BTreeMap, HashMap, HashSet};

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::recovery::LOOK_BACK_MAX;
use deskbell_domain::delivery::{Delivery, DeliveryState, TWILIO};
use deskbell_domain::notices::kind::{NoticeKind, NoticeType};
use deskbell_domain::{Clock, DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::enqueue::insert_deliveries;
use super::{Conn, reports};
use crate::model::conversation::Conversation;
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, deliveries};
use crate::sql::Bool;

const CHATS_MAX: i64 = 500;

pub(crate) async fn chats_to_email(conn: &mut Conn, now: Timestamp) -> QueryResult<Vec<Conversation>> {
    let mut chats = waiting_chats(conn, now).await?;
    let mut texts = texts_about(conn, &chats).await?;
    texts.retain(|text| matches!(text.state, DeliveryState::Sent | DeliveryState::Delivered));
    let announced: HashSet<_> = texts.iter().filter_map(|text| text.conversation_id).collect();
    chats.retain(|chat| chat.is_urgent(now) || !announced.contains(&chat.id));
    Ok(chats)
}

pub(crate) async fn repeat_failed_notices(conn: &mut Conn, clock: &dyn Clock) -> QueryResult<()> {
    let now = clock.now();
    let chats = waiting_chats(conn, now).await?;
    let texts =
        texts_about(conn, &chats).await?.into_iter().filter(|text| text.state != DeliveryState::Suppressed);
    let latest: BTreeMap<_, _> =
        texts.map(|text| ((text.conversation_id, text.recipient_id), text)).collect();
    let urgent: HashSet<_> =
        chats.iter().filter(|chat| chat.is_urgent(now)).map(|chat| Some(chat.id)).collect();
    let repeat = |mut text: Delivery| {
        // Only a current emergency may still break quiet hours.
        text.facts.is_in_conversation = false;
        if text.kind.is_urgent() && !urgent.contains(&text.conversation_id) {
            text.kind = NoticeKind::Chat(NoticeType::NewChat);
        }
        // To the second, so that the summary lists the customers in order.
        text.facts.waiting_s += now.since(text.created_at).as_secs();
        text.created_at = now;
        text.replanned(clock)
    };
    let failed = latest.into_values().filter(|text| {
        matches!(text.state, DeliveryState::Failed | DeliveryState::Undelivered | DeliveryState::Unknown)
    });
    let repeats: Vec<_> = failed.map(repeat).collect();
    insert_deliveries(conn, &repeats).await
}

/// Urgent chats first, then the newest.
async fn waiting_chats(conn: &mut Conn, now: Timestamp) -> QueryResult<Vec<Conversation>> {
    conversations::table
        .filter(conversations::waiting_since.is_not_null())
        .filter(conversations::last_message_at.gt(now.minus(LOOK_BACK_MAX)))
        .filter(conversations::status.ne(ConversationStatus::Closed))
        .filter(diesel::dsl::sql::<Bool>(&format!("NOT {}", reports::IS_IMPORTED)))
        .order((conversations::urgent_since.is_null(), conversations::last_message_at.desc()))
        .limit(CHATS_MAX)
        .select(Conversation::as_select())
        .load(conn)
        .await
}

/// The texts to staff about the current waits, oldest first. A bundled notice has its bundle's state.
async fn texts_about(conn: &mut Conn, chats: &[Conversation]) -> QueryResult<Vec<Delivery>> {
    let waiting_since: HashMap<_, _> = chats.iter().map(|chat| (Some(chat.id), chat.waiting_since)).collect();
    let kinds = NoticeKind::ALL.into_iter().filter(|kind| matches!(kind, NoticeKind::Chat(_)));
    let mut texts: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats.iter().map(|chat| chat.id)))
        .filter(deliveries::provider.eq(TWILIO).and(deliveries::kind.eq_any(kinds)))
        .order((deliveries::created_at, deliveries::id))
        .select(delivery_columns())
        .load(conn)
        .await?;
    texts.retain(|text| Some(text.created_at) >= waiting_since[&text.conversation_id]);
    let bundle_ids: HashSet<_> = texts.iter().filter_map(|text| text.bundled_with).collect();
    let bundles: Vec<(DeliveryId, DeliveryState)> = deliveries::table
        .filter(deliveries::id.eq_any(bundle_ids))
        .select((deliveries::id, deliveries::state))
        .load(conn)
        .await?;
    let bundles: HashMap<_, _> = bundles.into_iter().collect();
    for text in &mut texts {
        text.state = text.bundled_with.and_then(|id| bundles.get(&id).copied()).unwrap_or(text.state);
    }
    Ok(texts)
}
