//! The database of a process that runs all services.

use std::fs::{File, TryLockError};
use std::ops::Deref;

use anyhow::{Context as _, bail};
use deskbell_domain::Clock;
use deskbell_relay::{open_store, open_store_unchecked};
use deskbell_runtime::Settings;
use deskbell_store::Store;
use tokio_util::sync::CancellationToken;

/// The store, plus the lock that keeps a second process off its SQLite file.
#[derive(Debug)]
pub struct OwnStore {
    store: Store,
    _lock: Option<File>,
}

impl Deref for OwnStore {
    type Target = Store;

    fn deref(&self) -> &Store {
        &self.store
    }
}

/// SQLite belongs to this process alone: it is migrated here, and a previous process's unfinished work is
/// reclaimed. A shared PostgreSQL is left to `deskbell migrate`.
///
/// Fails if the database is unavailable, its schema is incompatible, or another process holds the lock.
pub async fn open_own_store(
    settings: &Settings,
    clock: &dyn Clock,
    shutdown: &CancellationToken,
) -> anyhow::Result<OwnStore> {
    if !settings.database.is_sqlite() {
        return Ok(OwnStore { store: open_store(settings, shutdown).await?, _lock: None });
    }
    let store = open_store_unchecked(settings, shutdown).await?;
    let lock = lock_file_of(&store)?;
    let was_empty = store.check_schema().await.is_err() && store.settings().await.is_err();
    let migrations = store.migrate().await?.len();
    store.check_schema().await?;
    if was_empty {
        tracing::info!("this database is new: nothing is stored in it yet");
    } else if migrations > 0 {
        tracing::info!(
            migrations,
            "the database was brought up to date; the release before still works on it"
        );
    }
    if settings.bus.is_memory() {
        store.reclaim(clock.now()).await?;
    }
    Ok(OwnStore { store, _lock: lock })
}

/// Locks a separate file, because SQLite has its own locks on the database. Released however the process ends.
fn lock_file_of(store: &Store) -> anyhow::Result<Option<File>> {
    let Some(database) = store.file() else { return Ok(None) };
    // Different paths to the same database must share one lock.
    let database = database.canonicalize().unwrap_or_else(|_| database.to_owned());
    let mut path = database.as_os_str().to_owned();
    path.push(".lock");
    let file = File::create(&path).with_context(|| format!("cannot write {}", path.display()))?;
    match file.try_lock() {
        Ok(()) => Ok(Some(file)),
        Err(TryLockError::WouldBlock) => bail!(
            "another Deskbell runs on {}: stop it first, or give this one a DATABASE_URL of its own",
            database.display()
        ),
        Err(TryLockError::Error(error)) => {
            tracing::warn!(error = %error, "the disk has no locks: see that no other Deskbell runs on the same database");
            Ok(None)
        }
    }
}
