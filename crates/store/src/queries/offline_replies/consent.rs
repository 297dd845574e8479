//! Records whether a chat's customer agreed to texts.

use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::offline_replies::consent_rules::{ConsentChange, ConsentEvent};
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, audit, reachability};
use crate::model::conversation::Conversation;
use crate::model::offline_reply::OfflineReplyRow;
use crate::model::settings_and_audit::{AuditEntry, conversation_target};
use crate::run_query::RunQueryDsl;
use crate::schema::customer_contacts;

/// Saves what `consent_rules` decides. The chat must be locked.
pub(crate) async fn apply(
    conn: &mut Conn,
    row: &OfflineReplyRow,
    event: ConsentEvent,
    phone: &str,
    at: Timestamp,
) -> QueryResult<ConsentChange> {
    let change = row.consent_record().apply(event, phone, at);
    match change {
        ConsentChange::Keep => {}
        ConsentChange::Record { choice, at } => record(conn, row.conversation_id, phone, choice, at).await?,
        ConsentChange::ClearUpTo(at) => clear(conn, row.conversation_id, at).await?,
        ConsentChange::AllowSavedNumber => set_unasked_phone(conn, row.conversation_id, None).await?,
    }
    Ok(change)
}

/// The chat must be locked.
pub(super) async fn set_unasked_phone(
    conn: &mut Conn,
    id: ConversationId,
    phone: Option<&str>,
) -> QueryResult<()> {
    diesel::update(reachability::row(id))
        .set(customer_contacts::unasked_phone.eq(phone))
        .execute(conn)
        .await
        .map(drop)
}

/// Replaces the record. The chat must be locked.
pub(super) async fn record(
    conn: &mut Conn,
    id: ConversationId,
    phone: &str,
    consent: TextConsent,
    at: Timestamp,
) -> QueryResult<()> {
    let proof = (
        customer_contacts::consent_phone.eq(phone),
        customer_contacts::consent_sentence.eq(consent),
        customer_contacts::consent_at.eq(Some(at)),
        customer_contacts::consent_by.eq(None::<&str>),
        customer_contacts::consent_label.eq(None::<&str>),
        customer_contacts::unasked_phone.eq(None::<&str>),
    );
    diesel::update(reachability::row(id)).set(proof).execute(conn).await.map(drop)
}

pub(crate) async fn record_staff_consent(
    conn: &mut Conn,
    chat: &Conversation,
    phone: &str,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| match reachability::lock(conn, chat.id).await? {
        Some((current, row)) if current.phone == chat.phone =>
            record_by_staff(conn, &row, phone, entry).await.map(|()| true),
        _ => Ok(false),
    })
    .await
}

/// The chat must be locked.
pub(crate) async fn record_by_staff(
    conn: &mut Conn,
    row: &OfflineReplyRow,
    phone: &str,
    entry: &AuditEntry,
) -> QueryResult<()> {
    if apply(conn, row, ConsentEvent::ToldStaff, phone, entry.at).await? == ConsentChange::Keep {
        return Ok(());
    }

    let id = row.conversation_id;
    // An earlier reply is still undelivered, but its reason no longer holds.
    let generic_reason = row
        .has_reply_without_consent()
        .then_some(customer_contacts::undelivered_reason.eq(DeliveryReason::CarrierRefused));
    diesel::update(reachability::row(id))
        .set((customer_contacts::consent_by.eq(&entry.actor), generic_reason))
        .execute(conn)
        .await?;

    audit::write_audit(conn, &AuditEntry { target: conversation_target(id), ..entry.clone() }).await
}

/// Does nothing without a number.
pub(crate) async fn record_first(
    conn: &mut Conn,
    id: ConversationId,
    phone: Option<&str>,
    consent: TextConsent,
    now: Timestamp,
) -> QueryResult<()> {
    let Some((chat, row)) = reachability::lock(conn, id).await? else { return Ok(()) };
    match chat.phone.as_deref().or(phone) {
        Some(phone) => apply(conn, &row, ConsentEvent::ChatStarted(consent), phone, now).await.map(drop),
        None => Ok(()),
    }
}

pub(crate) async fn record_form_label(conn: &mut Conn, id: ConversationId, label: &str) -> QueryResult<()> {
    diesel::update(reachability::row(id))
        .set(customer_contacts::consent_label.eq(label))
        .execute(conn)
        .await
        .map(drop)
}

async fn clear(conn: &mut Conn, id: ConversationId, up_to: Timestamp) -> QueryResult<()> {
    let is_older = customer_contacts::consent_at.le(up_to);
    let cleared = (
        customer_contacts::consent_phone.eq(None::<&str>),
        customer_contacts::consent_sentence.eq(None::<&str>),
        customer_contacts::consent_at.eq(None::<Timestamp>),
        customer_contacts::unasked_phone.eq(None::<&str>),
    );
    diesel::update(reachability::row(id).filter(is_older)).set(cleared).execute(conn).await.map(drop)
}
