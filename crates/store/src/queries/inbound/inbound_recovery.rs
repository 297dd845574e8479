//! Stores the texts and calls whose webhooks were missed, and remembers how far polling has got.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::recovery::PollHistory;
use diesel::QueryResult;
use diesel::prelude::*;

use super::inbound_sms::{receive, record_id};
use super::{Conn, incoming_calls};
use crate::model::inbound_sms::Recovered;
use crate::run_query::RunQueryDsl;
use crate::schema::inbound_polling as polling;
use crate::schema::inbound_sms::dsl::{inbound_sms, received_at, sid};

pub(crate) async fn poll_history(conn: &mut Conn) -> QueryResult<PollHistory> {
    let (recorded_since, upgraded_at, complete_until) = polling::table
        .select((polling::recorded_since, polling::upgraded_at, polling::complete_until))
        .first(conn)
        .await?;
    Ok(PollHistory { recorded_since, upgraded_at, complete_until })
}

pub(crate) async fn finish_poll(
    conn: &mut Conn,
    complete_until: Timestamp,
    now: Timestamp,
) -> QueryResult<()> {
    let before_first_poll = polling::table.filter(polling::complete_until.is_null());
    diesel::update(before_first_poll).set(polling::upgraded_at.eq(now)).execute(conn).await?;
    diesel::update(polling::table)
        .set(polling::complete_until.eq(complete_until))
        .execute(conn)
        .await
        .map(drop)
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
    diesel::delete(inbound_sms.filter(received_at.lt(before))).execute(conn).await
}
