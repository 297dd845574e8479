//! Report queries. Totals and drill-downs share the same expressions, so they always agree.
//!
//! Only numbers and our own constants are interpolated into this SQL.

use std::fmt::Display;

use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::numbers::{CELLS_IN_DAY, Counted, HOURS_IN_CELL, Step, UNANSWERED_AFTER, Waited};
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::expression::BoxableExpression;
use diesel::sql_types::{BigInt, Bool, Integer, Text};
use diesel_async::RunQueryDsl;

use super::{Conn, Db, PAGE_SQL, instant_sql, seconds_sql, span_sql};
use crate::model::numbers::Tally;
use crate::schema::conversations;

pub(crate) const IS_IMPORTED: &str = "EXISTS (SELECT 1 FROM conversation_extras WHERE conversation_id = conversations.id AND imported_at IS NOT NULL)";

/// The index of a chat's funnel step. A bundled notice uses its bundle's delivery state.
pub(crate) const STEP: &str = "CASE WHEN conversations.first_reply_at IS NOT NULL THEN 4 \
    WHEN conversations.seen_by_agent > 0 OR conversations.assignee_id IS NOT NULL OR conversations.taker_id IS NOT NULL THEN 3 \
    ELSE (SELECT coalesce(max(CASE WHEN sent.state = 'delivered' OR sent.shown_at IS NOT NULL THEN 2 \
            WHEN sent.state IN ('accepted', 'sent', 'undelivered') THEN 1 END), 0) \
        FROM deliveries AS notice JOIN deliveries AS sent ON sent.id = coalesce(notice.told_with, notice.id) \
        WHERE notice.conversation_id = conversations.id AND notice.recipient_id IS NOT NULL) END";

pub(crate) async fn tally(conn: &mut Conn, counted: &Counted) -> QueryResult<Vec<Tally>> {
    let rating = format!(
        "CASE extras.rating WHEN '{}' THEN 0 WHEN '{}' THEN 1 ELSE 2 END",
        Rating::ALL[0],
        Rating::ALL[1]
    );
    // Grouping by one packed integer is faster than by four columns.
    let query = format!(
        "SELECT CAST({} * 1000 + {} * 100 + {STEP} * 10 + {rating} AS integer), count(*) \
         FROM conversations LEFT JOIN conversation_extras AS extras ON extras.conversation_id = conversations.id \
         WHERE {} AND extras.imported_at IS NULL GROUP BY 1",
        cell(counted),
        waited(counted),
        began(counted)
    );
    let rows: Vec<(i32, i64)> = sql::<(Integer, BigInt)>(&query).load(conn).await?;
    let read = |(key, chats): (i32, i64)| {
        let key = usize::try_from(key).ok()?;
        let (waited, step) = (*Waited::ALL.get(key / 100 % 10)?, *Step::ALL.get(key / 10 % 10)?);
        let rating = Rating::ALL.get(key % 10).copied();
        Some(Tally { cell: u8::try_from(key / 1000).ok()?, waited, step, rating, chats })
    };
    Ok(rows.into_iter().filter_map(read).collect())
}

pub(crate) async fn pages(conn: &mut Conn, counted: &Counted, limit: u8) -> QueryResult<Vec<(String, i64)>> {
    let query = format!(
        "SELECT {PAGE_SQL}, count(*) FROM conversations WHERE page_url IS NOT NULL AND {} AND NOT {IS_IMPORTED} \
         GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT {limit}",
        began(counted)
    );
    sql::<(Text, BigInt)>(&query).load(conn).await
}

/// Matches the chats counted in a report figure.
pub(crate) fn condition(
    counted: &Counted,
) -> Box<dyn BoxableExpression<conversations::table, Db, SqlType = Bool>> {
    let mut all = vec![began(counted), format!("NOT {IS_IMPORTED}")];
    if !counted.waited.is_empty() {
        all.push(format!(
            "{} IN ({})",
            waited(counted),
            listed(counted.waited.iter().map(|class| *class as u8))
        ));
    }
    all.extend(counted.cell.map(|wanted| format!("{} = {wanted}", cell(counted))));
    if counted.steps != (Step::Written..=Step::Answered) {
        all.push(format!(
            "{STEP} BETWEEN {} AND {}",
            *counted.steps.start() as u8,
            *counted.steps.end() as u8
        ));
    }
    if !counted.ratings.is_empty() {
        let ratings = listed(counted.ratings.iter().map(|rating| format!("'{rating}'")));
        all.push(format!("conversations.id IN (SELECT conversation_id FROM conversation_extras WHERE rating IN ({ratings}))"));
    }
    let all = all.join(" AND ");
    match counted.page.clone() {
        Some(page) => Box::new(sql::<Bool>(&format!("{all} AND {PAGE_SQL} = ")).bind::<Text, _>(page)),
        None => Box::new(sql::<Bool>(&all)),
    }
}

/// The redundant `last_message_at` bound lets this use the inbox index, so ingest doesn't maintain another.
fn began(counted: &Counted) -> String {
    let (first, end) = (instant_sql(counted.period.seconds.0), instant_sql(counted.period.seconds.1));
    format!(
        "conversations.last_message_at >= {first} AND conversations.created_at >= {first} AND conversations.created_at < {end} \
         AND NOT conversations.is_blocked"
    )
}

/// The index of a chat's response-time bucket.
fn waited(counted: &Counted) -> String {
    let long_ago = instant_sql(counted.now.minus(UNANSWERED_AFTER).as_micros() / 1_000_000);
    let within = Waited::ALL.into_iter().filter_map(|class| {
        let span = span_sql(class.up_to_s()?);
        Some(format!(
            "WHEN conversations.first_reply_at <= conversations.created_at + {span} THEN {} ",
            class as u8
        ))
    });
    let [longer, never, still] = [Waited::Longer, Waited::Never, Waited::Still].map(|class| class as u8);
    format!(
        "CASE {}WHEN conversations.first_reply_at IS NOT NULL THEN {longer} \
         WHEN conversations.created_at < {long_ago} THEN {never} ELSE {still} END",
        within.collect::<String>()
    )
}

fn cell(counted: &Counted) -> String {
    let offsets = counted.period.offsets().into_iter();
    let offset: String = offsets
        .map(|(offset, until)| {
            format!("WHEN conversations.created_at < {} THEN {offset} ", instant_sql(until))
        })
        .collect();
    let (length, of_day) = (u32::from(HOURS_IN_CELL) * 3_600, u32::from(CELLS_IN_DAY));
    // The Unix epoch was a Thursday.
    format!(
        "((({} + CASE {offset}END) / {length} + 3 * {of_day}) % (7 * {of_day}))",
        seconds_sql("conversations.created_at")
    )
}

fn listed(items: impl Iterator<Item = impl Display>) -> String {
    items.map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}
