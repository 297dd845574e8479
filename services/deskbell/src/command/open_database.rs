//! Opens the database for CLI commands, which can run while Deskbell is running.

use anyhow::ensure;
use deskbell_backup::SqliteFile;
use deskbell_runtime::Settings;
use deskbell_store::Store;
use tokio_util::sync::CancellationToken;

pub(super) async fn open(settings: &Settings, shutdown: &CancellationToken) -> anyhow::Result<Store> {
    existing_file(settings)?;
    deskbell_relay::open_store(settings, shutdown).await
}

/// Returns `None` for PostgreSQL. Fails if the file is missing, so running in the wrong folder can't create a
/// database.
pub(super) fn existing_file(settings: &Settings) -> anyhow::Result<Option<SqliteFile>> {
    let Some(file) = settings.database.file().map(SqliteFile::new) else { return Ok(None) };
    file.check_not_lost(settings.backup.folder.as_deref())?;
    ensure!(
        file.exists(),
        "no database found at {}. Run this command from the Deskbell folder with the same settings, or \
         start Deskbell once to create the database",
        file.path().display()
    );
    file.check_before_opening()?;
    Ok(Some(file))
}
