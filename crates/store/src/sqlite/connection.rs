//! Cancellation-safe SQLite connections.
//!
//! A dropped request (disconnect, timeout) leaves its statement running. diesel-async's own runner blocks on
//! that statement in `drop`, which panics on the HTTP servers' single-threaded runtimes. Instead, we detach
//! the statement and discard its connection. The pool opens a new one, and SQLite rolls back any open
//! transaction when the old one closes.

use std::ops::{Deref, DerefMut};

use diesel::SqliteConnection;
use diesel::connection::{AnsiTransactionManager, TransactionManager as _};
use diesel_async::pooled_connection::deadpool::{Object, Pool, PoolError};
use diesel_async::sync_connection_wrapper::SyncConnectionWrapper;

use super::statement_thread::{StatementThread, on_calling_thread};

pub(crate) type Conn = SyncConnectionWrapper<SqliteConnection, StatementThread>;

/// Takes the write lock up front, so that the transaction cannot fail midway because of a concurrent write. Only
/// the start can wait for a lock, and only the commit waits for a disk flush.
pub(crate) async fn transaction<T, E, W>(conn: &mut Conn, work: W) -> Result<T, E>
where
    W: AsyncFnOnce(&mut Conn) -> Result<T, E>,
    E: From<diesel::result::Error>,
{
    conn.spawn_blocking(|conn| AnsiTransactionManager::begin_transaction_sql(conn, "BEGIN IMMEDIATE"))
        .await?;
    let result = on_calling_thread(work(conn)).await;
    if result.is_ok() {
        conn.spawn_blocking(AnsiTransactionManager::commit_transaction).await?;
    } else {
        conn.spawn_blocking(AnsiTransactionManager::rollback_transaction).await?;
    }
    result
}

/// Returns to the pool only through `release`. Dropping it closes the connection.
pub(crate) struct PooledConnection(Option<Object<Conn>>);

impl PooledConnection {
    pub(crate) async fn acquire(pool: &Pool<Conn>) -> Result<Self, PoolError> {
        pool.get().await.map(|connection| Self(Some(connection)))
    }

    pub(crate) fn release(mut self) {
        drop(self.0.take());
    }
}

impl Drop for PooledConnection {
    fn drop(&mut self) {
        if let Some(connection) = self.0.take() {
            drop(Object::take(connection));
        }
    }
}

impl Deref for PooledConnection {
    type Target = Conn;

    fn deref(&self) -> &Conn {
        self.0.as_deref().expect("the connection is present until it is returned")
    }
}

impl DerefMut for PooledConnection {
    fn deref_mut(&mut self) -> &mut Conn {
        self.0.as_deref_mut().expect("the connection is present until it is returned")
    }
}
