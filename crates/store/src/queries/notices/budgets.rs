//! The sender's budget row, which every sending transaction locks first.

use std::str::FromStr;

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::{CALL, CIRCUIT_MAX, EMAIL, PUSH};
use deskbell_domain::notices::budget::SenderBudget;
use deskbell_domain::notices::call_limits::CallCapability;
use deskbell_domain::offline_replies::{EmailAudience, SenderKind};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel::result::Error::DeserializationError;
use serde_json::json;

use super::{Conn, PipelinedConn};
use crate::run_query::RunQueryDsl;
use crate::schema::sender_budgets::dsl;
use crate::sql::SqlJson;
use crate::statement_cache::Prepared;

type BudgetRow = (Timestamp, i64, i32, Option<SqlJson>, i32, Option<Timestamp>);

/// Reads and locks the budget. This must be the first lock taken, or two senders could deadlock, so the same
/// statement inserts a missing row.
pub(crate) async fn budget(conn: &mut impl PipelinedConn, sender: &str) -> QueryResult<SenderBudget> {
    let unused = SenderBudget::unused();
    let locked = diesel::insert_into(dsl::sender_budgets)
        .values((
            dsl::sender.eq(sender),
            dsl::next_free_at.eq(unused.next_free_at),
            dsl::day.eq(unused.day),
            dsl::segments.eq(0),
        ))
        .on_conflict(dsl::sender)
        .do_update()
        .set(dsl::sender.eq(sender))
        .returning((
            dsl::next_free_at,
            dsl::day,
            dsl::segments,
            dsl::spaced_texts,
            dsl::warned_segments,
            dsl::circuit_until,
        ));
    let (next_free_at, day, segments, spaced_texts, notified_segments, circuit_until): BudgetRow =
        Prepared(locked).get_result(conn).await?;
    let spaced_texts = spaced_texts.map(|json| serde_json::from_value(json.0)).transpose();

    Ok(SenderBudget {
        next_free_at,
        day,
        segments: u32::try_from(segments).unwrap_or(0),
        spaced_texts: spaced_texts.map_err(|error| DeserializationError(error.into()))?.unwrap_or_default(),
        warned_segments: u32::try_from(notified_segments).unwrap_or(0),
        circuit_until,
    })
}

pub(crate) async fn save(
    conn: &mut impl PipelinedConn,
    sender: &str,
    budget: &SenderBudget,
) -> QueryResult<()> {
    let row = dsl::sender_budgets.filter(dsl::sender.eq(sender));
    let change = diesel::update(row).set((
        dsl::next_free_at.eq(budget.next_free_at),
        dsl::day.eq(budget.day),
        dsl::segments.eq(i32::try_from(budget.segments).unwrap_or(i32::MAX)),
        dsl::spaced_texts.eq(SqlJson(json!(budget.spaced_texts))),
        dsl::warned_segments.eq(i32::try_from(budget.warned_segments).unwrap_or(i32::MAX)),
        dsl::circuit_until.eq(budget.circuit_until),
    ));
    Prepared(change).execute(conn).await.map(drop)
}

pub(crate) async fn has_other_sender(conn: &mut Conn, sender: &str) -> QueryResult<bool> {
    let others = dsl::sender_budgets.filter(dsl::sender.ne_all([sender, EMAIL, PUSH, CALL]));
    diesel::select(diesel::dsl::exists(others)).get_result(conn).await
}

pub(crate) async fn is_known_sender(conn: &mut Conn, sender: &str) -> QueryResult<bool> {
    diesel::select(diesel::dsl::exists(dsl::sender_budgets.find(sender))).get_result(conn).await
}

/// Records the provider's error that opened the circuit.
pub(crate) async fn record_circuit_code(
    conn: &mut Conn,
    sender: &str,
    code: Option<u32>,
) -> QueryResult<usize> {
    diesel::update(dsl::sender_budgets.filter(dsl::sender.eq(sender)))
        .set(dsl::circuit_code.eq(code.and_then(|code| i32::try_from(code).ok())))
        .execute(conn)
        .await
}

/// Returns when the latest open circuit closes, and the provider error code that opened it.
pub(crate) async fn open_circuit(
    conn: &mut Conn,
    now: Timestamp,
) -> QueryResult<Option<(Timestamp, Option<i32>)>> {
    dsl::sender_budgets
        .filter(dsl::circuit_until.gt(now))
        .filter(dsl::circuit_until.le(now.plus(CIRCUIT_MAX)))
        .order(dsl::circuit_until.desc())
        .select((dsl::circuit_until.assume_not_null(), dsl::circuit_code))
        .first(conn)
        .await
        .optional()
}

pub(crate) async fn announce_sender(
    conn: &mut Conn,
    sender: &str,
    kind: Option<SenderKind>,
    is_alone: bool,
) -> QueryResult<()> {
    budget(conn, sender).await?;
    diesel::update(dsl::sender_budgets.find(sender)).set(dsl::kind.eq(kind)).execute(conn).await?;
    if is_alone {
        let others = dsl::sender_budgets.filter(dsl::sender.ne_all([sender, EMAIL, PUSH, CALL]));
        diesel::update(others).set(dsl::kind.eq(None::<&str>)).execute(conn).await?;
    }
    Ok(())
}

/// Returns the announced text, email, or call capability. With several notifiers, the most capable one wins.
pub(crate) async fn announced<Kind: FromStr + Ord>(
    conn: &mut impl PipelinedConn,
) -> QueryResult<Option<Kind>> {
    let kinds: Vec<Option<String>> = dsl::sender_budgets.select(dsl::kind).load(conn).await?;
    Ok(kinds.iter().flatten().flat_map(|kind| kind.parse()).max())
}

pub(crate) async fn business_number(conn: &mut Conn) -> QueryResult<Option<String>> {
    let in_use = dsl::sender_budgets.filter(dsl::kind.eq(SenderKind::TwoWay));
    let sender: Option<String> = in_use.select(dsl::sender).first(conn).await.optional()?;
    Ok(sender.filter(|sender| sender.starts_with('+')))
}

pub(crate) async fn sender_kind(conn: &mut Conn) -> QueryResult<Option<SenderKind>> {
    announced(conn).await
}

pub(crate) async fn email_audience(conn: &mut Conn) -> QueryResult<Option<EmailAudience>> {
    announced(conn).await
}

pub(crate) async fn call_capability(conn: &mut Conn) -> QueryResult<Option<CallCapability>> {
    announced(conn).await
}
