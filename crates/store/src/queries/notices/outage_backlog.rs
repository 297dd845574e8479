//! Finds the waiting chats whose texts didn't arrive.

use std::collections::{BTreeMap, HashMap, HashSet};

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::recovery::LOOK_BACK_MAX;
use deskbell_domain::delivery::{Delivery, DeliveryState, NON_SMS_PROVIDERS, TWILIO};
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
    let mut texts = notices_about(conn, &chats, &[TWILIO]).await?;
    texts.retain(|text| matches!(text.state, DeliveryState::Sent | DeliveryState::Delivered));
    let announced: HashSet<_> = texts.iter().filter_map(|text| text.conversation_id).collect();
    chats.retain(|chat| chat.is_urgent(now) || !announced.contains(&chat.id));
    Ok(chats)
}

pub(crate) async fn chats_with_only_failed_texts(
    conn: &mut Conn,
    now: Timestamp,
) -> QueryResult<Vec<Conversation>> {
    let mut chats = waiting_chats(conn, now).await?;
    chats.retain(|chat| chat.is_urgent(now) || chat.seen_by_agent < chat.last_seq);
    if chats.is_empty() {
        return Ok(chats);
    }

    let providers = Vec::from_iter(NON_SMS_PROVIDERS.into_iter().chain([TWILIO]));
    let mut by_chat: HashMap<_, Vec<_>> = HashMap::new();
    for notice in notices_about(conn, &chats, &providers).await? {
        by_chat.entry(notice.conversation_id).or_default().push(notice);
    }
    chats.retain(|chat| by_chat.get(&Some(chat.id)).is_some_and(|notices| reached_no_one(notices)));
    Ok(chats)
}

/// Takes one chat's notices, oldest first.
fn reached_no_one(notices: &[Delivery]) -> bool {
    let failed_texts = || notices.iter().filter(|notice| notice.is_text() && has_failed(notice));
    // What arrived before a message was written told no one about it.
    let announcement = failed_texts().rfind(|text| !text.facts.is_overdue());
    let mut relevant =
        notices.iter().skip_while(|notice| announcement.is_some_and(|text| text.event_id != notice.event_id));

    failed_texts().next().is_some() && !relevant.any(has_arrived)
}

const fn has_failed(text: &Delivery) -> bool {
    matches!(text.state, DeliveryState::Failed | DeliveryState::Undelivered | DeliveryState::Unknown)
}

/// A push notification may go unnoticed, and a call may go to voicemail, so those count only once someone responds.
fn has_arrived(notice: &Delivery) -> bool {
    let was_sent = matches!(notice.state, DeliveryState::Sent | DeliveryState::Delivered);
    notice.seen_at.is_some() || (was_sent && (notice.is_text() || notice.is_email()))
}

pub(crate) async fn repeat_failed_notices(conn: &mut Conn, clock: &dyn Clock) -> QueryResult<()> {
    let now = clock.now();
    let chats = waiting_chats(conn, now).await?;
    let texts = notices_about(conn, &chats, &[TWILIO])
        .await?
        .into_iter()
        .filter(|text| text.state != DeliveryState::Suppressed);
    let latest: BTreeMap<_, _> =
        texts.map(|text| ((text.conversation_id, text.recipient_id), text)).collect();

    let urgent: HashSet<_> =
        chats.iter().filter(|chat| chat.is_urgent(now)).map(|chat| Some(chat.id)).collect();
    let repeat = |mut text: Delivery| {
        // Only a current emergency may still break quiet hours.
        text.facts.respect_quiet_hours();
        if text.kind.is_urgent() && !urgent.contains(&text.conversation_id) {
            text.kind = NoticeKind::Chat(NoticeType::NewChat);
        }
        // To the second, so that the summary lists the customers in order.
        text.facts.waiting_s += now.since(text.created_at).as_secs();
        text.created_at = now;
        text.replanned(clock)
    };

    let failed = latest.into_values().filter(has_failed);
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

/// The notices to staff about the current waits, oldest first. A bundled notice has its bundle's state.
async fn notices_about(
    conn: &mut Conn,
    chats: &[Conversation],
    providers: &[&'static str],
) -> QueryResult<Vec<Delivery>> {
    let waiting_since: HashMap<_, _> = chats.iter().map(|chat| (Some(chat.id), chat.waiting_since)).collect();
    let kinds = NoticeKind::ALL.into_iter().filter(|kind| matches!(kind, NoticeKind::Chat(_)));
    let mut texts: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats.iter().map(|chat| chat.id)))
        .filter(deliveries::provider.eq_any(providers.to_vec()).and(deliveries::kind.eq_any(kinds)))
        .order((deliveries::created_at, deliveries::id))
        .select(delivery_columns())
        .load(conn)
        .await?;
    texts.retain(|text| waiting_since[&text.conversation_id].is_none_or(|since| text.created_at >= since));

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
