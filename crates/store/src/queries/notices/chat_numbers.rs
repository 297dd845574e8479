//! A sending number per chat, so that each customer has their own thread on a recipient's phone.

use crate::sql::unindexed;
use std::time::Duration;

use deskbell_domain::delivery::DeliveryState;
use deskbell_domain::dispatch::{Bundle, LeaseRequest};
use deskbell_domain::notice_facts::Content;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use crate::run_query::RunQueryDsl;
use crate::schema::chat_numbers::dsl::{chat_numbers, conversation_id, number, recipient_id, used_at};
use crate::schema::{attempts, deliveries};

/// Old threads stay on phones, so a number is reused for another customer only after this idle time.
const REUSE_COOLDOWN: Duration = Duration::from_secs(14 * 86_400);
const FAILURES_MAX: i64 = 100;

/// Picks the sending number for a granted text; `None` for the main one. Runs under the sender's lock.
pub(crate) async fn assign(
    conn: &mut Conn,
    text: &Bundle,
    request: &LeaseRequest<'_>,
) -> QueryResult<Option<String>> {
    let delivery = &text.delivery;
    let (Some(phone), Some(chat)) = (delivery.recipient_id, delivery.conversation_id) else {
        return Ok(None);
    };
    let is_about_others = text.others.iter().any(|other| other.conversation_id != Some(chat));
    // In the customer's thread, an answer to "Job moved" would go to the customer.
    let is_for_main_number = delivery.kind == NoticeKind::JobMoved
        || delivery.facts.content == Content::ReplyReceipt { is_from_chat_number: false };
    if request.chat_numbers.is_empty() || is_about_others || is_for_main_number || delivery.attempts > 1 {
        return Ok(None);
    }

    let used: Vec<(String, Option<ConversationId>, Timestamp)> = chat_numbers
        .filter(recipient_id.eq(phone))
        .filter(number.eq_any(request.chat_numbers))
        .order(used_at)
        .select((number, conversation_id, used_at))
        .load(conn)
        .await?;
    let own = used.iter().rfind(|(_, assigned_chat, _)| Some(chat) == *assigned_chat).map(|(own, ..)| own);
    let unused = request.chat_numbers.iter().find(|listed| used.iter().all(|(used, ..)| used != *listed));
    let reusable = used
        .as_slice()
        .first()
        .filter(|(.., at)| request.now.since(*at) >= REUSE_COOLDOWN)
        .map(|(reusable, ..)| reusable);
    let free = if delivery.kind.rules().opens_thread { unused.or(reusable) } else { None };
    let Some(chosen) = own.or(free) else { return Ok(None) };

    let in_use = (conversation_id.eq(chat), used_at.eq(request.now));
    diesel::insert_into(chat_numbers)
        .values((recipient_id.eq(phone), number.eq(chosen), in_use))
        .on_conflict((recipient_id, number))
        .do_update()
        .set(in_use)
        .execute(conn)
        .await?;
    Ok(Some(chosen.clone()))
}

/// Records a text from a phone. Returns false if the number was never assigned to a chat on that phone.
pub(crate) async fn touch(conn: &mut Conn, phone: RecipientId, to: &str, at: Timestamp) -> QueryResult<bool> {
    let row = chat_numbers.find((phone, to));
    Ok(diesel::update(row).set(used_at.eq(at)).execute(conn).await? > 0)
}

pub(crate) async fn find_chat(
    conn: &mut Conn,
    phone: RecipientId,
    to: &str,
) -> QueryResult<Option<ConversationId>> {
    let row = chat_numbers.find((phone, to));
    Ok(row.select(conversation_id).first::<Option<ConversationId>>(conn).await.optional()?.flatten())
}

/// A thread grants write access to a chat like a link does, so it is revoked with the links.
pub(crate) async fn revoke(conn: &mut Conn, chat: ConversationId) -> QueryResult<usize> {
    diesel::update(chat_numbers.filter(conversation_id.eq(chat)))
        .set(conversation_id.eq(None::<ConversationId>))
        .execute(conn)
        .await
}

pub(crate) async fn revoke_for_recipient(conn: &mut Conn, phone: RecipientId) -> QueryResult<usize> {
    diesel::update(chat_numbers.filter(recipient_id.eq(phone)))
        .set(conversation_id.eq(None::<ConversationId>))
        .execute(conn)
        .await
}

pub(crate) async fn chat_number_failures(
    conn: &mut Conn,
    since: Timestamp,
) -> QueryResult<Vec<(String, i32)>> {
    attempts::table
        .inner_join(deliveries::table)
        .filter(attempts::started_at.gt(since))
        .filter(attempts::chat_number.is_not_null().and(attempts::code.is_not_null()))
        .filter(
            unindexed(deliveries::state.eq_any([DeliveryState::Sent, DeliveryState::Delivered]))
                .and(deliveries::attempts.eq(2)),
        )
        .order(attempts::started_at.desc())
        .limit(FAILURES_MAX)
        .select((attempts::chat_number.assume_not_null(), attempts::code.assume_not_null()))
        .load(conn)
        .await
}
