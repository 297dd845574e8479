use deskbell_domain::Timestamp;
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::super::{NEED_ROOM_SQL, NOW_SQL};
use super::Conn;
use crate::schema::heartbeats::{self, dsl};
use crate::types::SqlTimestamp;
use crate::types::sql::Instant;

pub(crate) async fn beat(conn: &mut Conn, service: &str, now: Timestamp) -> QueryResult<()> {
    let beat_at = dsl::beat_at.eq(SqlTimestamp(now));
    in_transaction!(conn, async |conn| {
        for statement in NEED_ROOM_SQL {
            diesel::sql_query(*statement).execute(conn).await?;
        }
        diesel::insert_into(heartbeats::table)
            .values((dsl::service.eq(service), beat_at))
            .on_conflict(dsl::service)
            .do_update()
            .set(beat_at)
            .execute(conn)
            .await
            .map(drop)
    })
    .await
}

pub(crate) async fn time(conn: &mut Conn) -> QueryResult<Timestamp> {
    let now: SqlTimestamp = diesel::select(sql::<Instant>(NOW_SQL)).get_result(conn).await?;
    Ok(now.0)
}

pub(crate) async fn list(conn: &mut Conn) -> QueryResult<Vec<(String, Timestamp)>> {
    let beats: Vec<(String, SqlTimestamp)> =
        heartbeats::table.order(dsl::service).select((dsl::service, dsl::beat_at)).load(conn).await?;
    Ok(beats.into_iter().map(|(service, at)| (service, at.0)).collect())
}
