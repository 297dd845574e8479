//! Opens the database for single-process mode.

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::AtomicI64;

use anyhow::anyhow;
use deskbell_backup::{InUseError, Lock, NightlyBackups, SqliteFile};
use deskbell_domain::Clock;
use deskbell_relay::{open_store, open_store_unchecked};
use deskbell_runtime::Settings;
use deskbell_store::{MigrationStatus, Store};
use tokio_util::sync::CancellationToken;

/// The store, plus the lock that keeps a second process off its SQLite file.
#[derive(Debug)]
pub struct ExclusiveStore {
    store: Store,
    pub(crate) lock: Option<Arc<Lock>>,
    pub(crate) backups: Option<NightlyBackups>,
    /// The latest deletion that has been scrubbed from the file.
    pub(crate) last_scrubbed: AtomicI64,
}

impl Deref for ExclusiveStore {
    type Target = Store;

    fn deref(&self) -> &Store {
        &self.store
    }
}

/// Opens the store. A SQLite database is locked and migrated, and the previous process's unfinished work is
/// reclaimed. PostgreSQL is shared, so its migrations are left to `deskbell migrate`.
///
/// Fails if the database is unavailable or lost, its schema is incompatible, or another process holds the lock.
pub async fn open_exclusive_store(
    settings: &Settings,
    clock: &dyn Clock,
    shutdown: &CancellationToken,
) -> anyhow::Result<ExclusiveStore> {
    let Some(file) = settings.database.file().map(SqliteFile::new) else {
        return Ok(ExclusiveStore {
            store: open_store(settings, shutdown).await?,
            lock: None,
            backups: None,
            last_scrubbed: 0.into(),
        });
    };

    let lock = file.lock().map_err(|error| match error.downcast::<InUseError>() {
        Ok(in_use) => anyhow!("{in_use}, or use a different DATABASE_URL"),
        Err(other) => other.context("DATABASE_URL"),
    })?;
    file.check_not_lost(settings.backup.folder.as_deref())?;
    file.check_before_opening()?;
    let backups = NightlyBackups::new(&file, settings.backup.folder.as_deref(), settings.backup.days.into());

    let store = open_store_unchecked(settings, shutdown).await?;
    let was_empty = store.migrations().await?.is_empty;
    let migrations = back_up_and_migrate(settings, &store).await?.len();
    store.check_schema().await?;
    if was_empty {
        tracing::info!("created a new, empty database");
    } else if migrations > 0 {
        tracing::info!(migrations, "applied database migrations");
    }

    if settings.bus.is_memory() {
        store.reclaim(clock.now()).await?;
    }

    Ok(ExclusiveStore { store, lock: Some(Arc::new(lock)), backups, last_scrubbed: 0.into() })
}

/// Returns the applied migrations. Applies none if the backup fails, because it's the only way back to the previous
/// release. With nightly backups turned off, there is no backup to wait for.
pub async fn back_up_and_migrate(settings: &Settings, store: &Store) -> anyhow::Result<Vec<String>> {
    let backups = store.file().and_then(|file| {
        NightlyBackups::new(
            &SqliteFile::new(file),
            settings.backup.folder.as_deref(),
            settings.backup.days.into(),
        )
    });
    if let Some(backups) = backups
        && let MigrationStatus { is_empty: false, pending, .. } = store.migrations().await?
        && let Some(version) = pending.iter().max()
    {
        let path = backups.create_before_upgrade(version).map_err(|error| {
            anyhow!(
                "the database wasn't upgraded, because it couldn't be backed up first: {error:#}. Fix that and try again, or \
                 upgrade without a backup by running `DESKBELL__BACKUP__DAYS=0 deskbell migrate` once"
            )
        })?;
        tracing::info!("backed up the database to {} before upgrading it", path.display());
    }

    Ok(store.migrate().await?)
}
