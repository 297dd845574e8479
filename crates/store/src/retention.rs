use deskbell_domain::Timestamp;

use crate::backend::Store;
use crate::error::StoreResult;

/// Conversations deleted per transaction; each has many dependent rows.
const CONVERSATIONS_MAX: i64 = 200;
/// Maximum rows deleted per statement.
pub(crate) const FORGET_MAX: i64 = 1_000;

/// Repeats a batched delete until nothing is left. Returns the total.
macro_rules! forget {
    ($store:expr, |$conn:ident, $queries:ident| $some:expr) => {{
        let mut forgotten = 0;
        loop {
            let some: usize = $crate::backend::change!($store, |$conn, $queries| $some)?;
            forgotten += some;
            if some == 0 {
                break $crate::error::StoreResult::Ok(forgotten);
            }
        }
    }};
}

pub(crate) use forget;

impl Store {
    pub async fn forget_conversations(&self, before: Timestamp) -> StoreResult<usize> {
        forget!(self, |conn, queries| queries::retention::forget_conversations(
            conn,
            before,
            CONVERSATIONS_MAX
        ))
    }

    pub async fn forget_deliveries(&self, before: Timestamp) -> StoreResult<usize> {
        forget!(self, |conn, queries| queries::retention::forget_deliveries(conn, before))
    }

    pub async fn forget_audit(&self, before: Timestamp) -> StoreResult<usize> {
        forget!(self, |conn, queries| queries::retention::forget_audit(conn, before))
    }

    pub async fn forget_links(&self, before: Timestamp) -> StoreResult<usize> {
        forget!(self, |conn, queries| queries::retention::forget_links(conn, before))
    }

    pub async fn forget_presence(&self, before: Timestamp) -> StoreResult<usize> {
        forget!(self, |conn, queries| queries::conversations::presence::forget(conn, before))
    }

    pub async fn forget_replayed(&self, before: Timestamp) -> StoreResult<usize> {
        forget!(self, |conn, queries| queries::retention::forget_replayed(conn, before))
    }

    /// Includes those not replayed, because they hold what customers wrote.
    pub async fn forget_dead_letters(&self, before: Timestamp) -> StoreResult<usize> {
        forget!(self, |conn, queries| queries::retention::forget_dead_letters(conn, before))
    }
}
