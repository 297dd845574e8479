//! Report queries. The domain aggregates the chats, and [`condition`] lists the chats behind each figure.
//!
//! Only numbers and our own constants are interpolated into this SQL.

mod drill_down;
mod first_response;

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::delivery::{AttemptOutcome, NON_SMS_PROVIDERS};
use deskbell_domain::reports::{Period, ReportChat, TOP_PAGES};
use diesel::dsl::{count_star, sql, sum};
use diesel::prelude::*;
use diesel::result::Error::DeserializationError;
use diesel::sql_types::{BigInt, Nullable, Text};
use first_response::{IS_FIRST_CALL, NEEDED_NO_REPLY};

use super::{Conn, Db, PAGE_SQL, instant_sql, seconds_sql, uuid_sql, wait_sql};
use crate::model::report::{ChatGroup, ChatTrait, NO_REPLY_NEEDED, NO_RESPONSE, TextUsage};
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries};

pub(crate) use drill_down::condition;
pub(crate) use first_response::FirstResponse;

pub(crate) const IS_IMPORTED: &str = "EXISTS (SELECT 1 FROM conversation_extras WHERE conversation_id = conversations.id AND imported_at IS NOT NULL)";
pub(crate) const IS_STAFF_STARTED: &str = "EXISTS (SELECT 1 FROM conversation_extras WHERE conversation_id = conversations.id AND source = 'staff')";

const FROM_SQL: &str =
    "conversations LEFT JOIN conversation_extras AS extras ON extras.conversation_id = conversations.id";

pub(crate) async fn report_chats(
    conn: &mut Conn,
    period: &Period,
    counts_calls: bool,
) -> QueryResult<Vec<ReportChat>> {
    let response = FirstResponse::new(counts_calls, str::to_owned);
    let FirstResponse { at, by } = &response;

    let [good, bad] = Rating::ALL;
    let [booked, lost, not_a_lead] = Outcome::ALL;
    let traits = [
        ChatTrait::Rating
            .sql(&format!("CASE extras.rating WHEN '{good}' THEN 1 WHEN '{bad}' THEN 2 ELSE 0 END")),
        ChatTrait::Outcome.sql(&format!(
            "CASE extras.outcome WHEN '{booked}' THEN 1 WHEN '{lost}' THEN 2 WHEN '{not_a_lead}' THEN 3 ELSE 0 END"
        )),
        ChatTrait::Step.sql(&response.funnel_step()),
        ChatTrait::Source.sql(&source_sql("extras.source")),
        ChatTrait::WasUrgent.sql("urgent_since IS NOT NULL OR extras.was_urgent IS TRUE"),
        ChatTrait::IsWaiting
            .sql(&format!("{at} IS NULL AND waiting_since IS NOT NULL AND status <> 'closed'")),
    ];

    let query = format!(
        "SELECT {traits} AS traits, CASE WHEN {at} IS NOT NULL THEN {by} END AS responder, \
         {times} AS times FROM {chats} GROUP BY 1, 2",
        traits = traits.join(" + "),
        times = times_sql(&response),
        chats = chats_sql(period),
    );
    decode_groups(diesel::sql_query(query).load(conn).await?)
}

pub(crate) async fn report_chat_times(
    conn: &mut Conn,
    period: &Period,
    counts_calls: bool,
) -> QueryResult<Vec<ReportChat>> {
    let response = FirstResponse::new(counts_calls, str::to_owned);
    let query =
        format!("SELECT {} FROM {} AND NOT {IS_STAFF_STARTED}", times_sql(&response), chats_sql(period));
    let times = sql::<Nullable<Text>>(&query).get_result(conn).await?;
    decode_groups(vec![ChatGroup { times, ..ChatGroup::default() }])
}

fn chats_sql(period: &Period) -> String {
    format!(
        "{FROM_SQL} LEFT JOIN chat_calls ON {IS_FIRST_CALL} WHERE {} AND extras.imported_at IS NULL",
        period_sql(period)
    )
}

fn times_sql(response: &FirstResponse) -> String {
    let started_s = seconds_sql("conversations.created_at");
    let no_wait = format!("CASE WHEN {NEEDED_NO_REPLY} THEN {NO_REPLY_NEEDED} ELSE {NO_RESPONSE} END");
    let wait_s = format!("CASE WHEN {} IS NULL THEN {no_wait} ELSE {} END", response.at, response.wait_s());
    format!("string_agg({started_s} || ' ' || {wait_s}, ',')")
}

fn decode_groups(groups: Vec<ChatGroup>) -> QueryResult<Vec<ReportChat>> {
    let mut chats = Vec::new();
    for group in groups {
        for times in group.times.iter().flat_map(|times| times.split(',')) {
            chats.push(group.chat(times).ok_or_else(|| DeserializationError("invalid report row".into()))?);
        }
    }
    Ok(chats)
}

pub(crate) async fn top_pages(conn: &mut Conn, period: &Period) -> QueryResult<Vec<(String, i64)>> {
    sql::<(Text, BigInt)>(&top_pages_sql(period)).load(conn).await
}

pub(crate) async fn text_usage(conn: &mut Conn, period: &Period) -> QueryResult<TextUsage> {
    let free = AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free());
    let [first, end] =
        <[i64; 2]>::from(period.seconds).map(|second| Timestamp::from_micros(second * 1_000_000));
    // With a join, PostgreSQL would read every delivery instead of only the period's.
    let provider =
        deliveries::table.filter(deliveries::id.eq(attempts::delivery_id)).select(deliveries::provider);
    let (messages, segments): (i64, Option<i64>) = attempts::table
        .filter(provider.single_value().ne_all(NON_SMS_PROVIDERS))
        .filter(attempts::started_at.ge(first).and(attempts::started_at.lt(end)))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(free)))
        .select((count_star(), sum(attempts::segments)))
        .get_result(conn)
        .await?;
    Ok(TextUsage { messages: messages.unsigned_abs(), segments: segments.unwrap_or(0).unsigned_abs() })
}

fn top_pages_sql(period: &Period) -> String {
    format!(
        "SELECT {PAGE_SQL} AS page, count(*) AS chats FROM conversations \
         WHERE page_url IS NOT NULL AND {} AND NOT {IS_IMPORTED} GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT {TOP_PAGES}",
        period_sql(period)
    )
}

/// The redundant `last_message_at` bound lets this use the inbox index, so ingest doesn't maintain another.
fn period_sql(period: &Period) -> String {
    let first = instant_sql(period.seconds.0);
    let end = instant_sql(period.seconds.1);
    format!(
        "conversations.last_message_at >= {first} AND conversations.created_at >= {first} AND conversations.created_at < {end} \
         AND NOT conversations.is_blocked \
         AND (conversations.last_seq > 1 OR conversations.id NOT IN (SELECT conversation_id FROM chat_calls WHERE started_chat))"
    )
}

/// The index of a chat's source.
fn source_sql(stored_source: &str) -> String {
    let cases = ChatSource::ALL.map(|source| format!("WHEN '{source}' THEN {}", source as u8));
    format!("CASE {stored_source} {} ELSE {} END", cases.join(" "), ChatSource::Website as u8)
}
