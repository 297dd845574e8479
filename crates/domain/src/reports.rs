//! Metrics for the Reports page. There are no averages, since one chat that waited over a weekend would skew
//! them.

mod period;
mod response_stats;

use std::ops::RangeInclusive;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::conversations::channel::ChatSource;
use crate::conversations::job::Outcome;
use crate::conversations::rating::Rating;
use crate::time::Timestamp;

pub use period::{Interval, Period};
pub use response_stats::ResponseStats;

/// After this long, a chat with no reply counts as [`WaitBucket::Never`].
pub const UNANSWERED_AFTER: Duration = Duration::from_secs(3_600);
pub const SLOW_AFTER: Duration = Duration::from_secs(15 * 60);
pub const HOURS_IN_CELL: u8 = 3;
pub const CELLS_IN_DAY: u8 = 24 / HOURS_IN_CELL;
pub const TOP_PAGES: u8 = 5;

/// How long a customer waited for the first human reply. Each bucket starts where the previous one ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum WaitBucket {
    /// Up to 1 minute.
    Minute,
    /// Up to 5 minutes.
    FiveMinutes,
    /// Up to 15 minutes.
    QuarterHour,
    /// Up to 1 hour.
    Hour,
    /// Up to 1 day.
    Day,
    /// More than 1 day.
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
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum FunnelStep {
    /// The customer sent a message.
    Written,
    /// A provider accepted a text, email, push notification, or call to staff.
    Sent,
    /// At least one notification was confirmed as delivered.
    Delivered,
    /// Someone viewed the chat or is assigned to it.
    Opened,
    /// A teammate replied.
    Answered,
}

crate::stable_names!(FunnelStep {
    Written = "written",
    Sent = "sent",
    Delivered = "delivered",
    Opened = "opened",
    Answered = "answered",
});

/// What reports need to know about one chat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReportChat {
    /// Unix seconds.
    pub started_s: i64,
    /// The time to the first reply, rounded up.
    pub wait_s: Option<u32>,
    /// The user or recipient who replied first. Nil if there's no reply or its author is unknown.
    pub responder: Uuid,
    /// Whether the chat is open and has no reply yet.
    pub is_waiting: bool,
    /// Whether its wait ended without any response, as with **No reply needed**.
    pub needed_no_reply: bool,
    pub was_urgent: bool,
    pub source: ChatSource,
    pub step: FunnelStep,
    pub rating: Option<Rating>,
    pub outcome: Option<Outcome>,
}

impl ReportChat {
    /// `None` if the chat needed no reply.
    pub fn wait_bucket(&self, now: Timestamp) -> Option<WaitBucket> {
        if self.needed_no_reply {
            return None;
        }
        let Some(wait_s) = self.wait_s else {
            let is_overdue = self.started_s < cutoff_s(now, UNANSWERED_AFTER);
            return Some(if is_overdue { WaitBucket::Never } else { WaitBucket::Still });
        };

        let fits = |bucket: &WaitBucket| bucket.upper_bound_s().is_some_and(|limit| wait_s <= limit);
        Some(WaitBucket::ALL.into_iter().find(fits).unwrap_or(WaitBucket::Longer))
    }

    /// A chat that needs a reply is slow as soon as it passes the threshold.
    pub fn is_slow(&self, now: Timestamp) -> bool {
        match self.wait_s {
            Some(wait_s) => u64::from(wait_s) > SLOW_AFTER.as_secs(),
            None => !self.needed_no_reply && self.started_s < cutoff_s(now, SLOW_AFTER),
        }
    }
}

/// The Unix second before which a chat is older than `age`.
pub fn cutoff_s(now: Timestamp, age: Duration) -> i64 {
    now.minus(age).as_micros() / 1_000_000
}

/// Selects the chats in a report. Blocked and imported chats, and those that hold only answered calls, are excluded.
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
    pub page: Option<PageFilter>,
    /// Empty matches all chats, rated or not.
    pub ratings: Vec<Rating>,
    pub is_slow: Option<bool>,
    pub was_urgent: Option<bool>,
    pub source: Option<ChatSource>,
    /// The IDs of one teammate, as in [`ReportChat::responder`]. Empty matches all chats.
    pub responders: Vec<Uuid>,
    /// Whether speaking to the customer counts as a reply.
    pub counts_calls: bool,
    pub includes_staff_started: bool,
}

#[derive(Clone, Debug)]
pub enum PageFilter {
    /// A page URL without its query or fragment.
    Exactly(String),
    /// Any page outside the top [`TOP_PAGES`], or no page.
    Other,
}

impl ReportFilter {
    pub const fn all(period: Period, now: Timestamp) -> Self {
        Self {
            period,
            now,
            waited: Vec::new(),
            cell: None,
            steps: FunnelStep::Written..=FunnelStep::Answered,
            page: None,
            ratings: Vec::new(),
            is_slow: None,
            was_urgent: None,
            source: None,
            responders: Vec::new(),
            counts_calls: false,
            includes_staff_started: true,
        }
    }
}
