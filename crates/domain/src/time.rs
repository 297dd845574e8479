//! Timestamps and clocks. Nothing else in the product reads the system time.

use std::fmt;
use std::str::FromStr;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

const DAY_US: i64 = 86_400 * 1_000_000;
/// How far apart the clocks of two servers may be.
pub const CLOCK_SKEW_MAX: Duration = Duration::from_secs(5);

/// An RFC 3339 timestamp in UTC, with microsecond precision.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema), schema(value_type = String, format = DateTime))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = crate::sql_types::Instant))]
pub struct Timestamp(i64);

#[derive(Debug, thiserror::Error)]
#[error("expected an RFC 3339 timestamp such as 2026-05-04T09:30:00Z")]
pub struct TimestampError;

impl Timestamp {
    pub const fn from_micros(micros: i64) -> Self {
        Self(micros)
    }

    pub const fn as_micros(self) -> i64 {
        self.0
    }

    /// Milliseconds since the epoch, never negative: the clock part of a UUIDv7.
    pub const fn as_unix_millis(self) -> u64 {
        if self.0 < 0 { 0 } else { self.0.cast_unsigned() / 1_000 }
    }

    /// The day in UTC, counted from 1970-01-01.
    pub const fn utc_day(self) -> i64 {
        self.0.div_euclid(DAY_US)
    }

    /// The UTC midnight that starts the day; saturates.
    pub const fn from_utc_day(day: i64) -> Self {
        Self(day.saturating_mul(DAY_US))
    }

    /// Saturates.
    #[must_use]
    pub fn plus(self, by: Duration) -> Self {
        Self(self.0.saturating_add(micros(by)))
    }

    /// Saturates.
    #[must_use]
    pub fn minus(self, by: Duration) -> Self {
        Self(self.0.saturating_sub(micros(by)))
    }

    /// Whether a past event is dated in the future, beyond clock skew: the clock has since been set back.
    pub fn is_ahead_of(self, now: Self) -> bool {
        self > now.plus(CLOCK_SKEW_MAX)
    }

    /// Returns `now` if this stored time is more than `max_ahead` in the future, which means the clock was
    /// set back.
    #[must_use]
    pub fn reset_if_beyond(self, max_ahead: Duration, now: Self) -> Self {
        if self > now.plus(max_ahead) { now } else { self }
    }

    /// Zero if `earlier` is later.
    #[must_use]
    pub fn since(self, earlier: Self) -> Duration {
        Duration::from_micros(u64::try_from(self.0.saturating_sub(earlier.0)).unwrap_or(0))
    }
}

fn micros(duration: Duration) -> i64 {
    i64::try_from(duration.as_micros()).unwrap_or(i64::MAX)
}

impl fmt::Display for Timestamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match jiff::Timestamp::from_microsecond(self.0) {
            Ok(instant) => write!(f, "{instant}"),
            Err(_) => write!(f, "{} µs", self.0),
        }
    }
}

impl FromStr for Timestamp {
    type Err = TimestampError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let instant: jiff::Timestamp = text.parse().map_err(|_| TimestampError)?;
        Ok(Self(instant.as_microsecond()))
    }
}

impl Serialize for Timestamp {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Timestamp {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = std::borrow::Cow::<'de, str>::deserialize(deserializer)?;
        text.parse().map_err(serde::de::Error::custom)
    }
}

/// Passed in wherever time matters, so that tests control it.
pub trait Clock: fmt::Debug + Send + Sync {
    fn now(&self) -> Timestamp;
}

#[derive(Clone, Copy, Debug, Default)]
pub struct SystemClock;

impl Clock for SystemClock {
    #[expect(clippy::disallowed_methods, reason = "the one place where the system's clock is read")]
    fn now(&self) -> Timestamp {
        Timestamp(jiff::Timestamp::now().as_microsecond())
    }
}

/// A test clock that only moves when advanced or set.
#[derive(Debug)]
pub struct ManualClock(AtomicI64);

impl ManualClock {
    pub fn new(start: Timestamp) -> Self {
        Self(AtomicI64::new(start.as_micros()))
    }

    pub fn advance(&self, by: Duration) {
        self.0.fetch_add(micros(by), Ordering::SeqCst);
    }

    pub fn set(&self, to: Timestamp) {
        self.0.store(to.as_micros(), Ordering::SeqCst);
    }
}

impl Clock for ManualClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.0.load(Ordering::SeqCst))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rfc_3339_round_trips_with_microseconds() {
        let instant = Timestamp::from_micros(1_780_000_000_123_456);
        assert_eq!(instant.to_string(), "2026-05-28T20:26:40.123456Z");
        assert_eq!(instant.to_string().parse::<Timestamp>().unwrap(), instant);
        let json = serde_json::to_string(&instant).unwrap();
        assert_eq!(serde_json::from_str::<Timestamp>(&json).unwrap(), instant);
    }

    #[test]
    fn utc_day_starts_at_midnight() {
        let day = |instant: &str| instant.parse::<Timestamp>().unwrap().utc_day();
        assert_eq!((day("1969-12-31T23:59:59Z"), day("1970-01-01T00:00:00Z")), (-1, 0));
        assert_eq!(day("2026-02-28T23:59:59.999999Z") + 1, day("2026-03-01T00:00:00Z"));
        assert_eq!(Timestamp::from_utc_day(day("2026-05-28T20:26:40Z")).to_string(), "2026-05-28T00:00:00Z");
    }

    #[test]
    fn arithmetic_saturates() {
        let early = Timestamp::from_micros(1);
        let late = Timestamp::from_micros(5);
        assert_eq!(late.since(early), Duration::from_micros(4));
        assert_eq!(early.since(late), Duration::ZERO);
        assert_eq!(Timestamp::from_micros(i64::MAX).plus(Duration::MAX).as_micros(), i64::MAX);
    }
}
