//! Report queries. Totals and drill-downs share the same expressions, so they always agree.
//!
//! Only numbers and our own constants are interpolated into this SQL.

use std::fmt::Display;

use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::reports::{
    CELLS_IN_DAY, FunnelStep, HOURS_IN_CELL, ReportFilter, UNANSWERED_AFTER, WaitBucket,
};
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::expression::BoxableExpression;
use diesel::sql_types::{BigInt, Bool, Integer, Text};
use diesel_async::RunQueryDsl;

use super::{Conn, Db, PAGE_SQL, instant_sql, interval_sql, seconds_sql};
use crate::model::report::ReportBucket;
use crate::schema::conversations;

pub(crate) const IS_IMPORTED: &str = "EXISTS (SELECT 1 FROM conversation_extras WHERE conversation_id = conversations.id AND imported_at IS NOT NULL)";

/// The index of a chat's funnel step. A bundled notice uses its bundle's delivery state.
pub(crate) const FUNNEL_STEP_SQL: &str = "CASE WHEN conversations.first_reply_at IS NOT NULL THEN 4 \
    WHEN conversations.seen_by_agent > 0 OR conversations.assignee_id IS NOT NULL OR conversations.taker_id IS NOT NULL THEN 3 \
    ELSE (SELECT coalesce(max(CASE WHEN sent.state = 'delivered' OR sent.shown_at IS NOT NULL THEN 2 \
            WHEN sent.state IN ('accepted', 'sent', 'undelivered') THEN 1 END), 0) \
        FROM deliveries AS notice JOIN deliveries AS sent ON sent.id = coalesce(notice.told_with, notice.id) \
        WHERE notice.conversation_id = conversations.id AND notice.recipient_id IS NOT NULL) END";

pub(crate) async fn report_buckets(conn: &mut Conn, filter: &ReportFilter) -> QueryResult<Vec<ReportBucket>> {
    let rating = format!(
        "CASE extras.rating WHEN '{}' THEN 0 WHEN '{}' THEN 1 ELSE 2 END",
        Rating::ALL[0],
        Rating::ALL[1]
    );
    // Grouping by one packed integer is faster than by four columns.
    let query = format!(
        "SELECT CAST({} * 1000 + {} * 100 + {FUNNEL_STEP_SQL} * 10 + {rating} AS integer), count(*) \
         FROM conversations LEFT JOIN conversation_extras AS extras ON extras.conversation_id = conversations.id \
         WHERE {} AND extras.imported_at IS NULL GROUP BY 1",
        heatmap_cell_sql(filter),
        wait_bucket_sql(filter),
        period_sql(filter)
    );
    let rows: Vec<(i32, i64)> = sql::<(Integer, BigInt)>(&query).load(conn).await?;
    let decode = |(key, chats): (i32, i64)| {
        let key = usize::try_from(key).ok()?;
        let (wait_bucket, step) =
            (*WaitBucket::ALL.get(key / 100 % 10)?, *FunnelStep::ALL.get(key / 10 % 10)?);
        let rating = Rating::ALL.get(key % 10).copied();
        Some(ReportBucket { cell: u8::try_from(key / 1000).ok()?, waited: wait_bucket, step, rating, chats })
    };
    Ok(rows.into_iter().filter_map(decode).collect())
}

pub(crate) async fn top_pages(
    conn: &mut Conn,
    filter: &ReportFilter,
    limit: u8,
) -> QueryResult<Vec<(String, i64)>> {
    let query = format!(
        "SELECT {PAGE_SQL}, count(*) FROM conversations WHERE page_url IS NOT NULL AND {} AND NOT {IS_IMPORTED} \
         GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT {limit}",
        period_sql(filter)
    );
    sql::<(Text, BigInt)>(&query).load(conn).await
}

/// Matches the chats counted in a report figure.
pub(crate) fn condition(
    filter: &ReportFilter,
) -> Box<dyn BoxableExpression<conversations::table, Db, SqlType = Bool>> {
    let mut conditions = vec![period_sql(filter), format!("NOT {IS_IMPORTED}")];
    if !filter.waited.is_empty() {
        conditions.push(format!(
            "{} IN ({})",
            wait_bucket_sql(filter),
            join_commas(filter.waited.iter().map(|bucket| *bucket as u8))
        ));
    }
    conditions.extend(filter.cell.map(|wanted| format!("{} = {wanted}", heatmap_cell_sql(filter))));
    if filter.steps != (FunnelStep::Written..=FunnelStep::Answered) {
        conditions.push(format!(
            "{FUNNEL_STEP_SQL} BETWEEN {} AND {}",
            *filter.steps.start() as u8,
            *filter.steps.end() as u8
        ));
    }
    if !filter.ratings.is_empty() {
        let ratings = join_commas(filter.ratings.iter().map(|rating| format!("'{rating}'")));
        conditions.push(format!("conversations.id IN (SELECT conversation_id FROM conversation_extras WHERE rating IN ({ratings}))"));
    }
    let conditions = conditions.join(" AND ");
    match filter.page.clone() {
        Some(page) => Box::new(sql::<Bool>(&format!("{conditions} AND {PAGE_SQL} = ")).bind::<Text, _>(page)),
        None => Box::new(sql::<Bool>(&conditions)),
    }
}

/// The redundant `last_message_at` bound lets this use the inbox index, so ingest doesn't maintain another.
fn period_sql(filter: &ReportFilter) -> String {
    let (first, end) = (instant_sql(filter.period.seconds.0), instant_sql(filter.period.seconds.1));
    format!(
        "conversations.last_message_at >= {first} AND conversations.created_at >= {first} AND conversations.created_at < {end} \
         AND NOT conversations.is_blocked"
    )
}

/// The index of a chat's response-time bucket.
fn wait_bucket_sql(filter: &ReportFilter) -> String {
    let cutoff = instant_sql(filter.now.minus(UNANSWERED_AFTER).as_micros() / 1_000_000);
    let within = WaitBucket::ALL.into_iter().filter_map(|bucket| {
        let span = interval_sql(bucket.upper_bound_s()?);
        Some(format!(
            "WHEN conversations.first_reply_at <= conversations.created_at + {span} THEN {} ",
            bucket as u8
        ))
    });
    let [longer, never, still] =
        [WaitBucket::Longer, WaitBucket::Never, WaitBucket::Still].map(|bucket| bucket as u8);
    format!(
        "CASE {}WHEN conversations.first_reply_at IS NOT NULL THEN {longer} \
         WHEN conversations.created_at < {cutoff} THEN {never} ELSE {still} END",
        within.collect::<String>()
    )
}

fn heatmap_cell_sql(filter: &ReportFilter) -> String {
    let offsets = filter.period.offsets().into_iter();
    let offset: String = offsets
        .map(|(offset, until)| {
            format!("WHEN conversations.created_at < {} THEN {offset} ", instant_sql(until))
        })
        .collect();
    let (length, cells_per_day) = (u32::from(HOURS_IN_CELL) * 3_600, u32::from(CELLS_IN_DAY));
    // The Unix epoch was a Thursday.
    format!(
        "((({} + CASE {offset}END) / {length} + 3 * {cells_per_day}) % (7 * {cells_per_day}))",
        seconds_sql("conversations.created_at")
    )
}

fn join_commas(items: impl Iterator<Item = impl Display>) -> String {
    items.map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}
