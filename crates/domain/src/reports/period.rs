//! Date ranges in the business's time zone.

use jiff::ToSpan as _;
use jiff::civil::{Date, Time, Weekday};
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};

use super::{CELLS_IN_DAY, HOURS_IN_CELL};
use crate::time::Timestamp;

/// The length of each point in a report's series.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray), schema(as = ReportInterval))]
pub enum Interval {
    /// One calendar day.
    Day,
    /// Monday to Sunday. The first and last weeks can be shorter.
    Week,
}

/// An inclusive range of days in the business's time zone.
#[derive(Clone, Debug)]
pub struct Period {
    pub from: Date,
    pub to: Date,
    /// The start (inclusive) and end (exclusive) in Unix seconds.
    pub seconds: (i64, i64),
    zone: TimeZone,
    offsets: Vec<(i32, i64)>,
}

impl Period {
    /// Returns `None` unless the dates are in order and in this century.
    pub fn new(from: Date, to: Date, zone: TimeZone) -> Option<Self> {
        (from <= to && from.year() >= 2000 && to.year() < 2100).then(|| Self::between(from, to, zone))
    }

    /// The last `days` days, including today.
    pub fn last_days(days: u16, zone: TimeZone, now: Timestamp) -> Option<Self> {
        let today = local_date(now, &zone)?;
        Self::new(today.checked_sub((i32::from(days) - 1).days()).ok()?, today, zone)
    }

    /// The month that contains `day`, up to today. Returns `None` for a future month.
    pub fn month(day: Date, zone: TimeZone, now: Timestamp) -> Option<Self> {
        Self::new(day.first_of_month(), day.last_of_month().min(local_date(now, &zone)?), zone)
    }

    /// The same number of days, ending the day before this period.
    pub fn preceding(&self) -> Self {
        Self::between(self.from - self.days().days(), self.from - 1.day(), self.zone.clone())
    }

    /// The month before a [`Self::month`]. An unfinished month is compared with the same days of that month.
    pub fn preceding_month(&self) -> Self {
        let to = if self.to == self.to.last_of_month() { self.from - 1.day() } else { self.to - 1.month() };
        Self::between(to.first_of_month(), to, self.zone.clone())
    }

    pub fn days(&self) -> i32 {
        (self.to - self.from).get_days() + 1
    }

    /// Consecutive days or weeks that cover this period exactly.
    pub fn split(&self, interval: Interval) -> Vec<Self> {
        let days: Vec<Date> = self.from.series(1.day()).take_while(|day| *day <= self.to).collect();
        days.chunk_by(|_, next| interval == Interval::Week && next.weekday() != Weekday::Monday)
            .map(|days| Self::between(days[0], days[days.len() - 1], self.zone.clone()))
            .collect()
    }

    /// The period's UTC offsets in seconds, each with the Unix time at which it ends.
    pub fn offsets(&self) -> &[(i32, i64)] {
        &self.offsets
    }

    /// The three-hour slot of the week that contains a Unix time in this period. Monday at midnight is 0.
    pub fn cell_at(&self, second: i64) -> u8 {
        let offset = self.offsets.iter().find(|(_, until)| second < *until).map_or(0, |(offset, _)| *offset);
        let slot = (second + i64::from(offset)) / (i64::from(HOURS_IN_CELL) * 3_600);
        let cells_in_day = i64::from(CELLS_IN_DAY);
        // The Unix epoch was a Thursday.
        (slot + 3 * cells_in_day).rem_euclid(7 * cells_in_day) as u8
    }

    fn between(from: Date, to: Date, zone: TimeZone) -> Self {
        let midnight =
            |day: Date| zone.to_timestamp(day.to_datetime(Time::MIN)).expect("the date is near this century");
        let first = midnight(from);
        let end = midnight(to + 1.day());
        let mut offsets = Vec::new();
        let mut offset = zone.to_offset(first);
        for change in zone.following(first).take_while(|change| change.timestamp() < end) {
            offsets.push((offset.seconds(), change.timestamp().as_second()));
            offset = change.offset();
        }
        offsets.push((offset.seconds(), end.as_second()));
        Self { from, to, seconds: (first.as_second(), end.as_second()), zone, offsets }
    }
}

fn local_date(now: Timestamp, zone: &TimeZone) -> Option<Date> {
    Some(zone.to_datetime(jiff::Timestamp::from_microsecond(now.as_micros()).ok()?).date())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dates(period: &Period) -> String {
        format!("{}..{}", period.from, period.to)
    }

    #[test]
    fn period_spans_whole_days_across_dst_change() {
        let zone = TimeZone::get("Europe/Berlin").unwrap();
        let week = Period::last_days(7, zone.clone(), "2026-10-26T23:30:00Z".parse().unwrap()).unwrap();
        assert_eq!(dates(&week), "2026-10-21..2026-10-27");
        let (first, end) = week.seconds;
        assert_eq!(end - first, 7 * 86_400 + 3_600);
        assert_eq!(week.offsets(), [(7_200, first + 4 * 86_400 + 3 * 3_600), (3_600, end)]);
        assert_eq!(dates(&week.preceding()), "2026-10-14..2026-10-20");
        let weeks: Vec<String> = week.split(Interval::Week).iter().map(dates).collect();
        assert_eq!(weeks, ["2026-10-21..2026-10-25", "2026-10-26..2026-10-27"]);
        assert!(Period::new(week.to, week.from, zone).is_none());
    }

    #[test]
    fn month_is_compared_with_the_same_days_of_the_month_before() {
        let now = "2027-03-30T12:00:00Z".parse().unwrap();
        let month = |day: &str| Period::month(day.parse().unwrap(), TimeZone::UTC, now);
        for (day, expected, preceding) in [
            ("2027-03-01", "2027-03-01..2027-03-30", "2027-02-01..2027-02-28"),
            ("2027-02-01", "2027-02-01..2027-02-28", "2027-01-01..2027-01-31"),
            ("2000-01-01", "2000-01-01..2000-01-31", "1999-12-01..1999-12-31"),
        ] {
            let month = month(day).unwrap();
            assert_eq!([dates(&month), dates(&month.preceding_month())], [expected, preceding]);
        }
        assert!(month("2027-04-01").is_none());
    }
}
