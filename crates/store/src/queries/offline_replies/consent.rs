//! Records whether a chat's customer agreed to texts.

use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::{Conn, reachability};
use crate::schema::customer_reach;

/// The chat must be locked.
pub(crate) async fn record(
    conn: &mut Conn,
    id: ConversationId,
    phone: &str,
    consent: TextConsent,
    at: Timestamp,
) -> QueryResult<()> {
    let proof = (
        customer_reach::consent_phone.eq(phone),
        customer_reach::consent_sentence.eq(consent.as_str()),
        customer_reach::consent_at.eq(Some(at)),
    );
    diesel::update(reachability::row(id)).set(proof).execute(conn).await.map(drop)
}

/// Does nothing if the chat has no number or already has a record, so a retry can't undo a later choice.
pub(crate) async fn record_first(
    conn: &mut Conn,
    id: ConversationId,
    consent: TextConsent,
    now: Timestamp,
) -> QueryResult<()> {
    let Some((chat, row)) = reachability::lock(conn, id).await? else { return Ok(()) };
    match chat.phone.filter(|_| row.consent().is_none() && row.confirmed_at.is_none()) {
        Some(phone) => record(conn, id, &phone, consent, now).await,
        None => Ok(()),
    }
}

/// Someone who texts the business expects a reply by text. The chat must be locked.
pub(super) async fn clear_declined(conn: &mut Conn, id: ConversationId) -> QueryResult<()> {
    let declined = customer_reach::consent_sentence.eq_any(TextConsent::DECLINED.map(TextConsent::as_str));
    let cleared = (
        customer_reach::consent_phone.eq(None::<&str>),
        customer_reach::consent_sentence.eq(None::<&str>),
        customer_reach::consent_at.eq(None::<Timestamp>),
    );
    diesel::update(reachability::row(id).filter(declined)).set(cleared).execute(conn).await.map(drop)
}
