//! Queries for the Reports page.

use deskbell_domain::reports::{Period, ReportChat};

use crate::backend::methods;
use crate::model::report::TextUsage;

methods! {
    in reports:

    /// The chats that started in the period, in no particular order.
    pub read report_chats(period: &Period, counts_calls: bool) -> Vec<ReportChat>;
    /// Like `report_chats`, but faster, because it fills in only the times.
    pub read report_chat_times(period: &Period, counts_calls: bool) -> Vec<ReportChat>;
    /// Ordered by chat count, descending.
    pub read top_pages(period: &Period) -> Vec<(String, i64)>;
    pub read text_usage(period: &Period) -> TextUsage;
}
