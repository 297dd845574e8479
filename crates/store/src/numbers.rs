//! What the page Numbers shows. Only period and time of [`Counted`] are looked at.

use deskbell_domain::numbers::Counted;

use crate::backend::methods;
use crate::model::numbers::Tally;

methods! {
    in numbers:

    pub read tally(counted: &Counted) -> Vec<Tally> = tally;
    /// Those with the most chats first.
    pub read count_pages(counted: &Counted, limit: u8) -> Vec<(String, i64)> = pages;
}
