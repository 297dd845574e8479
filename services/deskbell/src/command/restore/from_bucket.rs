//! `deskbell restore s3://bucket`.

use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, anyhow, ensure};
use deskbell_backup::SqliteFile;
use deskbell_files::Storage;
use deskbell_offsite::{Backup, Catalog, Format, OffsiteBackups};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::FileLocation;

use super::{RestoreArgs, live_file, print_line, replace_database};

/// Holds a download until a restore succeeds.
pub(super) fn download_folder(live: &SqliteFile) -> PathBuf {
    live.path().with_file_name("deskbell-download")
}

pub(super) async fn restore(url: &str, args: &RestoreArgs, settings: &Settings) -> anyhow::Result<()> {
    let backups = OffsiteBackups::open(settings.backup.bucket_at(url).context(
        "first add DESKBELL__BACKUP__S3_ENDPOINT, DESKBELL__BACKUP__S3_REGION, DESKBELL__BACKUP__S3_ACCESS_KEY, and \
         DESKBELL__BACKUP__S3_SECRET_KEY to your settings. See \"Off-site backups\" in docs/backup-and-restore.md",
    )?)?;
    let catalog = backups.catalog().await.with_context(|| {
        format!("couldn't read {backups} (check its name and the DESKBELL__BACKUP__ settings)")
    })?;
    print_catalog(&catalog)?;
    // Otherwise, a passing outage would restore an older backup.
    ensure!(
        catalog.unavailable.is_empty() || args.backup.is_some(),
        "the bucket didn't provide every backup, so the newest may be missing from this list. Try again later, or \
         choose one with --backup ID"
    );
    ensure!(
        !catalog.backups.is_empty(),
        "{backups} has no readable backups. Use the whole URL from DESKBELL__BACKUP__STORE"
    );
    if args.list {
        return Ok(());
    }
    let backup = choose(&catalog, args.backup.as_deref())?;
    if let Some(to) = &args.download_to {
        ensure!(!settings.database.is_sqlite(), "--download-to is only for PostgreSQL");
        ensure!(!to.exists(), "{} already exists. Delete it, or choose another file", to.display());
        let how_to_skip_attachments =
            format!("You can go on without the remaining attachments, using {}", to.display());
        return download(&backups, backup, to, settings.file_location(), &how_to_skip_attachments).await;
    }

    let live = live_file(settings)?;
    ensure!(
        backup.format == Format::Sqlite,
        "this is a PostgreSQL backup, so restore it with deploy/restore.sh"
    );
    let lock = live.lock()?;

    let folder = download_folder(&live);
    DirBuilder::new().recursive(true).mode(0o700).create(&folder)?;
    let copy = SqliteFile::new(&folder.join("backup.sqlite"));

    let files = match settings.file_location() {
        Some(FileLocation::Folder(_)) => Some(FileLocation::Folder(copy.files_dir())),
        bucket => bucket,
    };
    let how_to_skip_attachments = format!(
        "To go on without the remaining attachments, run `deskbell restore {}`",
        std::path::absolute(copy.path())?.display()
    );
    download(&backups, backup, copy.path(), files, &how_to_skip_attachments).await?;

    let attachments = replace_database(settings, &lock, copy.path(), &backup.id())?;
    if attachments.missing > 0 {
        print_line(format_args!("Missing attachments: {}.", attachments.missing))?;
    }
    Ok(())
}

fn print_catalog(catalog: &Catalog) -> anyhow::Result<()> {
    for backup in &catalog.backups {
        let time = jiff::Timestamp::from_microsecond(backup.created_at.as_micros())?.strftime("%H:%M UTC");
        print_line(format_args!("{}  {time}  chats: {}", backup.id(), backup.chats))?;
    }
    for backup in catalog.unreadable.iter().chain(&catalog.unavailable) {
        print_line(format_args!("Warning: couldn't read {backup}."))?;
    }
    Ok(())
}

fn choose<'a>(catalog: &'a Catalog, id: Option<&str>) -> anyhow::Result<&'a Backup> {
    match id {
        Some(id) => {
            let found = catalog.backups.iter().find(|backup| backup.id() == id.trim());
            found.with_context(|| format!("there is no usable backup {id}. Copy an ID from the first column"))
        }
        None => catalog.obvious_choice().context(
            "the newest backup has fewer chats than an earlier database's, so it may be from a new server. \
             Choose one from the list with --backup ID",
        ),
    }
}

async fn download(
    backups: &OffsiteBackups,
    backup: &Backup,
    to: &Path,
    files: Option<FileLocation>,
    how_to_skip_attachments: &str,
) -> anyhow::Result<()> {
    print_line(format_args!("Downloading {}...", backup.id()))?;
    let files = files.map(Storage::open).transpose()?;
    let pending = backups.download_database(backup, to).await.map_err(|error| {
        anyhow!(
            "couldn't download the backup's database ({error:#}). Nothing was changed. Try again later, or choose \
             another backup with --backup ID"
        )
    })?;

    let skipped = backups.download_attachments(pending, files.as_ref()).await.map_err(|error| {
        anyhow!(
            "{error:#}. The database wasn't changed. Finished attachments are kept, so restore again to continue. \
             {how_to_skip_attachments}. The rest would then be only in the bucket's backup {}, so keep its folder",
            backup.id()
        )
    })?;
    skipped.iter().try_for_each(|name| print_line(format_args!("Warning: skipped the attachment {name}.")))
}
