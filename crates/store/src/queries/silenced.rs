//! Numbers that want no texts. That outlasts their chats.

use deskbell_domain::Timestamp;
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::Conn;
use super::recipients::HEARD_OF_WITHIN;
use crate::model::reach::Silence;
use crate::schema::silenced;
use crate::types::SqlTimestamp;

/// Heeds what was asked for at an instant, unless a later wish is known; `None` is START.
pub(super) async fn set(
    conn: &mut Conn,
    phone: &str,
    silence: Option<Silence>,
    at: Timestamp,
) -> QueryResult<()> {
    let wish = (silenced::reason.eq(silence.map(Silence::as_str)), silenced::since.eq(SqlTimestamp(at)));
    let new = diesel::insert_into(silenced::table).values((silenced::address.eq(phone), wish));
    new.on_conflict_do_nothing().execute(conn).await?;
    let of_a_wrong_clock = silenced::since.gt(SqlTimestamp(at.plus(HEARD_OF_WITHIN)));
    let earlier =
        silenced::table.find(phone).filter(silenced::since.le(SqlTimestamp(at)).or(of_a_wrong_clock));
    diesel::update(earlier).set(wish).execute(conn).await.map(drop)
}

pub(super) async fn among(conn: &mut Conn, phones: Vec<&str>) -> QueryResult<Vec<String>> {
    let wanted = silenced::table.filter(silenced::address.eq_any(phones));
    wanted.filter(silenced::reason.is_not_null()).select(silenced::address).load(conn).await
}

pub(super) async fn has(conn: &mut Conn, phone: &str) -> QueryResult<bool> {
    Ok(!among(conn, vec![phone]).await?.is_empty())
}
