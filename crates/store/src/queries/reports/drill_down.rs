//! Selects the chats behind a report figure.

use std::fmt::Display;

use deskbell_domain::reports::{
    CELLS_IN_DAY, FunnelStep, HOURS_IN_CELL, PageFilter, Period, ReportFilter, SLOW_AFTER, UNANSWERED_AFTER,
    WaitBucket, cutoff_s,
};
use diesel::dsl::sql;
use diesel::expression::BoxableExpression;
use diesel::sql_types::{Bool, Text};
use uuid::Uuid;

use super::{
    Db, FirstResponse, IS_FIRST_CALL, IS_IMPORTED, IS_STAFF_STARTED, NEEDED_NO_REPLY, PAGE_SQL, instant_sql,
    period_sql, seconds_sql, source_sql, top_pages_sql, uuid_sql,
};
use crate::schema::conversations;

const WAS_URGENT: &str = "conversations.urgent_since IS NOT NULL \
    OR conversations.id IN (SELECT conversation_id FROM conversation_extras WHERE was_urgent)";
const STORED_SOURCE: &str =
    "(SELECT source FROM conversation_extras WHERE conversation_id = conversations.id)";

pub(crate) fn condition(
    filter: &ReportFilter,
) -> Box<dyn BoxableExpression<conversations::table, Db, SqlType = Bool>> {
    let ReportFilter { period, waited, steps, ratings, responders, .. } = filter;
    let response = FirstResponse::new(filter.counts_calls, |column| {
        format!("(SELECT {column} FROM chat_calls WHERE {IS_FIRST_CALL} LIMIT 1)")
    });
    let FirstResponse { at, by } = &response;
    let step = response.funnel_step();

    let is = |condition: &str, wanted: bool| format!("{}({condition})", if wanted { "" } else { "NOT " });
    let conditions = [
        Some(format!("{} AND NOT {IS_IMPORTED}", period_sql(period))),
        (!filter.includes_staff_started).then(|| is(IS_STAFF_STARTED, false)),
        (!waited.is_empty()).then(|| {
            format!("{} IN ({})", wait_bucket_sql(filter, &response), join_commas(waited.iter().map(|bucket| *bucket as u8)))
        }),
        filter.cell.map(|wanted| format!("{} = {wanted}", heatmap_cell_sql(period))),
        (*steps != (FunnelStep::Written..=FunnelStep::Answered))
            .then(|| format!("{step} BETWEEN {} AND {}", *steps.start() as u8, *steps.end() as u8)),
        (!ratings.is_empty()).then(|| {
            let ratings = join_commas(ratings.iter().map(|rating| format!("'{rating}'")));
            format!("conversations.id IN (SELECT conversation_id FROM conversation_extras WHERE rating IN ({ratings}))")
        }),
        filter.is_slow.map(|wanted| is(&is_slow_sql(filter, &response), wanted)),
        filter.was_urgent.map(|wanted| is(WAS_URGENT, wanted)),
        filter.source.map(|wanted| format!("{} = {}", source_sql(STORED_SOURCE), wanted as u8)),
        (!responders.is_empty()).then(|| {
            let unknown = uuid_sql(Uuid::nil());
            let ids = join_commas(responders.iter().copied().map(uuid_sql));
            format!("{at} IS NOT NULL AND coalesce({by}, {unknown}) IN ({ids})")
        }),
    ];
    let conditions = conditions.into_iter().flatten().collect::<Vec<_>>().join(" AND ");

    match filter.page.clone() {
        Some(PageFilter::Exactly(page)) => {
            Box::new(sql::<Bool>(&format!("{conditions} AND {PAGE_SQL} = ")).bind::<Text, _>(page))
        }
        Some(PageFilter::Other) => Box::new(sql::<Bool>(&format!(
            "{conditions} AND (conversations.page_url IS NULL OR {PAGE_SQL} NOT IN (SELECT page FROM ({}) AS top))",
            top_pages_sql(period)
        ))),
        None => Box::new(sql::<Bool>(&conditions)),
    }
}

/// The index of a chat's response-time bucket, or null if it needed no reply.
fn wait_bucket_sql(filter: &ReportFilter, response: &FirstResponse) -> String {
    let at = &response.at;
    let wait_s = response.wait_s();
    let cutoff = instant_sql(cutoff_s(filter.now, UNANSWERED_AFTER));
    let within = WaitBucket::ALL.into_iter().filter_map(|bucket| {
        Some(format!("WHEN {wait_s} <= {} THEN {} ", bucket.upper_bound_s()?, bucket as u8))
    });
    let [longer, never, still] =
        [WaitBucket::Longer, WaitBucket::Never, WaitBucket::Still].map(|bucket| bucket as u8);
    format!(
        "CASE {}WHEN {at} IS NOT NULL THEN {longer} \
         WHEN {NEEDED_NO_REPLY} THEN NULL WHEN conversations.created_at < {cutoff} THEN {never} ELSE {still} END",
        within.collect::<String>()
    )
}

fn is_slow_sql(filter: &ReportFilter, response: &FirstResponse) -> String {
    let wait_s = response.wait_s();
    let cutoff = instant_sql(cutoff_s(filter.now, SLOW_AFTER));
    format!(
        "coalesce({wait_s} > {}, conversations.created_at < {cutoff} AND NOT {NEEDED_NO_REPLY})",
        SLOW_AFTER.as_secs()
    )
}

/// Matches [`Period::cell_at`].
fn heatmap_cell_sql(period: &Period) -> String {
    let offset: String = period
        .offsets()
        .iter()
        .map(|(offset, until)| {
            format!("WHEN conversations.created_at < {} THEN {offset} ", instant_sql(*until))
        })
        .collect();
    let length = u32::from(HOURS_IN_CELL) * 3_600;
    let cells_per_day = u32::from(CELLS_IN_DAY);
    format!(
        "((({} + CASE {offset}END) / {length} + 3 * {cells_per_day}) % (7 * {cells_per_day}))",
        seconds_sql("conversations.created_at")
    )
}

fn join_commas(items: impl Iterator<Item = impl Display>) -> String {
    items.map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}
