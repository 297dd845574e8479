//! Report queries. The domain aggregates the chats, and [`condition`] lists the chats behind each figure.
//!
//! Only numbers and our own constants are interpolated into this SQL.

mod drill_down;
mod first_response;

use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::delivery::{AttemptOutcome, NON_SMS_PROVIDERS};
use deskbell_domain::incoming_calls::{ANSWERED_CALL, MISSED_CALL_PREFIX};
use deskbell_domain::reports::{ChatSource, FunnelStep, Period, ReportChat, TOP_PAGES};
use deskbell_domain::{Timestamp, UserId};
use diesel::dsl::{count_star, sql, sum};
use diesel::prelude::*;
use diesel::result::Error::DeserializationError;
use diesel::sql_types::{BigInt, Integer, Nullable, Text};
use uuid::Uuid;

use super::{Conn, Db, PAGE_SQL, instant_sql, seconds_sql, uuid_sql, wait_sql};
use crate::model::report::TextUsage;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries};
use crate::sql::Id;

pub(crate) use drill_down::condition;
pub(crate) use first_response::FirstResponse;
use first_response::IS_FIRST_CALL;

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
    let step = response.funnel_step();
    let [good, bad] = Rating::ALL;
    // One decimal digit each. Grouping by one integer is faster than by five columns.
    let traits = format!(
        "CAST(CASE extras.rating WHEN '{good}' THEN 0 WHEN '{bad}' THEN 1 ELSE 2 END \
         + 10 * {step} + 100 * {} \
         + CASE WHEN urgent_since IS NOT NULL OR extras.was_urgent THEN 1000 ELSE 0 END \
         + CASE WHEN {at} IS NULL AND waiting_since IS NOT NULL AND status <> 'closed' THEN 10000 ELSE 0 END \
         AS integer)",
        source_sql("extras.source")
    );
    let responder = format!("CASE WHEN {at} IS NOT NULL THEN {by} END");
    load_chats(conn, period, &response, &format!("{traits}, {responder}"), "GROUP BY 1, 2").await
}

pub(crate) async fn report_chat_times(
    conn: &mut Conn,
    period: &Period,
    counts_calls: bool,
) -> QueryResult<Vec<ReportChat>> {
    let response = FirstResponse::new(counts_calls, str::to_owned);
    load_chats(
        conn,
        period,
        &response,
        &format!("2, {}", uuid_sql(Uuid::nil())),
        &format!("AND NOT {IS_STAFF_STARTED}"),
    )
    .await
}

/// Each group's times arrive as one string. A row per chat would take several times the memory.
async fn load_chats(
    conn: &mut Conn,
    period: &Period,
    response: &FirstResponse,
    group_columns: &str,
    last_clause: &str,
) -> QueryResult<Vec<ReportChat>> {
    let query = format!(
        "SELECT {group_columns}, string_agg({} || ' ' || coalesce({}, -1), ',') \
         FROM {FROM_SQL} LEFT JOIN chat_calls ON {IS_FIRST_CALL} WHERE {} AND extras.imported_at IS NULL {last_clause}",
        seconds_sql("conversations.created_at"),
        response.wait_s(),
        period_sql(period)
    );
    let groups: Vec<(i32, Option<UserId>, Option<String>)> =
        sql::<(Integer, Nullable<Id>, Nullable<Text>)>(&query).load(conn).await?;
    let mut chats = Vec::new();
    for (traits, responder, times) in groups {
        let responder = responder.map_or(Uuid::nil(), UserId::as_uuid);
        for times in times.iter().flat_map(|times| times.split(',')) {
            let chat = decode_chat(traits.unsigned_abs() as usize, responder, times);
            chats.push(chat.ok_or_else(|| DeserializationError("invalid report row".into()))?);
        }
    }
    Ok(chats)
}

fn decode_chat(traits: usize, responder: Uuid, times: &str) -> Option<ReportChat> {
    let digit = |place: usize| traits / place % 10;
    let (started_s, wait_s) = times.split_once(' ')?;
    Some(ReportChat {
        started_s: started_s.parse().ok()?,
        wait_s: wait_s.parse().ok(),
        responder,
        rating: Rating::ALL.get(digit(1)).copied(),
        step: *FunnelStep::ALL.get(digit(10))?,
        source: *ChatSource::ALL.get(digit(100))?,
        was_urgent: digit(1_000) == 1,
        is_waiting: digit(10_000) == 1,
    })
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

/// The index of a chat's source. Texts and calls have no page, which saves most lookups.
fn source_sql(stored_source: &str) -> String {
    let [website, text, call, form, staff] = ChatSource::ALL.map(|source| source as u8);
    format!(
        "CASE WHEN {stored_source} = 'form' THEN {form} WHEN {stored_source} = 'staff' THEN {staff} \
         WHEN conversations.page_url IS NOT NULL THEN {website} ELSE coalesce(( \
            SELECT CASE WHEN {} THEN {call} ELSE {text} END FROM messages \
            WHERE conversation_id = conversations.id AND seq = 1 AND via IS NOT NULL), {website}) END",
        is_call_sql()
    )
}

/// Matches `MessageChannel::decode`, for a message that came by phone.
pub(crate) fn is_call_sql() -> String {
    let length = MISSED_CALL_PREFIX.len();
    format!("(substr(body, 1, {length}) = '{MISSED_CALL_PREFIX}' OR body = '{ANSWERED_CALL}')")
}
