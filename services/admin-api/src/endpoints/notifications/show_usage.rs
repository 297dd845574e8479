//! Days are in the business's time zone. Texts with an unknown status count as sent, as they do for the daily
//! limit.

use actix_web::web::{Data, Json};
use deskbell_domain::Timestamp;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_http::Problem;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::Serialize;
use utoipa::ToSchema;

use crate::state::AppState;
use crate::view::cost::Cost;

const DAYS: i64 = 30;

/// SMS usage and costs.
#[derive(Serialize, ToSchema)]
pub(crate) struct Usage {
    today: TodayUsage,
    month: MonthUsage,
    /// Daily usage for the last 30 days, including today, oldest first.
    days: Vec<DayUsage>,
    /// The price per SMS segment. If no price is set, this and all costs are null.
    price_per_segment: Option<Cost>,
}

/// Usage since midnight in the business's time zone.
#[derive(Serialize, ToSchema)]
pub(crate) struct TodayUsage {
    segments: u64,
    /// The portion of `segments` sent to customers.
    customer_segments: u64,
    /// The daily limit on segments sent to recipients.
    cap_segments: u32,
    /// The daily limit on segments sent to customers.
    customer_cap_segments: u32,
    cost: Option<Cost>,
}

/// Usage for the month to date.
#[derive(Serialize, ToSchema)]
pub(crate) struct MonthUsage {
    segments: u64,
    /// The portion of `segments` sent to customers.
    customer_segments: u64,
    cost: Option<Cost>,
}

/// Usage for one calendar day.
#[derive(Serialize, ToSchema)]
pub(crate) struct DayUsage {
    #[schema(value_type = String, format = Date, example = "2026-05-28")]
    date: Date,
    segments: u64,
    cost: Option<Cost>,
}

/// Get usage and costs
#[utoipa::path(get, path = "/api/v1/notifications/spend", operation_id = "get_usage",
    responses((status = 200, description = "Usage for today, this month, and the last 30 days.",
        body = Usage))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<Usage>, Problem> {
    let settings = state.store.settings().await?.settings;
    let today = settings.day_at(state.now()).number;
    let month_start = today + 1 - i64::from(date_of(today).map_err(Problem::internal)?.day());
    let listed_from = today + 1 - DAYS;

    let sent = state.store.segments_by_day(month_start.min(listed_from), None, &settings).await?;
    let to_customers = state.store.segments_by_day(month_start, Some(&NoticeKind::TO_CUSTOMERS), &settings);
    let to_customers = to_customers.await?;

    let segments_on = |day| sent.get(&day).copied().unwrap_or(0);
    let in_month = sent.range(month_start..).map(|(_, segments)| segments).sum();
    let usage_on = |day| -> Result<DayUsage, jiff::Error> {
        Ok(DayUsage {
            date: date_of(day)?,
            segments: segments_on(day),
            cost: Cost::for_segments(segments_on(day), &settings),
        })
    };

    Ok(Json(Usage {
        today: TodayUsage {
            segments: segments_on(today),
            cap_segments: settings.daily_cap_segments,
            customer_segments: to_customers.get(&today).copied().unwrap_or(0),
            customer_cap_segments: settings.customer_texts.daily_cap_segments,
            cost: Cost::for_segments(segments_on(today), &settings),
        },
        month: MonthUsage {
            segments: in_month,
            customer_segments: to_customers.range(month_start..).map(|(_, segments)| segments).sum(),
            cost: Cost::for_segments(in_month, &settings),
        },
        days: (listed_from..=today).map(usage_on).collect::<Result<_, _>>().map_err(Problem::internal)?,
        price_per_segment: Cost::for_segments(1, &settings),
    }))
}

/// `day` counts from 1970-01-01.
fn date_of(day: i64) -> Result<Date, jiff::Error> {
    let midnight = jiff::Timestamp::from_microsecond(Timestamp::from_utc_day(day).as_micros())?;
    Ok(midnight.to_zoned_datetime(TimeZone::UTC).date())
}
