use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use deskbell_backup::{FileCounts, PostgresDatabase, SqliteFile};
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_files::Storage;
use deskbell_offsite::{OffsiteBackups, Source, SourceDatabase, Uploaded};
use deskbell_runtime::Settings;
use tokio_util::sync::CancellationToken;

use super::{open_database, print_line};

#[derive(Debug, Args)]
pub(super) struct BackupArgs {
    /// The SQLite backup to write. With --upload and PostgreSQL, the dump to send.
    #[arg(required_unless_present = "upload")]
    file: Option<PathBuf>,
    /// Send the backup, with attachments, to the bucket in DESKBELL__BACKUP__STORE.
    #[arg(long)]
    upload: bool,
}

pub(super) async fn execute(
    args: BackupArgs,
    settings: &Settings,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    match args.file {
        Some(file) if !args.upload => back_up(settings, &file),
        dump => upload(settings, dump, shutdown).await,
    }
}

fn back_up(settings: &Settings, to: &Path) -> anyhow::Result<()> {
    let file = open_database::existing_file(settings)?.context(
        "with Docker Compose, run deploy/backup.sh. To back up another PostgreSQL server, run: pg_dump \
         --format=custom --no-privileges --file=deskbell.dump \"$DATABASE_URL\"",
    )?;
    ensure!(to != Path::new("-"), "can't write a backup to standard output; specify a file");
    ensure!(!to.starts_with("s3:"), "to back up to your bucket, run `deskbell backup --upload`");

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

async fn upload(
    settings: &Settings,
    dump: Option<PathBuf>,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    let bucket = settings.backup.bucket().context(
        "set DESKBELL__BACKUP__STORE and its keys first. See \"Off-site backups\" in docs/backup-and-restore.md",
    )?;
    let database = match (settings.database.file(), dump) {
        (Some(file), None) => SourceDatabase::Sqlite(file.to_owned()),
        (None, Some(dump)) => SourceDatabase::PgDump(dump),
        (None, None) if let Some(temp_folder) = settings.backup.folder.clone() => {
            SourceDatabase::Postgres { server: PostgresDatabase::new(&settings.database.url)?, temp_folder }
        }
        (Some(_), Some(_)) => bail!("with SQLite, run `deskbell backup --upload` without a file"),
        (None, None) => {
            bail!("with PostgreSQL, specify a new file from `pg_dump --format=custom --no-privileges`")
        }
    };

    let store = open_database::open(settings, shutdown).await?;
    let files = settings.file_location().map(Storage::open).transpose()?;
    let source = Source { store, files, database };
    let backups = OffsiteBackups::open(bucket)?;

    let result = shutdown.run_until_cancelled(backups.upload(&source, SystemClock.now())).await;
    let Uploaded { id, chats, attachments, missing_attachments, skipped } = result
        .context("the upload was interrupted; earlier backups are unchanged")?
        .with_context(|| format!("couldn't finish the backup to {backups}"))?;

    print_line(format_args!(
        "Uploaded and verified {id} in {backups} (chats: {chats}, attachments: {attachments})."
    ))?;
    for object in skipped {
        print_line(format_args!("Warning: couldn't read {object}."))?;
    }
    if missing_attachments > 0 {
        print_line(format_args!(
            "Attachments missing from this server and not backed up: {missing_attachments}."
        ))?;
    }
    Ok(())
}
