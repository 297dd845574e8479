//! Rewrites the database after a chat is deleted or a message is removed. `secure_delete` overwrites the rows
//! themselves, but not the stale copies that SQLite leaves in a page's unused space when it moves rows between pages.

use std::fs;

use diesel::RunQueryDsl as _;
use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::BigInt;

use crate::Lock;

/// Customers' messages wait during the rewrite, and time out after five seconds.
const DATABASE_BYTES_MAX: u64 = 100_000_000;
/// Must match the condition of the partial index `audit_deletions`.
const LATEST_DELETION: &str = "SELECT coalesce(max(at), 0) FROM audit \
    WHERE action IN ('conversation.delete', 'customer.delete', 'conversation.remove_message')";

impl Lock {
    /// Rewrites the database unless its latest deletion is `handled`. Returns the value to pass next time; start with 0.
    pub fn scrub(&self, handled: i64) -> anyhow::Result<i64> {
        if fs::metadata(self.database.path())?.len() > DATABASE_BYTES_MAX {
            return Ok(handled);
        }
        let mut connection = self.database.connect("mode=rw")?;
        let latest = sql::<BigInt>(LATEST_DELETION).get_result(&mut connection)?;
        // Don't retry until the next deletion or restart: each attempt would fill a nearly full disk.
        if latest != handled
            && let Err(error) =
                connection.batch_execute("PRAGMA synchronous = FULL; PRAGMA secure_delete = ON; VACUUM")
        {
            tracing::warn!(%error, "fragments of deleted chats may remain in the database file: check the free disk space and restart");
        }
        Ok(latest)
    }
}
