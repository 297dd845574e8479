use std::collections::BTreeMap;
use std::time::Duration;

use actix_web::web::{Data, Json};
use deskbell_domain::Timestamp;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::reports::{CELLS_IN_DAY, FunnelStep, HOURS_IN_CELL, Period, ReportFilter, WaitBucket};
use deskbell_domain::settings::NotificationSettings;
use deskbell_http::{Problem, QueryParams};
use deskbell_store::model::report::ReportBucket;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use validator::Validate;

use crate::state::AppState;
use crate::view::cost::Cost;

const TOP_PAGES: u8 = 5;
const LOCK_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Deserialize, IntoParams, Validate)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct ReportQuery {
    /// The number of days to report on, including today, in the business's time zone. From 1 to 366. Defaults
    /// to 30.
    #[validate(range(min = 1, max = 366))]
    days: Option<u16>,
}

/// Metrics for chats that started in a date range, excluding blocked and imported chats. Use
/// `GET /api/v1/conversations` to list the chats behind each metric.
#[derive(Serialize, ToSchema)]
#[schema(as = Numbers)]
pub(crate) struct Report {
    #[schema(value_type = String, format = Date, example = "2026-11-23")]
    from: Date,
    /// The last day of the range, which is always today.
    #[schema(value_type = String, format = Date, example = "2026-12-22")]
    to: Date,
    chats: i64,
    /// Chat counts for every response time bucket, fastest first.
    waited: Vec<ResponseTimeCount>,
    /// Chat counts by time of week. Includes only windows in which a chat started.
    cells: Vec<CellCount>,
    /// Chat counts for every step, in order.
    steps: Vec<StepCount>,
    texts: TextCount,
    /// The five pages with the most chats.
    pages: Vec<PageCount>,
    ratings: RatingCount,
}

/// The number of chats in a first response time bucket.
#[derive(Serialize, ToSchema)]
#[schema(as = WaitedCount)]
struct ResponseTimeCount {
    waited: WaitBucket,
    /// The bucket's upper limit in seconds, if it has one.
    #[schema(required = true)]
    up_to_s: Option<u32>,
    chats: i64,
}

/// Chat counts for a three-hour window of the week, in the business's time zone.
#[derive(Serialize, ToSchema)]
struct CellCount {
    /// The day of the week, where 1 is Monday.
    weekday: u8,
    /// The first hour of the window: 0, 3, and so on up to 21.
    hour: u8,
    chats: i64,
    /// The number of chats whose `waited` is `hour`, `day`, `longer`, or `never`.
    over_15_min: i64,
}

/// Chat counts for one step of the funnel.
#[derive(Serialize, ToSchema)]
struct StepCount {
    step: FunnelStep,
    /// The number of chats that reached this step or a later one.
    reached: i64,
    /// The number of chats that stopped at this step.
    stopped: i64,
}

/// SMS usage for the date range, across all types of texts.
#[derive(Serialize, ToSchema)]
struct TextCount {
    segments: u64,
    /// The total cost. Null if no price is set.
    #[schema(required = true)]
    cost: Option<Cost>,
}

/// The number of chats that started on a page.
#[derive(Serialize, ToSchema)]
struct PageCount {
    /// The page URL, without the query string or fragment. This is untrusted input, so render it as plain
    /// text.
    page: String,
    chats: i64,
}

/// Customer rating totals.
#[derive(Serialize, ToSchema)]
struct RatingCount {
    good: i64,
    bad: i64,
}

/// Get a report
///
/// Returns metrics for recent chats. Metrics are calculated on each request, so they exclude deleted chats.
#[utoipa::path(get, path = "/api/v1/numbers", operation_id = "show_numbers", tag = "numbers",
    params(ReportQuery), responses((status = 200, description = "The report.", body = Report))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    QueryParams(ReportQuery { days }): QueryParams<ReportQuery>,
) -> Result<Json<Report>, Problem> {
    let guard = tokio::time::timeout(LOCK_TIMEOUT, state.limits.report_lock.lock()).await;
    let (store, _guard) = (&state.store, guard.map_err(|_| Problem::too_many_requests(LOCK_TIMEOUT))?);
    let settings = store.settings().await?.settings;
    let period = Period::last_days(days.unwrap_or(30), settings.local_time_zone(), state.now());
    let filter = ReportFilter::all(
        period.ok_or_else(|| Problem::internal("system time is out of range"))?,
        state.now(),
    );
    let first_day = settings.day_at(Timestamp::from_micros(filter.period.seconds.0 * 1_000_000)).number;
    let (tally, pages, by_day) = tokio::try_join!(
        store.report_buckets(&filter),
        store.top_pages(&filter, TOP_PAGES),
        store.segments_by_day(first_day, None, &settings)
    )?;
    let sum = |predicate: &dyn Fn(&ReportBucket) -> bool| {
        tally.iter().filter(|row| predicate(row)).map(|row| row.chats).sum()
    };
    let rated = |rating| sum(&|row| row.rating == Some(rating));
    let waited = |waited: WaitBucket| ResponseTimeCount {
        waited,
        up_to_s: waited.upper_bound_s(),
        chats: sum(&|row| row.waited == waited),
    };
    let step = |step| StepCount {
        step,
        reached: sum(&|row| row.step >= step),
        stopped: sum(&|row| row.step == step),
    };
    Ok(Json(Report {
        from: filter.period.from,
        to: filter.period.to,
        chats: sum(&|_| true),
        waited: WaitBucket::ALL.map(waited).into(),
        cells: cells(&tally),
        steps: FunnelStep::ALL.map(step).into(),
        texts: texts(by_day.values().sum(), &settings),
        pages: pages.into_iter().map(|(page, chats)| PageCount { page, chats }).collect(),
        ratings: RatingCount { good: rated(Rating::Good), bad: rated(Rating::Bad) },
    }))
}

fn texts(segments: u64, settings: &NotificationSettings) -> TextCount {
    TextCount { segments, cost: Cost::for_segments(segments, settings) }
}

fn cells(tally: &[ReportBucket]) -> Vec<CellCount> {
    let mut cells = BTreeMap::new();
    for &ReportBucket { cell, waited, chats, .. } in tally {
        let (weekday, hour) = (cell / CELLS_IN_DAY + 1, cell % CELLS_IN_DAY * HOURS_IN_CELL);
        let count = cells.entry(cell).or_insert(CellCount { weekday, hour, chats: 0, over_15_min: 0 });
        count.chats += chats;
        count.over_15_min += if waited.is_over_15_minutes() { chats } else { 0 };
    }
    cells.into_values().collect()
}
