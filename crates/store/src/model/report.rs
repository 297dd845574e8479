use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::reports::{FunnelStep, WaitBucket};

/// A count of chats grouped by three-hour slot of the week, wait time, funnel step and rating.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReportBucket {
    /// The three-hour slot of the week, numbered as in the report filter.
    pub cell: u8,
    pub waited: WaitBucket,
    pub step: FunnelStep,
    pub rating: Option<Rating>,
    pub chats: i64,
}
