use std::path::Path;

use anyhow::{Context as _, ensure};
use deskbell_backup::SqliteFile;
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_runtime::Settings;

use super::{database, say};

pub(super) fn back_up(settings: &Settings, to: &Path) -> anyhow::Result<()> {
    let file = database::existing_file(settings)?.context(
        "PostgreSQL has its own program for this: pg_dump --format=custom --no-privileges --file=deskbell.dump \"$DATABASE_URL\"",
    )?;
    ensure!(to != Path::new("-"), "a backup cannot go to standard output: name a file");
    let bytes = file.back_up(to).context("no backup was made")?;
    say(format_args!(
        "Wrote {} ({} kB). It holds your customers' chats: keep it private.",
        to.display(),
        bytes.div_ceil(1_000)
    ))
}

pub(super) fn restore(settings: &Settings, from: &Path) -> anyhow::Result<()> {
    let file = settings.database.file().map(SqliteFile::at).context(
        "PostgreSQL has its own program for this, pg_restore: follow \"Restoring\" in deploy/postgres/README.md",
    )?;
    let now = jiff::Timestamp::from_microsecond(SystemClock.now().as_micros())?;
    let replaced = file.lock()?.restore(from, now)?;
    say(format_args!("Restored {} from {}. Start Deskbell.", file.path().display(), from.display()))?;
    match replaced {
        Some(kept) => say(format_args!(
            "The database before is kept as {}. Delete it when all is well.",
            kept.display()
        )),
        None => Ok(()),
    }
}
