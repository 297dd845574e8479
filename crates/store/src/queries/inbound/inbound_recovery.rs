//! Stores the texts and calls whose webhooks were missed, and remembers how far polling has got.
//!
//! The progress is kept in rows beside the IDs. An earlier release, which deletes IDs after three days, then deletes
//! it along with them, so a rollback can't cause duplicates.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::recovery::PollHistory;
use diesel::QueryResult;
use diesel::prelude::*;

use super::inbound_sms::{receive, record_id};
use super::{Conn, incoming_calls};
use crate::model::inbound_sms::Recovered;
use crate::run_query::RunQueryDsl;
use crate::schema::inbound_sms::dsl::{inbound_sms, received_at, sid};

/// The keys of the rows that hold a [`PollHistory`].
const RECORDED_SINCE: &str = "";
const UPGRADED_AT: &str = "upgraded-at";
const COMPLETE_UNTIL: &str = "complete-until";

pub(crate) async fn poll_history(conn: &mut Conn) -> QueryResult<PollHistory> {
    let keys = [RECORDED_SINCE, UPGRADED_AT, COMPLETE_UNTIL];
    let rows: Vec<(String, Timestamp)> =
        inbound_sms.filter(sid.eq_any(keys)).select((sid, received_at)).load(conn).await?;
    let time = |wanted| rows.iter().find(|(key, _)| key == wanted).map(|(_, at)| *at);
    Ok(PollHistory {
        recorded_since: time(RECORDED_SINCE),
        upgraded_at: time(UPGRADED_AT),
        complete_until: time(COMPLETE_UNTIL),
    })
}

pub(crate) async fn finish_poll(
    conn: &mut Conn,
    complete_until: Timestamp,
    now: Timestamp,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        if record_id(conn, COMPLETE_UNTIL, complete_until).await? {
            record_id(conn, UPGRADED_AT, now).await?;
        }
        diesel::update(inbound_sms.find(COMPLETE_UNTIL))
            .set(received_at.eq(complete_until))
            .execute(conn)
            .await
            .map(drop)
    })
    .await
}

pub(crate) async fn recorded_inbound_ids(conn: &mut Conn, ids: Vec<String>) -> QueryResult<Vec<String>> {
    inbound_sms.filter(sid.eq_any(ids)).select(sid).load(conn).await
}

pub(crate) async fn ignore_call(conn: &mut Conn, call_sid: &str, now: Timestamp) -> QueryResult<()> {
    record_id(conn, call_sid, now).await.map(drop)
}

pub(crate) async fn store_recovered(conn: &mut Conn, batch: &[Recovered<'_>]) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        for item in batch {
            match item {
                Recovered::Text(sms, keyword) => receive(conn, sms, *keyword).await.map(drop)?,
                Recovered::Call(call, at) => incoming_calls::add_recovered(conn, *call, *at).await?,
            }
        }
        Ok(())
    })
    .await
}

pub(crate) async fn purge_inbound_sms(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(inbound_sms.filter(received_at.lt(before).and(sid.ne(COMPLETE_UNTIL)))).execute(conn).await
}
