use deskbell_domain::Timestamp;
use deskbell_domain::incoming_calls::CallLimit;
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;
use serde_json::Value;

use super::{Conn, DISK_PROBE_SQL, NOW_SQL};
use crate::model::marker::{CLEARED, Marker};
use crate::run_query::RunQueryDsl;
use crate::schema::heartbeats::{self, dsl};
use crate::schema::{reached_limits, twilio_report};
use crate::sql::{Instant, SqlJson};

/// The main tables each service writes to. Its heartbeat fails if it can't write to them.
const MAIN_TABLES: [(&str, &str); 4] = [
    ("chat-api", "conversations (name)"),
    ("chat-api", "messages (body)"),
    ("admin-api", "audit (action)"),
    ("sms-notifier", "attempts (body)"),
];

pub(crate) async fn write_heartbeat(conn: &mut Conn, service: &str, now: Timestamp) -> QueryResult<()> {
    for (_, table) in MAIN_TABLES.iter().filter(|(writer, _)| *writer == service) {
        diesel::sql_query(format!("INSERT INTO {table} SELECT '' WHERE false")).execute(conn).await?;
    }
    let beat_at = dsl::beat_at.eq(now);
    diesel::insert_into(heartbeats::table)
        .values((dsl::service.eq(service), beat_at))
        .on_conflict(dsl::service)
        .do_update()
        .set(beat_at)
        .execute(conn)
        .await
        .map(drop)
}

pub(crate) async fn probe_disk(conn: &mut Conn) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        for statement in DISK_PROBE_SQL {
            diesel::sql_query(*statement).execute(conn).await?;
        }
        Ok(())
    })
    .await
}

pub(crate) async fn time(conn: &mut Conn) -> QueryResult<Timestamp> {
    diesel::select(sql::<Instant>(NOW_SQL)).get_result(conn).await
}

pub(crate) async fn heartbeats(conn: &mut Conn) -> QueryResult<Vec<(String, Timestamp)>> {
    heartbeats::table.order(dsl::service).select((dsl::service, dsl::beat_at)).load(conn).await
}

pub(crate) async fn marker(conn: &mut Conn, marker: Marker) -> QueryResult<Option<Timestamp>> {
    let row = heartbeats::table.find(marker.key()).filter(dsl::beat_at.ne(CLEARED));
    row.select(dsl::beat_at).first(conn).await.optional()
}

pub(crate) async fn set_marker(conn: &mut Conn, marker: Marker, at: Option<Timestamp>) -> QueryResult<()> {
    if self::marker(conn, marker).await? == at {
        return Ok(());
    }
    write_heartbeat(conn, marker.key(), at.unwrap_or(CLEARED)).await
}

pub(crate) async fn twilio_report(conn: &mut Conn) -> QueryResult<Option<Value>> {
    if marker(conn, Marker::TwilioInUse).await?.is_none() {
        return Ok(None);
    }
    let report = twilio_report::table.select(twilio_report::value).first::<SqlJson>(conn).await.optional()?;
    Ok(report.map(|SqlJson(report)| report))
}

pub(crate) async fn save_twilio_report(conn: &mut Conn, report: Value) -> QueryResult<()> {
    let value = twilio_report::value.eq(SqlJson(report));
    diesel::insert_into(twilio_report::table)
        .values((twilio_report::id.eq("latest"), value.clone()))
        .on_conflict(twilio_report::id)
        .do_update()
        .set(value)
        .execute(conn)
        .await
        .map(drop)
}

pub(crate) async fn record_call_limit(conn: &mut Conn, limit: CallLimit, now: Timestamp) -> QueryResult<()> {
    let reached_at = reached_limits::reached_at.eq(now);
    diesel::insert_into(reached_limits::table)
        .values((reached_limits::name.eq(limit.as_str()), reached_at))
        .on_conflict(reached_limits::name)
        .do_update()
        .set(reached_at)
        .execute(conn)
        .await
        .map(drop)
}

pub(crate) async fn reached_call_limits(conn: &mut Conn, now: Timestamp) -> QueryResult<Vec<CallLimit>> {
    let names: Vec<String> = reached_limits::table
        .filter(reached_limits::reached_at.between(now.minus(CallLimit::WINDOW), now))
        .order(reached_limits::name)
        .select(reached_limits::name)
        .load(conn)
        .await?;
    Ok(names.iter().filter_map(|name| name.parse().ok()).collect())
}

pub(crate) async fn ping(conn: &mut Conn) -> QueryResult<()> {
    diesel::sql_query("SELECT 1").execute(conn).await.map(|_| ())
}

/// Empty if the migrations table is missing.
pub(crate) async fn applied_migrations(conn: &mut Conn) -> QueryResult<Vec<String>> {
    use crate::schema::__diesel_schema_migrations::dsl;
    match dsl::__diesel_schema_migrations.select(dsl::version).load(conn).await {
        Err(diesel::result::Error::DatabaseError(_, info)) if is_missing_table(info.message()) => {
            Ok(Vec::new())
        }
        other => other,
    }
}

fn is_missing_table(message: &str) -> bool {
    message.contains("__diesel_schema_migrations")
        && (message.contains("exist") || message.contains("no such table"))
}
