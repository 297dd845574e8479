//! Records which chats a held text or a receipt mentions, so that deleting a chat can find them by ID.

use deskbell_domain::conversations::expiry::THREAD_TIMEOUT;
use deskbell_domain::staff_texts::names_customer;
use deskbell_domain::staff_texts::outcome::StaffText;
use deskbell_domain::{ConversationId, EventId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use serde_json::json;

use super::{Conn, other_chats};
use crate::model::staff_text::StaffTextRow;
use crate::run_query::RunQueryDsl;
use crate::schema::{receipt_chats, staff_texts};
use crate::sql::SqlJson;
use crate::statement_cache::Prepared;

/// Records what `sms` may be for if it was just held, and what its `receipt` mentions.
pub(super) async fn record(
    conn: &mut Conn,
    sms: &StaffTextRow,
    reply: &StaffText,
    receipt: Option<EventId>,
    now: Timestamp,
) -> QueryResult<()> {
    let mut mentioned = reply.chats();

    let held = reply.open_question.as_ref().map_or(&[][..], |question| &question.held);
    if !held.is_empty() || !reply.unsent.is_empty() {
        let recent = other_chats::recent(conn, &[], now.minus(THREAD_TIMEOUT)).await?;
        let named_in = |text: &str| -> Vec<ConversationId> {
            let named = recent
                .iter()
                .filter(|chat| names_customer(text, chat.name.as_deref(), chat.phone.as_deref()));
            named.map(|chat| chat.id).collect()
        };

        mentioned.extend(&reply.offered_before);
        mentioned.extend(held.iter().chain(&reply.unsent).flat_map(|text| named_in(text)));

        // The original text still has its `Ada:`.
        let named = named_in(&sms.body);
        mentioned.extend(&named);
        if let Some(question) = reply.open_question.as_ref().filter(|_| !sms.is_held()) {
            record_held(conn, sms, likeliest(named, question.chats())).await?;
        }
    }

    match receipt {
        Some(event) => record_receipt(conn, event, mentioned, now).await,
        None => Ok(()),
    }
}

/// The chats that a held text may be for.
fn likeliest(named: Vec<ConversationId>, offered: Vec<ConversationId>) -> Vec<ConversationId> {
    let both: Vec<_> = named.iter().copied().filter(|chat| offered.contains(chat)).collect();
    if !both.is_empty() {
        return both;
    }

    if named.is_empty() { offered } else { named }
}

async fn record_held(conn: &mut Conn, sms: &StaffTextRow, chats: Vec<ConversationId>) -> QueryResult<()> {
    let held_for = staff_texts::held_for.eq(SqlJson(json!(chats)));
    Prepared(diesel::update(staff_texts::table.find(&sms.sid)).set(held_for)).execute(conn).await.map(drop)
}

async fn record_receipt(
    conn: &mut Conn,
    event: EventId,
    mut chats: Vec<ConversationId>,
    now: Timestamp,
) -> QueryResult<()> {
    chats.sort_unstable();
    chats.dedup();

    for chat in chats {
        let row = (
            receipt_chats::event_id.eq(event),
            receipt_chats::conversation_id.eq(chat),
            receipt_chats::created_at.eq(now),
        );
        diesel::insert_into(receipt_chats::table).values(row).execute(conn).await?;
    }
    Ok(())
}
