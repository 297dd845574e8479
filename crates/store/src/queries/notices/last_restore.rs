//! Phones still show what happened between a backup and its restore, but the database doesn't.

use deskbell_domain::Timestamp;
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, PipelinedConn, health};
use crate::model::marker::Marker;
use crate::run_query::RunQueryDsl;
use crate::schema::settings;
use crate::sql::SqlJson;

/// The time is stored with the epoch, which every release's backup has. A time in the future came from a wrong clock.
pub(crate) async fn restored_at(
    conn: &mut impl PipelinedConn,
    now: Timestamp,
) -> QueryResult<Option<Timestamp>> {
    let epoch: SqlJson = settings::table.find("epoch").select(settings::value).first(conn).await?;
    let at = epoch.0["restored_at"].as_i64().map(Timestamp::from_micros);
    Ok(at.filter(|at| !at.is_ahead_of(now)))
}

/// The time of the restore, until the opt-outs that were texted after its backup have been replayed.
pub(crate) async fn restore_awaiting_opt_outs(
    conn: &mut Conn,
    now: Timestamp,
) -> QueryResult<Option<Timestamp>> {
    let Some(at) = restored_at(conn, now).await? else { return Ok(None) };
    let replayed = health::marker(conn, Marker::OptOutsReplayed).await?;
    Ok((replayed != Some(at)).then_some(at))
}
