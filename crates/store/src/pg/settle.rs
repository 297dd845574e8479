//! Bulk updates of deliveries, attempts and events whose SQL does not depend on the row count.

use deskbell_domain::delivery::{AttemptOutcome, DeliveryReason, Resend};
use deskbell_domain::{EventId, Timestamp};
use diesel::QueryResult;
use diesel::pg::Pg;
use diesel::query_builder::{AstPass, QueryFragment, QueryId};
use diesel::sql_types::{Array, Integer, Nullable, Text};
use diesel_async::RunQueryDsl;

use super::Conn;
use super::queries::PipelinedConn;
use crate::model::delivery::{Attempt, Delivery};
use crate::types::sql::{Id, Instant};
use crate::types::{SqlTimestamp, SqlUuid};

pub(crate) async fn write_attempts(conn: &mut impl PipelinedConn, attempts: &[&Attempt]) -> QueryResult<()> {
    fn texts<'a>(
        attempts: &[&'a Attempt],
        text: impl Fn(&'a Attempt) -> &'a Option<String>,
    ) -> Vec<Option<&'a str>> {
        attempts.iter().map(|attempt| text(attempt).as_deref()).collect()
    }
    UpdateAttempts {
        ids: attempts.iter().map(|attempt| attempt.id.into()).collect(),
        ended_at: attempts.iter().map(|attempt| attempt.ended_at.map(SqlTimestamp)).collect(),
        outcomes: attempts.iter().map(|attempt| attempt.outcome.map(AttemptOutcome::as_str)).collect(),
        sids: texts(attempts, |attempt| &attempt.sid),
        statuses: texts(attempts, |attempt| &attempt.status),
        codes: attempts.iter().map(|attempt| attempt.code).collect(),
    }
    .execute(conn)
    .await
    .map(|_| ())
}

pub(crate) async fn write_deliveries(
    conn: &mut impl PipelinedConn,
    deliveries: &[&Delivery],
) -> QueryResult<()> {
    if deliveries.is_empty() {
        return Ok(());
    }
    UpdateDeliveries {
        ids: deliveries.iter().map(|delivery| delivery.id.into()).collect(),
        phones: deliveries.iter().map(|delivery| delivery.phone.as_str()).collect(),
        states: deliveries.iter().map(|delivery| delivery.state.as_str()).collect(),
        reasons: deliveries.iter().map(|delivery| delivery.reason.map(DeliveryReason::as_str)).collect(),
        codes: deliveries.iter().map(|delivery| delivery.code).collect(),
        resends: deliveries.iter().map(|delivery| delivery.resend.map(Resend::as_str)).collect(),
        attempts: deliveries.iter().map(|delivery| delivery.attempts).collect(),
        due_at: deliveries.iter().map(|delivery| SqlTimestamp(delivery.due_at)).collect(),
        next_at: deliveries.iter().map(|delivery| delivery.next_at.map(SqlTimestamp)).collect(),
        updated_at: deliveries.iter().map(|delivery| SqlTimestamp(delivery.updated_at)).collect(),
        told_with: deliveries.iter().map(|delivery| delivery.told_with.map(SqlUuid::from)).collect(),
    }
    .execute(conn)
    .await
    .map(|_| ())
}

/// Commits asynchronously. If a database crash loses the mark, the event is published again and its consumers
/// deduplicate it.
pub(crate) async fn mark_published(conn: &mut Conn, ids: &[EventId], now: Timestamp) -> QueryResult<()> {
    let ids = ids.iter().copied().map(SqlUuid::from).collect();
    MarkPublished { ids, now: SqlTimestamp(now) }.execute(conn).await.map(|_| ())
}

struct UpdateAttempts<'a> {
    ids: Vec<SqlUuid>,
    ended_at: Vec<Option<SqlTimestamp>>,
    outcomes: Vec<Option<&'a str>>,
    sids: Vec<Option<&'a str>>,
    statuses: Vec<Option<&'a str>>,
    codes: Vec<Option<i32>>,
}

struct UpdateDeliveries<'a> {
    ids: Vec<SqlUuid>,
    phones: Vec<&'a str>,
    states: Vec<&'a str>,
    reasons: Vec<Option<&'a str>>,
    codes: Vec<Option<i32>>,
    resends: Vec<Option<&'a str>>,
    attempts: Vec<i32>,
    due_at: Vec<SqlTimestamp>,
    next_at: Vec<Option<SqlTimestamp>>,
    updated_at: Vec<SqlTimestamp>,
    told_with: Vec<Option<SqlUuid>>,
}

struct MarkPublished {
    ids: Vec<SqlUuid>,
    now: SqlTimestamp,
}

impl QueryFragment<Pg> for UpdateAttempts<'_> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        out.push_sql(
            "UPDATE attempts AS a SET ended_at = n.ended_at, outcome = n.outcome, sid = n.sid, status = n.status, \
             code = n.code FROM unnest(",
        );
        out.push_bind_param::<Array<Id>, _>(&self.ids)?;
        out.push_sql(", ");
        out.push_bind_param::<Array<Nullable<Instant>>, _>(&self.ended_at)?;
        for column in [&self.outcomes, &self.sids, &self.statuses] {
            out.push_sql(", ");
            out.push_bind_param::<Array<Nullable<Text>>, _>(column)?;
        }
        out.push_sql(", ");
        out.push_bind_param::<Array<Nullable<Integer>>, _>(&self.codes)?;
        out.push_sql(") AS n (id, ended_at, outcome, sid, status, code) WHERE a.id = n.id");
        Ok(())
    }
}

impl QueryFragment<Pg> for UpdateDeliveries<'_> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        out.push_sql(
            "UPDATE deliveries AS d SET phone = n.phone, state = n.state, reason = n.reason, code = n.code, resend = n.resend, \
             attempts = n.attempts, due_at = n.due_at, next_at = n.next_at, updated_at = n.updated_at, told_with = n.told_with FROM unnest(",
        );
        out.push_bind_param::<Array<Id>, _>(&self.ids)?;
        for column in [&self.phones, &self.states] {
            out.push_sql(", ");
            out.push_bind_param::<Array<Text>, _>(column)?;
        }
        out.push_sql(", ");
        out.push_bind_param::<Array<Nullable<Text>>, _>(&self.reasons)?;
        out.push_sql(", ");
        out.push_bind_param::<Array<Nullable<Integer>>, _>(&self.codes)?;
        out.push_sql(", ");
        out.push_bind_param::<Array<Nullable<Text>>, _>(&self.resends)?;
        out.push_sql(", ");
        out.push_bind_param::<Array<Integer>, _>(&self.attempts)?;
        out.push_sql(", ");
        out.push_bind_param::<Array<Instant>, _>(&self.due_at)?;
        out.push_sql(", ");
        out.push_bind_param::<Array<Nullable<Instant>>, _>(&self.next_at)?;
        out.push_sql(", ");
        out.push_bind_param::<Array<Instant>, _>(&self.updated_at)?;
        out.push_sql(", ");
        out.push_bind_param::<Array<Nullable<Id>>, _>(&self.told_with)?;
        out.push_sql(
            ") AS n (id, phone, state, reason, code, resend, attempts, due_at, next_at, updated_at, told_with) \
             WHERE d.id = n.id",
        );
        Ok(())
    }
}

impl QueryFragment<Pg> for MarkPublished {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        out.push_sql(
            "WITH lazily AS MATERIALIZED (SELECT set_config('synchronous_commit', 'off', true)) \
             UPDATE outbox SET published_at = ",
        );
        out.push_bind_param::<Instant, _>(&self.now)?;
        out.push_sql(" FROM lazily WHERE id = ANY (");
        out.push_bind_param::<Array<Id>, _>(&self.ids)?;
        out.push_sql(")");
        Ok(())
    }
}

impl QueryId for UpdateAttempts<'_> {
    type QueryId = UpdateAttempts<'static>;
    const HAS_STATIC_QUERY_ID: bool = true;
}

impl QueryId for UpdateDeliveries<'_> {
    type QueryId = UpdateDeliveries<'static>;
    const HAS_STATIC_QUERY_ID: bool = true;
}

impl QueryId for MarkPublished {
    type QueryId = Self;
    const HAS_STATIC_QUERY_ID: bool = true;
}
