//! Queries for the Reports page. They use only the filter's period and time.

use deskbell_domain::numbers::Counted;

use crate::backend::methods;
use crate::model::numbers::Tally;

methods! {
    in numbers:

    pub read tally(counted: &Counted) -> Vec<Tally> = tally;
    /// Ordered by chat count, descending.
    pub read count_pages(counted: &Counted, limit: u8) -> Vec<(String, i64)> = pages;
}
