//! Erases the held staff texts, questions, and receipts that were recorded as mentioning a deleted chat.

use deskbell_domain::delivery::{Delivery, DeliveryState};
use deskbell_domain::staff_texts::StaffTextState;
use deskbell_domain::staff_texts::outcome::ERASED;
use deskbell_domain::{ConversationId, EventId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use serde_json::json;

use super::{Conn, events};
use crate::model::delivery::delivery_columns;
use crate::model::delivery_lease::NOTIFIER;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, dead_letters, deliveries, outbox, receipt_chats, staff_texts};
use crate::sql::SqlJson;

/// Replaces a question or receipt that hasn't gone out yet. Its recipient may be waiting for it.
const REPLACEMENT: &str = "a chat was just deleted. Check whether your text was sent:";

/// Erases each held text that may be for a deleted customer. Its sender is told by the job that reports expired texts.
pub(super) async fn erase_held_texts(conn: &mut Conn, deleted: &[ConversationId]) -> QueryResult<()> {
    let is_held = staff_texts::state.eq(StaffTextState::Held);
    let held: Vec<(String, Option<SqlJson>)> = staff_texts::table
        .filter(is_held)
        .select((staff_texts::sid, staff_texts::held_for))
        .load(conn)
        .await?;

    for (sid, held_for) in held {
        // An earlier release recorded nothing. Its text expires within minutes.
        let Some(Ok(chats)) = held_for.map(|json| serde_json::from_value::<Vec<ConversationId>>(json.0))
        else {
            continue;
        };

        if chats.iter().any(|chat| deleted.contains(chat)) {
            let text = staff_texts::table.find(sid).filter(is_held);
            diesel::update(text).set(staff_texts::body.eq(ERASED)).execute(conn).await?;
        }
    }
    Ok(())
}

pub(super) async fn erase_receipts(
    conn: &mut Conn,
    deleted: &[ConversationId],
    now: Timestamp,
) -> QueryResult<()> {
    let mentions = || receipt_chats::table.filter(receipt_chats::conversation_id.eq_any(deleted.to_vec()));
    let receipts = || mentions().select(receipt_chats::event_id);

    // The broker's copy of an event can't be edited, so it's dropped. A held text is still reported when it expires.
    let pending = outbox::table.filter(outbox::id.eq_any(receipts()));
    let pending: Vec<EventId> = diesel::delete(pending).returning(outbox::id).get_results(conn).await?;
    events::insert_consumed(conn, NOTIFIER, &pending, now).await?;

    let failed = dead_letters::event_id.eq_any(mentions().select(receipt_chats::event_id.nullable()));
    diesel::delete(dead_letters::table.filter(failed)).execute(conn).await?;

    let texts = || deliveries::table.filter(deliveries::event_id.eq_any(receipts()));
    diesel::delete(texts().filter(deliveries::state.ne_all(DeliveryState::UNSETTLED))).execute(conn).await?;
    let unsent: Vec<Delivery> = texts().select(delivery_columns()).load(conn).await?;
    for receipt in unsent {
        reword(conn, receipt, REPLACEMENT.to_owned(), deleted).await?;
    }

    diesel::delete(mentions()).execute(conn).await.map(drop)
}

/// Changes an unsent receipt, and keeps it from being deleted with its chat.
pub(super) async fn reword(
    conn: &mut Conn,
    receipt: Delivery,
    words: String,
    deleted: &[ConversationId],
) -> QueryResult<()> {
    let Delivery { id, conversation_id, mut facts, .. } = receipt;
    facts.preview = words;
    let other_chat = conversation_id.filter(|chat| !deleted.contains(chat));

    let edit = (deliveries::conversation_id.eq(other_chat), deliveries::facts.eq(SqlJson(json!(facts))));
    diesel::update(deliveries::table.find(id)).set(edit).execute(conn).await?;

    let earlier_attempts = attempts::table.filter(attempts::delivery_id.eq(id));
    diesel::update(earlier_attempts).set(attempts::body.eq("")).execute(conn).await.map(drop)
}
