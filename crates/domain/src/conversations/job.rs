//! What the team records about the work behind a chat. Customers see none of it.

use std::fmt;
use std::ops::RangeInclusive;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::time::Timestamp;

const DETAILS_MAX_CHARS: usize = 1_000;
/// A customer who hasn't responded for this long has gone quiet.
const QUIET_AFTER: Duration = Duration::from_hours(2 * 24);
/// After this long, they're no longer worth a follow-up.
const QUIET_UNTIL: Duration = Duration::from_hours(30 * 24);

/// How a lead ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum Outcome {
    /// The customer booked a job.
    Booked,
    /// The customer didn't book.
    Lost,
    /// There was no job to win, as with a supplier or a wrong number.
    NotALead,
}

crate::stable_names!(Outcome { Booked = "booked", Lost = "lost", NotALead = "not_a_lead" });

impl Outcome {
    pub const fn label(self) -> &'static str {
        match self {
            Self::Booked => "Booked",
            Self::Lost => "Lost",
            Self::NotALead => "Not a lead",
        }
    }
}

/// Where and when the job is, and how to get in. It may hold a door code, so `Debug` hides it.
#[derive(Clone, PartialEq, Eq)]
pub struct JobDetails(String);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("can't be longer than 1,000 characters")]
pub struct DetailsTooLong;

impl JobDetails {
    /// `None` for blank text.
    pub fn parse(typed: &str) -> Result<Option<Self>, DetailsTooLong> {
        let lines: Vec<_> = typed.lines().map(|line| line.replace(char::is_control, " ")).collect();
        let text = lines.join("\n").trim().to_owned();
        if text.chars().count() > DETAILS_MAX_CHARS {
            return Err(DetailsTooLong);
        }

        Ok((!text.is_empty()).then_some(Self(text)))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    pub fn into_string(self) -> String {
        self.0
    }
}

impl fmt::Debug for JobDetails {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "JobDetails({} bytes)", self.0.len())
    }
}

/// When the team's last message was written, in a chat that has gone quiet by `now`.
pub fn gone_quiet_range(now: Timestamp) -> RangeInclusive<Timestamp> {
    now.minus(QUIET_UNTIL)..=now.minus(QUIET_AFTER)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn details_keep_their_lines_and_lose_control_characters() {
        let parse = |typed| JobDetails::parse(typed).unwrap().map(JobDetails::into_string);

        assert_eq!(parse(" 418 Elm St\r\nGate\0#12\n").as_deref(), Some("418 Elm St\nGate #12"));
        assert_eq!(parse(" \r\n\t"), None);
        assert_eq!(JobDetails::parse(&"é".repeat(1_001)), Err(DetailsTooLong));
    }
}
