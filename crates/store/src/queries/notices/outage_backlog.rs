//! Finds the waiting chats whose texts didn't arrive.

use std::collections::{BTreeMap, HashMap, HashSet};

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::recovery::LOOK_BACK_MAX;
use deskbell_domain::delivery::{Delivery, DeliveryState, NON_SMS_PROVIDERS, TWILIO};
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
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

/// The chats to list in an email while texts are down: every emergency, and the others that no text has announced.
pub(crate) async fn chats_to_email(conn: &mut Conn, now: Timestamp) -> QueryResult<Vec<Conversation>> {
    let mut chats = waiting_chats(conn, now).await?;

    let texts = notices_about(conn, &chats, &[TWILIO]).await?;
    let announced: HashSet<_> =
        texts.iter().filter(|text| was_sent(text)).filter_map(|text| text.conversation_id).collect();

    chats.retain(|chat| chat.is_urgent(now) || !announced.contains(&chat.id));
    Ok(chats)
}

/// The chats whose texts failed, and that reached no one on any other channel.
pub(crate) async fn chats_with_only_failed_texts(
    conn: &mut Conn,
    now: Timestamp,
) -> QueryResult<Vec<Conversation>> {
    let mut chats = waiting_chats(conn, now).await?;

    // Someone who has read an ordinary chat knows about it. Reading doesn't settle an emergency.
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
    let failed_texts: Vec<_> =
        notices.iter().filter(|notice| notice.is_text() && has_failed(notice)).collect();
    if failed_texts.is_empty() {
        return false;
    }

    // What arrived before a message was written told no one about it. So only the notices count that start with the
    // latest message whose text failed. A failed reminder is about no new message.
    let latest_announcement = failed_texts.iter().rfind(|text| !text.facts.is_overdue());
    let first_that_counts = latest_announcement
        .and_then(|text| notices.iter().position(|notice| notice.event_id == text.event_id))
        .unwrap_or(0);

    !notices[first_that_counts..].iter().any(has_arrived)
}

const fn has_failed(text: &Delivery) -> bool {
    matches!(text.state, DeliveryState::Failed | DeliveryState::Undelivered | DeliveryState::Unknown)
}

const fn was_sent(notice: &Delivery) -> bool {
    matches!(notice.state, DeliveryState::Sent | DeliveryState::Delivered)
}

/// A push notification may go unnoticed, and a call may go to voicemail, so those count only once someone responds.
fn has_arrived(notice: &Delivery) -> bool {
    let has_response = notice.seen_at.is_some();
    has_response || (was_sent(notice) && (notice.is_text() || notice.is_email()))
}

/// When texts work again, tells each person about the waiting chats whose last text to them failed.
pub(crate) async fn repeat_failed_notices(conn: &mut Conn, clock: &dyn Clock) -> QueryResult<()> {
    let now = clock.now();
    let chats = waiting_chats(conn, now).await?;

    // Later texts overwrite earlier ones. A suppressed text was never tried, so it hides no failure.
    let mut latest_per_chat_and_person = BTreeMap::new();
    for text in notices_about(conn, &chats, &[TWILIO]).await? {
        if text.state != DeliveryState::Suppressed {
            latest_per_chat_and_person.insert((text.conversation_id, text.recipient_id), text);
        }
    }

    let emergencies: HashSet<_> =
        chats.iter().filter(|chat| chat.is_urgent(now)).map(|chat| chat.id).collect();
    let mut repeats = Vec::new();
    for text in latest_per_chat_and_person.into_values().filter(has_failed) {
        let is_still_urgent = text.conversation_id.is_some_and(|chat| emergencies.contains(&chat));
        repeats.push(as_repeat(text, is_still_urgent, clock, now));
    }

    insert_deliveries(conn, &repeats).await
}

fn as_repeat(mut text: Delivery, is_still_urgent: bool, clock: &dyn Clock, now: Timestamp) -> Delivery {
    // Only a current emergency may still break quiet hours.
    text.facts.respect_quiet_hours();
    if text.kind.is_urgent() && !is_still_urgent {
        text.kind = NoticeKind::Chat(NoticeType::NewChat);
    }

    // To the second, so that the summary lists the customers in order.
    text.facts.waiting_s += now.since(text.created_at).as_secs();
    text.created_at = now;
    text.replanned(clock)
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
    let chat_kinds = NoticeKind::ALL.into_iter().filter(|kind| matches!(kind, NoticeKind::Chat(_)));
    let mut notices: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats.iter().map(|chat| chat.id)))
        .filter(deliveries::provider.eq_any(providers.to_vec()).and(deliveries::kind.eq_any(chat_kinds)))
        .order((deliveries::created_at, deliveries::id))
        .select(delivery_columns())
        .load(conn)
        .await?;

    // Earlier notices were about a wait that has ended.
    let waiting_since: HashMap<_, _> = chats.iter().map(|chat| (Some(chat.id), chat.waiting_since)).collect();
    notices.retain(|notice| {
        waiting_since[&notice.conversation_id].is_none_or(|since| notice.created_at >= since)
    });

    adopt_bundle_states(conn, &mut notices).await?;
    Ok(notices)
}

/// A bundled notice is stored as suppressed, but it arrived or failed with the text that included it.
async fn adopt_bundle_states(conn: &mut Conn, notices: &mut [Delivery]) -> QueryResult<()> {
    let bundle_ids: HashSet<_> = notices.iter().filter_map(|notice| notice.bundled_with).collect();
    let bundles: Vec<(DeliveryId, DeliveryState)> = deliveries::table
        .filter(deliveries::id.eq_any(bundle_ids))
        .select((deliveries::id, deliveries::state))
        .load(conn)
        .await?;
    let bundle_states: HashMap<_, _> = bundles.into_iter().collect();

    for notice in notices {
        if let Some(state) = notice.bundled_with.and_then(|id| bundle_states.get(&id)) {
            notice.state = *state;
        }
    }
    Ok(())
}
