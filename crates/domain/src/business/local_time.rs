//! Dates and times in the business's time zone.

use std::time::Duration;

use jiff::civil::date;
use jiff::tz::TimeZone;

use crate::phone::Country;
use crate::time::Timestamp;

/// Countries with a 12-hour clock: those whose first choice is `h` in CLDR's `timeData`.
const TWELVE_HOUR_COUNTRIES: &str = "AE AG AL AR AS AU BB BD BH BM BN BO BS BT CA CL CO CR CU CY DJ DM DO DZ EC EG EH ER ET \
    FJ FM GD GH GM GR GT GU GY HK HN IN IQ JM JO KH KI KN KP KR KW KY LB LC LR LS LY MH MO MP MR MW MX MY NA NI NZ \
    OM PA PE PG PH PK PR PS PW PY QA SA SB SD SG SL SO SS SV SY SZ TC TD TN TO TT TW UM US UY VC VE VG VI VU WS YE ZM";

const DAY: Duration = Duration::from_secs(86_400);

/// Midnight to midnight in the business's time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LocalDay {
    /// The date, in days since 1970-01-01.
    pub number: i64,
    pub ends_at: Timestamp,
}

impl LocalDay {
    /// Falls back to the UTC day if the instant is outside the calendar's range.
    pub fn at(at: Timestamp, zone: &TimeZone) -> Self {
        let utc = || Self { number: at.utc_day(), ends_at: Timestamp::from_utc_day(at.utc_day() + 1) };
        let local = || {
            let now = jiff::Timestamp::from_microsecond(at.as_micros())?.to_zoned_datetime(zone.clone());
            let days = now.date().since(date(1970, 1, 1))?.get_days();
            let ends_at = now.tomorrow()?.start_of_day()?.timestamp().as_microsecond();
            Ok::<_, jiff::Error>(Self { number: days.into(), ends_at: Timestamp::from_micros(ends_at) })
        };
        local().unwrap_or_else(|_| utc())
    }
}

/// Formats times using the business's time zone and its country's 12- or 24-hour clock.
#[derive(Clone, Debug)]
pub struct BusinessClock {
    now: Timestamp,
    zone: TimeZone,
    country: Country,
    shows_zone: bool,
}

impl BusinessClock {
    pub const fn new(zone: TimeZone, country: Country, now: Timestamp) -> Self {
        Self { now, zone, country, shows_zone: false }
    }

    /// Formats times as "2:02 PM PST", for readers who may be in another time zone.
    #[must_use]
    pub fn with_zone_label(self) -> Self {
        Self { shows_zone: true, ..self }
    }

    pub fn country(&self) -> Country {
        self.country
    }

    /// Includes the date unless it's today: "19 Dec, 21:40". Falls back to UTC, with a label, if the time
    /// zone is unknown.
    pub fn format_time(&self, at: Timestamp) -> String {
        let local = |at: Timestamp| {
            jiff::Timestamp::from_microsecond(at.as_micros())
                .map(|at| at.to_zoned_datetime(self.zone.clone()).date())
        };
        let is_today = matches!((local(at), local(self.now)), (Ok(at), Ok(now)) if at == now);
        self.format(at, if is_today { "" } else { self.date_format() })
    }

    /// Formats a past time, with the date only if it is 24 hours ago or more: just "21:40" the next morning.
    pub fn format_past(&self, at: Timestamp) -> String {
        self.format(at, if self.now.since(at) < DAY { "" } else { self.date_format() })
    }

    /// "Mon 9 Feb, 08:00". A weekday alone could be today or next week.
    pub fn format_future(&self, at: Timestamp) -> String {
        self.format(at, &format!("%a {}", self.date_format()))
    }

    /// `2026-12-22 14:01:00`, which spreadsheets parse in every locale.
    pub fn format_for_csv(&self, at: Timestamp) -> String {
        let Ok(local) = jiff::Timestamp::from_microsecond(at.as_micros()) else { return at.to_string() };
        local.to_zoned_datetime(self.zone.clone()).strftime("%Y-%m-%d %H:%M:%S").to_string()
    }

    /// Language-neutral date and time: "2026-12-22 14:01".
    pub fn format_with_date(&self, at: Timestamp) -> String {
        self.format(at, "%Y-%m-%d ")
    }

    /// Parses a local time such as `2026-12-27T03:00`.
    pub fn parse_local(&self, local: &str) -> Option<Timestamp> {
        let local: jiff::civil::DateTime = local
            .parse()
            .ok()
            .filter(|local: &jiff::civil::DateTime| (2000..2100).contains(&local.year()))?;
        Some(Timestamp::from_micros(self.zone.to_timestamp(local).ok()?.as_microsecond()))
    }

    fn date_format(&self) -> &'static str {
        if matches!(self.country.code(), "US" | "CA" | "PH" | "PR") { "%b %-d, " } else { "%-d %b, " }
    }

    fn format(&self, at: Timestamp, day: &str) -> String {
        let Ok(local) = jiff::Timestamp::from_microsecond(at.as_micros()) else { return at.to_string() };
        let has_twelve_hours = TWELVE_HOUR_COUNTRIES.split(' ').any(|code| code == self.country.code());
        let time = if has_twelve_hours { "%-I:%M %p" } else { "%H:%M" };
        let zone = if self.shows_zone || self.zone == TimeZone::UTC { " %Z" } else { "" };
        local.to_zoned_datetime(self.zone.clone()).strftime(&format!("{day}{time}{zone}")).to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn clock(zone: &str, country: &str) -> BusinessClock {
        let now = "2026-03-02T07:30:00Z".parse().unwrap();
        BusinessClock::new(TimeZone::get(zone).unwrap(), country.parse().unwrap(), now)
    }

    #[test]
    fn zone_label_follows_daylight_saving_time() {
        let clock = clock("America/Los_Angeles", "US").with_zone_label();
        assert_eq!(clock.format_time(clock.now), "11:30 PM PST");
        assert_eq!(clock.format_time("2026-07-01T19:06:00Z".parse().unwrap()), "Jul 1, 12:06 PM PDT");
    }

    fn formatted(at: &str, zone: &str, country: &str) -> String {
        clock(zone, country).format_time(at.parse().unwrap())
    }

    #[test]
    fn day_boundaries_follow_business_time_zone() {
        let day = |at: &str, zone: &str| {
            let day = LocalDay::at(at.parse().unwrap(), &TimeZone::get(zone).unwrap());
            (day.number, day.ends_at.to_string())
        };
        let last = day("1970-01-02T07:59:59Z", "America/Los_Angeles");
        assert_eq!(last, (0, "1970-01-02T08:00:00Z".to_owned()));
        assert_eq!(day("1970-01-02T08:00:00Z", "America/Los_Angeles").0, 1);
        assert_eq!(day("1970-01-02T07:59:59Z", "UTC"), (1, "1970-01-03T00:00:00Z".to_owned()));
        let short = day("2026-03-29T12:00:00Z", "Europe/Berlin");
        assert_eq!(short, (20_541, "2026-03-29T22:00:00Z".to_owned()), "first day of daylight saving time");
    }

    #[test]
    fn past_time_omits_date_within_24_hours() {
        let since = |at: &str| clock("Europe/London", "GB").format_past(at.parse().unwrap());
        assert_eq!(since("2026-03-01T21:40:00Z"), "21:40");
        assert_eq!(since("2026-02-27T21:40:00Z"), "27 Feb, 21:40");
    }

    #[test]
    fn time_includes_date_unless_today() {
        assert_eq!(formatted("2026-03-02T07:10:00Z", "Europe/London", "GB"), "07:10");
        assert_eq!(formatted("2026-03-01T07:10:00Z", "Europe/London", "GB"), "1 Mar, 07:10");
        assert_eq!(formatted("2026-03-02T07:10:00Z", "UTC", "GB"), "07:10 UTC");
    }

    #[test]
    fn twelve_hour_format_depends_on_country() {
        assert_eq!(formatted("2026-03-02T07:10:00Z", "America/Los_Angeles", "US"), "11:10 PM");
        assert_eq!(formatted("2026-03-01T08:10:00Z", "America/Los_Angeles", "US"), "12:10 AM");
        assert_eq!(formatted("2026-03-02T07:10:00Z", "Europe/Berlin", "DE"), "08:10");
    }
}
