//! Lets a recipient claim a chat by texting its list number or pressing a key during a call.

use deskbell_domain::conversations::sms_answer::KnownChat;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::conversations::{change, open_windows};
use super::{Conn, known_chats};
use crate::model::conversation::{Changed, ConversationChange};
use crate::model::sms_answer::SettledAnswer;
use crate::schema::messages;

/// A teammate may have closed or blocked the chat while the phone was ringing, so don't reopen it.
pub(super) async fn take_unless_closed(
    conn: &mut Conn,
    known: &[KnownChat],
    id: ConversationId,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<SettledAnswer> {
    change::lock(conn, id).await?;
    match known_chats::customer(conn, known, id, sender).await? {
        None => Ok(SettledAnswer::NoChat),
        Some(customer) if customer.conversation.status == ConversationStatus::Closed => {
            Ok(SettledAnswer::Closed(customer))
        }
        Some(_) => take(conn, known, id, sender, now).await,
    }
}

pub(super) async fn take(
    conn: &mut Conn,
    known: &[KnownChat],
    id: ConversationId,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<SettledAnswer> {
    let changed = change::change(conn, id, ConversationChange::ClaimByLink(sender), now).await?;
    let by = if let Changed::TakenBy(other) = changed { Some(other) } else { None };
    if by.is_none() {
        note_read(conn, known, id).await?;
    }
    let customer = known_chats::customer(conn, known, id, sender).await?;
    Ok(customer.map_or(SettledAnswer::NoChat, |customer| SettledAnswer::Taken { customer, by }))
}

/// Claiming a chat marks the texted messages as read, which the customer can see.
async fn note_read(conn: &mut Conn, known: &[KnownChat], id: ConversationId) -> QueryResult<()> {
    let Some(chat) = known.iter().find(|chat| chat.id == id) else { return Ok(()) };
    let told: Option<i64> = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::created_at.le(chat.told_at))
        .select(diesel::dsl::max(messages::seq))
        .first(conn)
        .await?;
    open_windows::mark_seen(conn, id, Author::Agent, told.unwrap_or_default()).await.map(drop)
}
