//! Tracks push notifications and their fallback texts.

use deskbell_domain::delivery::{CALL, Delivery, DeliveryState, PUSH};
use deskbell_domain::{ConversationId, DeliveryId, DeviceId, RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::conversations::auto_replies;
use super::notices::enqueue::insert_deliveries;
use super::team::recipients;
use crate::model::conversation::Assignee;
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{self, conversations, deliveries, push_devices};

pub(crate) async fn plan_test_delivery(conn: &mut Conn, push: &Delivery) -> QueryResult<()> {
    insert_deliveries(conn, [push]).await
}

pub(crate) async fn record_push_shown(
    conn: &mut Conn,
    user: UserId,
    device: DeviceId,
    push: DeliveryId,
    now: Timestamp,
) -> QueryResult<()> {
    let device = push_devices::table.find(device).filter(push_devices::user_id.eq(user));
    diesel::update(device).set(push_devices::shown_at.eq(now)).execute(conn).await?;
    let Some(recipient) = recipients::id_by_user(conn, user).await? else { return Ok(()) };
    let own = deliveries::recipient_id.eq(recipient).and(deliveries::provider.eq(PUSH));
    let push = deliveries::table.find(push).filter(own).filter(deliveries::shown_at.is_null());
    diesel::update(push).set(deliveries::shown_at.eq(now)).execute(conn).await.map(drop)
}

pub(crate) async fn record_chat_viewed(
    conn: &mut Conn,
    chat: ConversationId,
    by: Assignee,
    seq: i64,
    now: Timestamp,
) -> QueryResult<()> {
    let waiting = pending_fallbacks(conn, chat, now).await?;
    if waiting.is_empty() {
        return Ok(());
    }

    let seq = auto_replies::skip_auto_replies(conn, chat, seq).await?;
    let fully_read = conversations::table.find(chat).filter(conversations::last_seq.le(seq));
    if fully_read.count().get_result::<i64>(conn).await? == 0 {
        return Ok(());
    }

    let person = recipient_id_for(conn, by).await?;
    for text in waiting.iter().filter(|text| text.recipient_id == person) {
        cancel_fallback(conn, text.id, None, now).await?;
    }
    Ok(())
}

pub(crate) async fn record_chat_claimed(
    conn: &mut Conn,
    chat: ConversationId,
    by: Assignee,
    now: Timestamp,
) -> QueryResult<()> {
    let waiting = pending_fallbacks(conn, chat, now).await?;
    if waiting.is_empty() {
        return Ok(());
    }

    let name: String = match by {
        Assignee::User(id) => schema::users::table.find(id).select(schema::users::name).first(conn).await?,
        Assignee::Recipient(id) => {
            schema::recipients::table.find(id).select(schema::recipients::name).first(conn).await?
        }
    };

    let claimant = recipient_id_for(conn, by).await?;
    for text in waiting {
        cancel_fallback(conn, text.id, (text.recipient_id != claimant).then_some(&name), now).await?;
    }
    Ok(())
}

/// Returns pending calls, and texts whose push was already due. Viewing a chat at night doesn't cancel the
/// morning's text.
async fn pending_fallbacks(
    conn: &mut Conn,
    chat: ConversationId,
    now: Timestamp,
) -> QueryResult<Vec<Delivery>> {
    let waiting: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq(chat).and(deliveries::state.eq(DeliveryState::Ready)))
        .filter(deliveries::text_after_s.gt(0).or(deliveries::provider.eq(CALL)))
        .filter(deliveries::seen_at.is_null())
        .select(delivery_columns())
        .load(conn)
        .await?;

    Ok(waiting
        .into_iter()
        .filter(|text| text.is_call() || text.reason.is_some() || text.due_without_push() <= now)
        .collect())
}

async fn recipient_id_for(conn: &mut Conn, person: Assignee) -> QueryResult<Option<RecipientId>> {
    match person {
        Assignee::User(user) => recipients::id_by_user(conn, user).await,
        Assignee::Recipient(recipient) => Ok(Some(recipient)),
    }
}

/// Flags the delivery so the next dispatch drops it. Updates one row at a time to avoid holding a lock while
/// waiting for another.
async fn cancel_fallback(
    conn: &mut Conn,
    id: DeliveryId,
    claimed_by: Option<&str>,
    now: Timestamp,
) -> QueryResult<()> {
    let seen = (deliveries::seen_at.eq(now), deliveries::taken_by.eq(claimed_by));
    diesel::update(deliveries::table.find(id)).set(seen).execute(conn).await.map(drop)
}
