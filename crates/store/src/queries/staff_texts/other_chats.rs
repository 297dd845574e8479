//! Chats that a recipient wasn't notified about, but may know from the admin panel.

use std::cmp::Reverse;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::staff_texts::NotifiedChat;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, PipelinedConn};
use crate::run_query::RunQueryDsl;
use crate::schema::conversations::dsl::{conversations, id, last_message_at, name, phone, status};

const CHATS_MAX: u16 = 500;

#[derive(Queryable)]
pub(super) struct OtherChat {
    pub(super) id: ConversationId,
    pub(super) name: Option<String>,
    pub(super) phone: Option<String>,
    last_message_at: Timestamp,
}

pub(super) async fn open(conn: &mut Conn, known: &[NotifiedChat]) -> QueryResult<Vec<OtherChat>> {
    let (waiting, open) = run_all!(
        conn,
        with_status(conn, known, ConversationStatus::Waiting, Timestamp::default()),
        with_status(conn, known, ConversationStatus::Open, Timestamp::default()),
    )?;
    Ok(latest(waiting.into_iter().chain(open).collect()))
}

/// The chats that are open or were active after `since`.
pub(super) async fn recent(
    conn: &mut Conn,
    known: &[NotifiedChat],
    since: Timestamp,
) -> QueryResult<Vec<OtherChat>> {
    let (waiting, open, closed) = run_all!(
        conn,
        with_status(conn, known, ConversationStatus::Waiting, Timestamp::default()),
        with_status(conn, known, ConversationStatus::Open, Timestamp::default()),
        with_status(conn, known, ConversationStatus::Closed, since),
    )?;
    Ok(latest(waiting.into_iter().chain(open).chain(closed).collect()))
}

/// One status at a time, because only then does an index have the chats in order.
async fn with_status(
    conn: &mut impl PipelinedConn,
    known: &[NotifiedChat],
    wanted: ConversationStatus,
    since: Timestamp,
) -> QueryResult<Vec<OtherChat>> {
    conversations
        .filter(status.eq(wanted).and(last_message_at.ge(since)))
        .filter(id.ne_all(known.iter().map(|chat| chat.id).collect::<Vec<_>>()))
        .order(last_message_at.desc())
        .limit(CHATS_MAX.into())
        .select((id, name, phone, last_message_at))
        .load(conn)
        .await
}

fn latest(mut chats: Vec<OtherChat>) -> Vec<OtherChat> {
    chats.sort_by_key(|chat| Reverse(chat.last_message_at));
    chats.truncate(CHATS_MAX.into());
    chats
}
