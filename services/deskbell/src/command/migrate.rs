use deskbell_backup::{PostgresDatabase, SqliteFile};
use deskbell_relay::open_store_unchecked;
use deskbell_runtime::Settings;
use tokio_util::sync::CancellationToken;

use super::print_line;

pub(super) async fn execute(settings: &Settings, shutdown: &CancellationToken) -> anyhow::Result<()> {
    if let Some(file) = settings.database.file().map(SqliteFile::new) {
        file.check_not_lost(settings.backup.folder.as_deref())?;
        file.check_before_opening()?;
    }

    let store = open_store_unchecked(settings, shutdown).await?;
    let is_empty_postgres = store.file().is_none() && store.migrations().await?.is_empty;
    if is_empty_postgres && let Some(folder) = &settings.backup.folder {
        PostgresDatabase::new(&settings.database.url)?.check_not_lost(folder)?;
    }

    let applied = deskbell::back_up_and_migrate(settings, &store).await?;
    if applied.is_empty() {
        return print_line("The database is up to date.");
    }
    for version in applied {
        print_line(format_args!("applied {version}"))?;
    }
    Ok(())
}
