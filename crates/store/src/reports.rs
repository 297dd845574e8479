//! Queries for the Reports page. They use only the filter's period and time.

use deskbell_domain::reports::ReportFilter;

use crate::backend::methods;
use crate::model::report::ReportBucket;

methods! {
    in reports:

    pub read report_buckets(filter: &ReportFilter) -> Vec<ReportBucket>;
    /// Ordered by chat count, descending.
    pub read top_pages(filter: &ReportFilter, limit: u8) -> Vec<(String, i64)>;
}
