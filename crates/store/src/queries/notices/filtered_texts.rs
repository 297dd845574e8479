//! Finds the chats whose texts to staff a carrier took for spam.

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::conversations::emergency::EMERGENCY_LIFETIME;
use deskbell_domain::delivery::Delivery;
use deskbell_domain::dispatch::{FilteredChat, is_fresh};
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::{ConversationId, DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, deliveries};
use crate::sql::{Bool, unindexed};

/// Twilio's code for a text that the carrier took for spam.
pub(super) const FILTERED: i32 = 30_007;
/// Longer than an emergency repeats.
const REMEMBERED_FOR: Duration = EMERGENCY_LIFETIME.saturating_mul(2);
const TEXTS_MAX: i64 = 1_000;

/// Reads nothing if the `due` texts quote only new messages.
pub(super) async fn filtered_chats(
    conn: &mut Conn,
    due: &[Delivery],
    now: Timestamp,
) -> QueryResult<HashMap<ConversationId, FilteredChat>> {
    let repeats =
        due.iter().filter(|text| text.is_text() && !text.is_to_customer() && may_repeat_words(text, now));
    let ids: Vec<_> = repeats.filter_map(|text| text.conversation_id).collect();
    if ids.is_empty() {
        return Ok(HashMap::new());
    }

    among(conn, ids, now).await
}

pub(crate) async fn filtered_chat(
    conn: &mut Conn,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<Option<FilteredChat>> {
    Ok(among(conn, vec![id], now).await?.remove(&id))
}

async fn among(
    conn: &mut Conn,
    ids: Vec<ConversationId>,
    now: Timestamp,
) -> QueryResult<HashMap<ConversationId, FilteredChat>> {
    // A bundled notice shares the fate of the text that carried it.
    let was_filtered = format!(
        "(SELECT sent.code FROM deliveries sent WHERE sent.id = coalesce(deliveries.told_with, deliveries.id)) = {FILTERED}"
    );
    let texts: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(ids))
        .filter(unindexed(deliveries::id.gt(DeliveryId::lowest_at(now.minus(REMEMBERED_FOR)))))
        .filter(deliveries::kind.eq_any(NoticeType::ALL.map(NoticeKind::Chat)))
        .filter(diesel::dsl::sql::<Bool>(&was_filtered))
        .limit(TEXTS_MAX)
        .select(delivery_columns())
        .load(conn)
        .await?;
    if texts.is_empty() {
        return Ok(HashMap::new());
    }

    let phones: Vec<(ConversationId, Option<String>)> = conversations::table
        .filter(
            conversations::id.eq_any(Vec::from_iter(texts.iter().filter_map(|text| text.conversation_id))),
        )
        .select((conversations::id, conversations::phone))
        .load(conn)
        .await?;

    let chats = phones.into_iter().map(|(id, phone)| {
        let own = texts.iter().filter(|text| text.conversation_id == Some(id));
        (id, FilteredChat { quotes: own.flat_map(|text| text.facts.fitted_quotes()).collect(), phone })
    });
    Ok(chats.collect())
}

fn may_repeat_words(text: &Delivery, now: Timestamp) -> bool {
    let facts = &text.facts;
    let quotes_earlier_words = facts.opening().is_some() || facts.quotes().len() > 1;
    let quotes_topic = matches!(text.kind, NoticeKind::Assigned | NoticeKind::FollowUp);
    quotes_earlier_words || quotes_topic || !is_fresh(text, now)
}
