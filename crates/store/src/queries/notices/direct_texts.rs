//! Texts that bypassed the queue, because the database couldn't save it.

use std::time::Duration;

use deskbell_domain::delivery::Delivery;
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::enqueue::insert_deliveries;
use crate::model::delivery::Attempt;
use crate::run_query::RunQueryDsl;
use crate::schema::attempts;

/// Two notifiers may date the same text differently, if one of them has only the provider's record of it.
const CLOCK_SKEW: Duration = Duration::from_mins(10);

/// Adds a text that was already sent to the delivery log. Does nothing if it's there already.
pub(crate) async fn record_direct_text(
    conn: &mut Conn,
    delivery: &Delivery,
    attempt: &Attempt,
) -> QueryResult<()> {
    let sent_at = attempt.started_at;
    in_transaction!(conn, async |conn| {
        let same_text = attempts::table
            .filter(attempts::started_at.between(sent_at.minus(CLOCK_SKEW), sent_at.plus(CLOCK_SKEW)))
            .filter(attempts::id.eq(attempt.id).or(attempts::sid.eq(&attempt.sid)));
        if diesel::select(diesel::dsl::exists(same_text)).get_result(conn).await? {
            return Ok(());
        }

        insert_deliveries(conn, [delivery]).await?;
        let row = (
            attempts::id.eq(attempt.id),
            attempts::delivery_id.eq(delivery.id),
            attempts::number.eq(attempt.number),
            attempts::body.eq(&attempt.body),
            attempts::reference.eq(&attempt.reference),
            attempts::segments.eq(attempt.segments),
            attempts::started_at.eq(sent_at),
            attempts::ended_at.eq(attempt.ended_at),
            attempts::outcome.eq(attempt.outcome),
            attempts::sid.eq(&attempt.sid),
        );
        diesel::insert_into(attempts::table).values(row).execute(conn).await.map(drop)
    })
    .await
}
