//! Lends out connections, and notices when a query has changed data.

use std::sync::atomic::{AtomicI64, Ordering};

use diesel_async::RunQueryDsl as _;
use diesel_async::pooled_connection::deadpool::PoolError;
use tokio::sync::watch;
use tokio::time::Instant;

use super::statement_thread::on_calling_thread;
use super::{PooledConnection, SqlitePools};

#[diesel::declare_sql_function]
extern "SQL" {
    /// How many rows this connection has inserted, updated, or deleted.
    fn total_changes() -> diesel::sql_types::BigInt;
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Access {
    Read,
    Change,
    /// A periodic write that gives no background job anything to do.
    Heartbeat,
}

pub(crate) struct Changes {
    rows: AtomicI64,
    pub(crate) last_at: watch::Sender<Instant>,
}

impl Changes {
    pub(super) fn new() -> Self {
        Self { rows: AtomicI64::new(0), last_at: watch::Sender::new(Instant::now()) }
    }
}

impl SqlitePools {
    pub(crate) async fn acquire(&self, access: Access) -> Result<PooledConnection, PoolError> {
        PooledConnection::acquire(if access == Access::Read { &self.reader } else { &self.writer }).await
    }

    /// Counts changed rows, because most polls take the writer and then find nothing to write.
    pub(crate) async fn release(&self, mut connection: PooledConnection, access: Access) {
        if access != Access::Read {
            let count = async { diesel::select(total_changes()).get_result::<i64>(&mut *connection).await };
            let rows = on_calling_thread(count).await;
            let is_unchanged = rows.is_ok_and(|rows| self.changes.rows.swap(rows, Ordering::Relaxed) == rows);
            if access == Access::Change && !is_unchanged {
                self.changes.last_at.send_replace(Instant::now());
            }
        }
        connection.release();
    }
}
