//! Business hours and quiet hours: weekly local-time slots in an IANA time zone, with overnight slots and
//! holidays.
//!
//! As JSON: `{"time_zone": "Europe/Berlin", "weekly": {"monday": [{"from": "08:00", "to": "12:30"}, {"from":
//! "14:00", "to": "18:00"}], "friday": [{"from": "22:00", "to": "02:00"}]}, "holidays": ["2026-12-25"]}`.
//! Omitted days have no slots. `24:00` is the end of a day. A slot that ends before it starts runs into the
//! next day.
//!
//! Daylight saving: a start in the skipped hour shifts forward by the gap (RFC 5545 §3.3.5). In the repeated
//! hour, starts use the first occurrence and ends the second, so no slot is interrupted.

mod json;
mod schedule;

pub use json::ScheduleError;
#[cfg(feature = "openapi")]
pub(crate) use json::{BusinessHoursJson, QuietHoursJson};

use serde::{Deserialize, Serialize};

use crate::time::Timestamp;
use schedule::Schedule;

/// When the business is open. Without this setting it's always open; see [`is_open`].
///
/// No slot starts on a holiday, but an overnight slot from the day before still applies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "json::BusinessHoursJson", into = "json::BusinessHoursJson")]
pub struct BusinessHours(Schedule);

/// Never covers the whole week, since deferred notices wait for quiet hours to end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "json::QuietHoursJson", into = "json::QuietHoursJson")]
pub struct QuietHours(Schedule);

pub fn is_open(hours: Option<&BusinessHours>, at: Timestamp) -> bool {
    hours.is_none_or(|hours| hours.is_open(at))
}

pub fn is_quiet(hours: Option<&QuietHours>, at: Timestamp) -> bool {
    hours.is_some_and(|hours| hours.is_quiet(at))
}

impl BusinessHours {
    pub fn is_open(&self, at: Timestamp) -> bool {
        self.0.covered_until(at).is_some()
    }

    /// The next opening or closing; `None` if there is none within two years.
    pub fn next_change(&self, at: Timestamp) -> Option<Timestamp> {
        self.0.next_change(at)
    }

    pub fn time_zone(&self) -> &str {
        self.0.time_zone()
    }
}

impl QuietHours {
    pub fn is_quiet(&self, at: Timestamp) -> bool {
        self.0.covered_until(at).is_some()
    }

    /// The end of the current quiet hours, or `at` itself outside them.
    pub fn ends_at(&self, at: Timestamp) -> Timestamp {
        if self.is_quiet(at) { self.0.next_change(at).unwrap_or(at) } else { at }
    }

    pub fn time_zone(&self) -> &str {
        self.0.time_zone()
    }
}

#[cfg(test)]
mod tests;
