//! Tracks push notifications and their fallback texts.

use deskbell_domain::delivery::{CALL, Delivery, PUSH};
use deskbell_domain::{ConversationId, DeliveryId, DeviceId, EventId, RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::Conn;
use super::conversations::auto_answers;
use super::events::insert_deliveries;
use super::notices::deliveries::of_known_kinds;
use super::notices::transitions::write_deliveries;
use super::people::recipients;
use crate::model::conversation::Assignee;
use crate::model::delivery::delivery_columns;
use crate::schema::{self, conversations, deliveries, push_devices};

pub(crate) async fn plan(conn: &mut Conn, alert: &Delivery) -> QueryResult<()> {
    insert_deliveries(conn, [alert]).await
}

pub(crate) async fn note_shown(
    conn: &mut Conn,
    user: UserId,
    device: DeviceId,
    alert: DeliveryId,
    now: Timestamp,
) -> QueryResult<()> {
    let device = push_devices::table.find(device).filter(push_devices::user_id.eq(user));
    diesel::update(device).set(push_devices::shown_at.eq(now)).execute(conn).await?;
    let Some(recipient) = recipients::of_user(conn, user).await? else { return Ok(()) };
    let own = deliveries::recipient_id.eq(recipient).and(deliveries::provider.eq(PUSH));
    let alert = deliveries::table.find(alert).filter(own).filter(deliveries::shown_at.is_null());
    diesel::update(alert).set(deliveries::shown_at.eq(now)).execute(conn).await.map(drop)
}

pub(crate) async fn note_looked(
    conn: &mut Conn,
    chat: ConversationId,
    by: Assignee,
    seq: i64,
    now: Timestamp,
) -> QueryResult<()> {
    let waiting = behind_alerts(conn, chat, now).await?;
    if waiting.is_empty() {
        return Ok(());
    }
    let seq = auto_answers::pass_over(conn, chat, seq).await?;
    let whole = conversations::table.find(chat).filter(conversations::last_seq.le(seq));
    if whole.count().get_result::<i64>(conn).await? == 0 {
        return Ok(());
    }
    let person = recipient_of(conn, by).await?;
    for text in waiting.iter().filter(|text| text.recipient_id == person) {
        take_back(conn, text.id, None, now).await?;
    }
    Ok(())
}

pub(crate) async fn note_taken(
    conn: &mut Conn,
    chat: ConversationId,
    by: Assignee,
    now: Timestamp,
) -> QueryResult<()> {
    let waiting = behind_alerts(conn, chat, now).await?;
    if waiting.is_empty() {
        return Ok(());
    }
    let name: String = match by {
        Assignee::User(id) => schema::users::table.find(id).select(schema::users::name).first(conn).await?,
        Assignee::Recipient(id) => {
            schema::recipients::table.find(id).select(schema::recipients::name).first(conn).await?
        }
    };
    let taker = recipient_of(conn, by).await?;
    for text in waiting {
        take_back(conn, text.id, (text.recipient_id != taker).then_some(&name), now).await?;
    }
    Ok(())
}

/// Returns pending calls, and texts whose push was already due. Viewing a chat at night doesn't cancel the
/// morning's text.
async fn behind_alerts(conn: &mut Conn, chat: ConversationId, now: Timestamp) -> QueryResult<Vec<Delivery>> {
    let waiting: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq(chat).and(deliveries::state.eq("ready")))
        .filter(deliveries::text_after_s.gt(0).or(deliveries::provider.eq(CALL)))
        .filter(deliveries::seen_at.is_null())
        .filter(of_known_kinds())
        .select(delivery_columns())
        .load(conn)
        .await?;
    Ok(waiting
        .into_iter()
        .filter(|text| text.is_call() || text.reason.is_some() || text.due_without_push() <= now)
        .collect())
}

async fn recipient_of(conn: &mut Conn, person: Assignee) -> QueryResult<Option<RecipientId>> {
    match person {
        Assignee::User(user) => recipients::of_user(conn, user).await,
        Assignee::Recipient(recipient) => Ok(Some(recipient)),
    }
}

/// Flags the delivery so the next claim drops it. Updates one row at a time to avoid holding a lock while
/// waiting for another.
async fn take_back(
    conn: &mut Conn,
    id: DeliveryId,
    taken_by: Option<&str>,
    now: Timestamp,
) -> QueryResult<()> {
    let seen = (deliveries::seen_at.eq(now), deliveries::taken_by.eq(taken_by));
    diesel::update(deliveries::table.find(id)).set(seen).execute(conn).await.map(drop)
}

/// Makes the fallback texts for a failed push and its bundle due now. Locked rows keep their schedule.
pub(crate) async fn hasten_texts(conn: &mut Conn, alert: DeliveryId, now: Timestamp) -> QueryResult<()> {
    let told: Vec<(EventId, Option<RecipientId>)> = deliveries::table
        .filter(deliveries::id.eq(alert).or(deliveries::told_with.eq(alert)))
        .select((deliveries::event_id, deliveries::recipient_id))
        .load(conn)
        .await?;
    let (events, recipients): (Vec<_>, Vec<_>) = told.into_iter().unzip();
    let waiting = deliveries::table
        .filter(deliveries::event_id.eq_any(events).and(deliveries::recipient_id.eq_any(recipients)))
        .filter(deliveries::state.eq("ready").and(deliveries::text_after_s.gt(0)))
        .filter(deliveries::seen_at.is_null())
        .select(delivery_columns());
    let mut waiting: Vec<Delivery> = locked_if_free!(waiting).load(conn).await?;
    waiting.iter_mut().for_each(|text| text.stop_waiting_for_push(now));
    write_deliveries(conn, &waiting.iter().collect::<Vec<_>>()).await
}
