//! A customer's name, number and address, given or corrected after the chat began.

use deskbell_domain::ConversationId;
use deskbell_domain::conversation::ConversationStatus;
use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::phone::dialled;
use deskbell_domain::token::TokenHash;
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::{Conn, admin, reach, unreached, visitor_keys};
use crate::model::admin::AuditEntry;
use crate::model::conversation::Conversation;
use crate::model::reach::{ContactAuthor, ContactChange, ContactChanged, ReachRow};
use crate::schema::{conversations, customer_reach};
use crate::types::{SqlTimestamp, SqlUuid};

/// With more, a visitor could have each answer sent to another stranger.
const CORRECTIONS_MAX: i32 = 3;

pub(crate) async fn change_by_visitor(
    conn: &mut Conn,
    id: ConversationId,
    change: &ContactChange,
    author: ContactAuthor,
) -> QueryResult<ContactChanged> {
    in_transaction!(conn, async |conn| {
        let Some((chat, row)) = reach::lock(conn, id).await? else { return Ok(ContactChanged::NotFound) };
        let replaces_email =
            chat.email.is_some() && change.email.as_ref().is_some_and(|email| *email != chat.email);
        let corrections = row.corrections + i32::from(replaces_email || replaces_phone(&chat, change));
        if corrections > CORRECTIONS_MAX {
            return Ok(ContactChanged::TooOften);
        }
        let consent = change.phone.clone().flatten().zip(author.consent).map(|(phone, sentence)| {
            (
                customer_reach::consent_phone.eq(phone),
                customer_reach::consent_sentence.eq(sentence),
                customer_reach::consent_at.eq(Some(SqlTimestamp(author.now))),
            )
        });
        diesel::update(reach::row(id))
            .set((customer_reach::corrections.eq(corrections), consent))
            .execute(conn)
            .await?;
        Ok(ContactChanged::Done(Box::new(write(conn, &chat, &row, change, Some(author.token)).await?)))
    })
    .await
}

pub(crate) async fn change_by_company(
    conn: &mut Conn,
    id: ConversationId,
    change: &ContactChange,
    entry: &AuditEntry,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        let Some((chat, row)) = reach::lock(conn, id).await? else { return Ok(None) };
        admin::write_audit(conn, entry).await?;
        write(conn, &chat, &row, change, None).await.map(Some)
    })
    .await
}

/// The same number, written in another way, replaces nothing.
fn replaces_phone(chat: &Conversation, change: &ContactChange) -> bool {
    let number = |typed: &Option<String>| dialled(typed.as_deref()?, change.country);
    chat.phone.is_some()
        && change.phone.as_ref().is_some_and(|phone| phone.is_none() || number(phone) != number(&chat.phone))
}

/// Changes a chat that is locked. Whoever has a number that is replaced can no longer open the chat, nor text into it.
pub(super) async fn write(
    conn: &mut Conn,
    chat: &Conversation,
    row: &ReachRow,
    change: &ContactChange,
    kept_key: Option<TokenHash>,
) -> QueryResult<Conversation> {
    let replaces = replaces_phone(chat, change);
    let is_first_number = chat.phone.is_none() && matches!(change.phone, Some(Some(_)));
    let ends_with_a_text = row.delivery_id.is_some() && row.phone.is_some() && row.told_seq == chat.last_seq;
    let went_astray =
        ends_with_a_text && chat.seen_by_visitor < row.told_seq && chat.status != ConversationStatus::Closed;
    if (replaces || is_first_number) && (went_astray || chat.is_unreached()) {
        unreached::mark(conn, chat, row.told_seq, DeliveryReason::WrongNumber).await?;
    }
    if replaces {
        visitor_keys::revoke(conn, chat.id, kept_key).await?;
        let unbound = (
            customer_reach::phone.eq(None::<&str>),
            customer_reach::confirmed_at.eq(None::<SqlTimestamp>),
            customer_reach::delivery_id.eq(None::<SqlUuid>),
        );
        diesel::update(reach::row(chat.id)).set(unbound).execute(conn).await?;
    }
    let ContactChange { name, phone, email, .. } = change.clone();
    diesel::update(conversations::table.find(SqlUuid::from(chat.id)))
        .set((
            name.map(|name| conversations::name.eq(name)),
            phone.map(|phone| conversations::phone.eq(phone)),
            email.map(|email| conversations::email.eq(email)),
            conversations::known_phone.eq(None::<&str>),
            conversations::known_email.eq(None::<&str>),
        ))
        .returning(Conversation::as_returning())
        .get_result(conn)
        .await
}
