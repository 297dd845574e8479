//! Updates deliveries and events row by row: no network is involved.

use deskbell_domain::delivery::{AttemptOutcome, DeliveryReason, Resend};
use deskbell_domain::{EventId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::Conn;
use crate::model::delivery::{Attempt, Delivery};
use crate::schema::{attempts, deliveries, outbox};
use crate::types::{SqlTimestamp, SqlUuid};

pub(crate) async fn write_attempts(conn: &mut Conn, ended: &[&Attempt]) -> QueryResult<()> {
    for attempt in ended {
        diesel::update(attempts::table.filter(attempts::id.eq(SqlUuid::from(attempt.id))))
            .set((
                attempts::ended_at.eq(attempt.ended_at.map(SqlTimestamp)),
                attempts::outcome.eq(attempt.outcome.map(AttemptOutcome::as_str)),
                attempts::sid.eq(&attempt.sid),
                attempts::status.eq(&attempt.status),
                attempts::code.eq(attempt.code),
            ))
            .execute(conn)
            .await?;
    }
    Ok(())
}

pub(crate) async fn write_deliveries(conn: &mut Conn, moved: &[&Delivery]) -> QueryResult<()> {
    for delivery in moved {
        diesel::update(deliveries::table.filter(deliveries::id.eq(SqlUuid::from(delivery.id))))
            .set((
                deliveries::phone.eq(&delivery.phone),
                deliveries::state.eq(delivery.state.as_str()),
                deliveries::reason.eq(delivery.reason.map(DeliveryReason::as_str)),
                deliveries::code.eq(delivery.code),
                deliveries::resend.eq(delivery.resend.map(Resend::as_str)),
                deliveries::attempts.eq(delivery.attempts),
                deliveries::due_at.eq(SqlTimestamp(delivery.due_at)),
                deliveries::next_at.eq(delivery.next_at.map(SqlTimestamp)),
                deliveries::updated_at.eq(SqlTimestamp(delivery.updated_at)),
                deliveries::told_with.eq(delivery.told_with.map(SqlUuid::from)),
            ))
            .execute(conn)
            .await?;
    }
    Ok(())
}

pub(crate) async fn mark_published(conn: &mut Conn, ids: &[EventId], now: Timestamp) -> QueryResult<()> {
    let keys: Vec<SqlUuid> = ids.iter().copied().map(SqlUuid::from).collect();
    diesel::update(outbox::table.filter(outbox::id.eq_any(keys)))
        .set(outbox::published_at.eq(Some(SqlTimestamp(now))))
        .execute(conn)
        .await?;
    Ok(())
}
