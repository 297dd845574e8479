//! Metrics for the Reports page. There are no averages, since one chat that waited over a weekend would skew
//! them.

use std::ops::RangeInclusive;
use std::time::Duration;

use jiff::civil::{Date, Time};
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};

use crate::conversations::rating::Rating;
use crate::time::Timestamp;

/// After this long, a chat with no reply counts as [`WaitBucket::Never`].
pub const UNANSWERED_AFTER: Duration = Duration::from_secs(3_600);
pub const HOURS_IN_CELL: u8 = 3;
pub const CELLS_IN_DAY: u8 = 24 / HOURS_IN_CELL;

/// How long a customer waited for the first human reply. Each bucket starts where the previous one ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[cfg_attr(feature = "openapi", schema(as = Waited))]
pub enum WaitBucket {
    Minute,
    FiveMinutes,
    QuarterHour,
    Hour,
    Day,
    Longer,
    /// No reply after an hour or more.
    Never,
    /// No reply yet, but less than an hour has passed.
    Still,
}

crate::stable_names!(WaitBucket {
    Minute = "minute",
    FiveMinutes = "five_minutes",
    QuarterHour = "quarter_hour",
    Hour = "hour",
    Day = "day",
    Longer = "longer",
    Never = "never",
    Still = "still",
});

impl WaitBucket {
    /// The bucket's longest wait, in seconds.
    pub const fn upper_bound_s(self) -> Option<u32> {
        match self {
            Self::Minute => Some(60),
            Self::FiveMinutes => Some(300),
            Self::QuarterHour => Some(900),
            Self::Hour => Some(3_600),
            Self::Day => Some(86_400),
            Self::Longer | Self::Never | Self::Still => None,
        }
    }

    pub fn is_over_15_minutes(self) -> bool {
        (Self::Hour..=Self::Never).contains(&self)
    }
}

/// The furthest stage a chat reached. Earlier stages count as reached even if they were skipped, such as when
/// a teammate replies before any notification is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema), schema(as = ChatStep))]
pub enum FunnelStep {
    /// The customer sent a message.
    Written,
    /// A provider accepted a text, email, push notification, or call to staff.
    Sent,
    /// At least one notification was confirmed as delivered.
    Delivered,
    /// Someone viewed the chat or is assigned to it.
    Opened,
    Answered,
}

crate::stable_names!(FunnelStep {
    Written = "written",
    Sent = "sent",
    Delivered = "delivered",
    Opened = "opened",
    Answered = "answered",
});

/// An inclusive range of days in the business's time zone.
#[derive(Clone, Debug)]
pub struct Period {
    pub from: Date,
    pub to: Date,
    /// The start (inclusive) and end (exclusive) in Unix seconds.
    pub seconds: (i64, i64),
    zone: TimeZone,
}

impl Period {
    /// Returns `None` unless the dates are in order and in this century.
    pub fn new(from: Date, to: Date, zone: TimeZone) -> Option<Self> {
        let midnight = |day: Date| Some(zone.to_timestamp(day.to_datetime(Time::MIN)).ok()?.as_second());
        let seconds = (midnight(from)?, midnight(to.tomorrow().ok()?)?);
        (from <= to && from.year() >= 2000 && to.year() < 2100).then_some(Self { from, to, seconds, zone })
    }

    /// The last `days` days, including today.
    pub fn last_days(days: u16, zone: TimeZone, now: Timestamp) -> Option<Self> {
        let today =
            jiff::Timestamp::from_microsecond(now.as_micros()).ok()?.to_zoned_datetime(zone.clone()).date();
        Self::new(today.checked_sub(jiff::Span::new().try_days(i64::from(days) - 1).ok()?).ok()?, today, zone)
    }

    /// The period's UTC offsets in seconds, each with the Unix time at which it ends.
    pub fn offsets(&self) -> Vec<(i32, i64)> {
        let (first, end) = self.seconds;
        let first = jiff::Timestamp::from_second(first).expect("period start is a valid timestamp");
        let (mut offsets, mut offset) = (Vec::new(), self.zone.to_offset(first));
        for change in self.zone.following(first).take_while(|change| change.timestamp().as_second() < end) {
            offsets.push((offset.seconds(), change.timestamp().as_second()));
            offset = change.offset();
        }
        offsets.push((offset.seconds(), end));
        offsets
    }
}

/// Selects the chats in a report. Blocked and imported chats are always excluded.
#[derive(Clone, Debug)]
pub struct ReportFilter {
    /// When the chats started.
    pub period: Period,
    pub now: Timestamp,
    /// Empty matches all chats.
    pub waited: Vec<WaitBucket>,
    /// The index of a three-hour slot in the week, starting Monday at midnight.
    pub cell: Option<u8>,
    pub steps: RangeInclusive<FunnelStep>,
    /// A page URL without its query or fragment.
    pub page: Option<String>,
    /// Empty matches all chats, rated or not.
    pub ratings: Vec<Rating>,
}

impl ReportFilter {
    pub const fn all(period: Period, now: Timestamp) -> Self {
        let steps = FunnelStep::Written..=FunnelStep::Answered;
        Self { period, now, waited: Vec::new(), cell: None, steps, page: None, ratings: Vec::new() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn period_spans_whole_days_across_dst_change() {
        let zone = TimeZone::get("Europe/Berlin").unwrap();
        let week = Period::last_days(7, zone.clone(), "2026-10-26T23:30:00Z".parse().unwrap()).unwrap();
        assert_eq!((week.from.to_string(), week.to.to_string()), ("2026-10-21".into(), "2026-10-27".into()));
        let (first, end) = week.seconds;
        assert_eq!(end - first, 7 * 86_400 + 3_600);
        assert_eq!(week.offsets(), [(7_200, first + 4 * 86_400 + 3 * 3_600), (3_600, end)]);
        assert!(Period::new(week.to, week.from, zone).is_none());
    }
}
