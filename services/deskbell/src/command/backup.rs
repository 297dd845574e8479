use std::path::Path;

use anyhow::{Context as _, ensure};
use deskbell_backup::{FileCounts, RestoreOutcome, SqliteFile};
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_runtime::Settings;

use super::{open_database, print_line};

pub(super) fn back_up(settings: &Settings, to: &Path) -> anyhow::Result<()> {
    let file = open_database::existing_file(settings)?.context(
        "with Docker Compose, run deploy/backup.sh. To back up another PostgreSQL server, run: pg_dump \
         --format=custom --no-privileges --file=deskbell.dump \"$DATABASE_URL\"",
    )?;
    ensure!(to != Path::new("-"), "can't write a backup to standard output; specify a file");
    let folder = settings.file_folder();
    let (bytes, attachments) = file.back_up(to, folder.as_deref().as_slice()).context("backup failed")?;
    print_line(format_args!(
        "Wrote {} ({} kB). It contains customer chats, so store it securely.",
        to.display(),
        bytes.div_ceil(1_000)
    ))?;
    let Some(folder) = folder else {
        return print_line(format_args!(
            "Attachments are stored in your bucket and aren't included in the backup."
        ));
    };
    let FileCounts { found, missing } = attachments?;
    if found > 0 {
        let files = SqliteFile::new(to).files_dir();
        print_line(format_args!(
            "Saved attachments ({found}) to {}. Keep this folder with the backup file.",
            files.display()
        ))?;
    }
    if missing > 0 {
        let folder = folder.display();
        print_line(format_args!(
            "Attachments missing from {folder} and not backed up: {missing}. Run `deskbell doctor`."
        ))?;
    }
    Ok(())
}

pub(super) fn restore(settings: &Settings, from: &Path) -> anyhow::Result<()> {
    let file = settings.database.file().map(SqliteFile::new).context(
        "with Docker Compose, run deploy/restore.sh. For another PostgreSQL server, use pg_restore. See \
         \"Restoring\" in deploy/postgres/README.md",
    )?;
    let now = jiff::Timestamp::from_microsecond(SystemClock.now().as_micros())?;
    let migrate = |path: &Path| Ok(deskbell_store::migrate_sqlite_file(path).map(drop)?);
    let RestoreOutcome { replaced, files: attachments, carried_over } =
        file.lock()?.restore(from, settings.file_folder().as_deref(), now, &migrate)?;
    print_line(format_args!(
        "Restored {} from {}. You can start Deskbell now.",
        file.path().display(),
        from.display()
    ))?;
    match carried_over {
        Ok(()) => {
            print_line("Opt-outs, blocked numbers, and API token revocations since the backup still apply.")?;
        }
        Err(error) => print_line(format_args!(
            "Warning: couldn't carry over opt-outs, blocked numbers, or API token revocations ({error:#}). \
             If there were any since the backup, block those numbers and revoke those tokens again."
        ))?,
    }
    print_line(
        "Teammates, recipients, and webhooks are as they were in the backup. Remove any that should no \
         longer have access.",
    )?;
    if attachments.missing > 0 {
        print_line(format_args!(
            "Missing attachments: {}. If you have the backup's attachments folder, move it to {} and \
             restore again.",
            attachments.missing,
            SqliteFile::new(from).files_dir().display()
        ))?;
    }
    match replaced {
        Some(previous) => print_line(format_args!(
            "The previous database was saved as {}. Once you've verified the restore, delete it and any \
             files or folders that start with that name.",
            previous.display()
        )),
        None => Ok(()),
    }
}
