//! The chats that a recipient was sent a link to.

use std::collections::HashMap;

use deskbell_domain::delivery::{DeliveryState, EMAIL};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries, link_chats, links};

/// States in which a notice hasn't reached the phone.
pub(crate) const UNDELIVERED_STATES: [DeliveryState; 3] =
    [DeliveryState::Ready, DeliveryState::Failed, DeliveryState::Undelivered];

/// Maximum texts per phone that are scanned for known chats.
pub(crate) const TEXTS_MAX: i64 = 500;

/// The time of the latest notification about each chat.
pub(crate) type Notified = HashMap<ConversationId, Timestamp>;

/// Expired links count: their texts are still on the phone, and they can be renewed.
pub(crate) async fn from_links(conn: &mut Conn, phone: RecipientId, at: Timestamp) -> QueryResult<Notified> {
    let texts: Vec<(Vec<u8>, ConversationId, Timestamp)> = links::table
        .inner_join(attempts::table.on(attempts::id.eq(links::attempt_id)))
        .inner_join(deliveries::table.on(deliveries::id.eq(attempts::delivery_id)))
        .filter(links::recipient_id.eq(phone).and(links::revoked_at.is_null()))
        .filter(attempts::started_at.le(at))
        .filter(deliveries::provider.ne(EMAIL).and(deliveries::kind.ne(NoticeKind::ReplyReceipt)))
        .filter(deliveries::state.ne_all(UNDELIVERED_STATES))
        .order(attempts::started_at.desc())
        .limit(TEXTS_MAX)
        .select((links::token_hash, links::conversation_id, attempts::started_at))
        .load(conn)
        .await?;

    let tokens: Vec<Vec<u8>> = texts.iter().map(|(token, ..)| token.clone()).collect();
    let others: Vec<(Vec<u8>, ConversationId)> = link_chats::table
        .filter(link_chats::token_hash.eq_any(tokens))
        .select((link_chats::token_hash, link_chats::conversation_id))
        .load(conn)
        .await?;

    let mut notified = Notified::new();
    for (token, id, at) in texts.into_iter().rev() {
        let bundled = others.iter().filter(|(other, _)| *other == token).map(|(_, id)| *id);
        notified.extend(bundled.chain([id]).map(|id| (id, at)));
    }
    Ok(notified)
}
