//! What a recipient may be responding to that the delivery log doesn't show: forwarded calls and deleted chats.

use deskbell_domain::delivery::Delivery;
use deskbell_domain::incoming_calls::{CALL_TIME_LIMIT, RING_TIME};
use deskbell_domain::staff_texts::{Activity, ActivityKind, NotifiedChat, is_same_number};
use deskbell_domain::{RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::recipient_activity::{LOOK_BACK, ROWS_MAX};
use crate::run_query::RunQueryDsl;
use crate::schema::reply_topics::dsl::{
    caller, ends_at, id, recipient_id, reply_topics, started_at, was_missed,
};

pub(crate) async fn start_forwarded_call(
    conn: &mut Conn,
    sid: &str,
    to: RecipientId,
    from: Option<&str>,
    now: Timestamp,
) -> QueryResult<()> {
    insert(conn, sid, to, from, now, now.plus(RING_TIME + CALL_TIME_LIMIT)).await
}

pub(crate) async fn end_forwarded_call(conn: &mut Conn, sid: &str, now: Timestamp) -> QueryResult<()> {
    diesel::update(reply_topics.find(sid).filter(ends_at.gt(now)))
        .set(ends_at.eq(now))
        .execute(conn)
        .await
        .map(drop)
}

pub(crate) async fn mark_call_missed(conn: &mut Conn, sid: &str) -> QueryResult<()> {
    diesel::update(reply_topics.find(sid)).set(was_missed.eq(true)).execute(conn).await.map(drop)
}

/// Phones still show a deleted customer's notifications, so each becomes an anonymous topic. All calls become
/// anonymous too, since any may be that customer's.
pub(crate) async fn anonymize(conn: &mut Conn, deleted: &[Delivery], now: Timestamp) -> QueryResult<()> {
    for notice in
        deleted.iter().filter(|notice| notice.attempts > 0 && now.since(notice.updated_at) < LOOK_BACK)
    {
        if let Some(to) = notice.recipient_id {
            insert(conn, &notice.id.to_string(), to, None, notice.updated_at, notice.updated_at).await?;
        }
    }
    diesel::update(reply_topics.filter(caller.is_not_null()))
        .set(caller.eq(None::<&str>))
        .execute(conn)
        .await
        .map(drop)
}

pub(crate) async fn purge_reply_topics(conn: &mut Conn, now: Timestamp) -> QueryResult<usize> {
    diesel::delete(reply_topics.filter(ends_at.lt(now.minus(LOOK_BACK)))).execute(conn).await
}

/// A call is about the latest of the `known` chats with the caller's number.
pub(crate) async fn until(
    conn: &mut Conn,
    person: RecipientId,
    known: &[NotifiedChat],
    now: Timestamp,
) -> QueryResult<Vec<Activity>> {
    let rows: Vec<(Option<String>, Timestamp, Timestamp, bool)> = reply_topics
        .filter(recipient_id.eq(person).and(started_at.between(now.minus(LOOK_BACK), now)))
        .order(started_at.desc())
        .limit(ROWS_MAX)
        .select((caller, started_at, ends_at, was_missed))
        .load(conn)
        .await?;

    let topics = rows.into_iter().map(|(from, at, end, only_rang)| {
        let chats = known.iter().filter(|chat| from.iter().any(|from| is_same_number(from, chat)));
        let chat = chats.max_by_key(|chat| chat.notified_at).map(|chat| chat.id);
        // No one owes a follow-up text for a call that they never took.
        let kind = if only_rang { ActivityKind::Other } else { ActivityKind::Call };
        Activity { until: end.min(now), ..Activity::new(kind, chat, at) }
    });
    Ok(topics.collect())
}

async fn insert(
    conn: &mut Conn,
    key: &str,
    to: RecipientId,
    from: Option<&str>,
    start: Timestamp,
    end: Timestamp,
) -> QueryResult<()> {
    let row = (id.eq(key), recipient_id.eq(to), caller.eq(from), started_at.eq(start), ends_at.eq(end));
    diesel::insert_into(reply_topics).values(row).on_conflict_do_nothing().execute(conn).await.map(drop)
}
