//! `deskbell restore s3://bucket`.

use std::path::Path;

use anyhow::{Context as _, ensure};
use deskbell_backup::SqliteFile;
use deskbell_files::Storage;
use deskbell_offsite::{Backup, Catalog, Format, OffsiteBackups};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::FileLocation;

use super::{RestoreArgs, live_file, print_line, replace_database};

const DOWNLOAD_FOLDER: &str = "deskbell-download";

pub(super) async fn restore(url: &str, args: &RestoreArgs, settings: &Settings) -> anyhow::Result<()> {
    let backups = OffsiteBackups::open(settings.backup.bucket_at(url).context(
        "first add DESKBELL__BACKUP__S3_ENDPOINT, DESKBELL__BACKUP__S3_REGION, DESKBELL__BACKUP__S3_ACCESS_KEY, and \
         DESKBELL__BACKUP__S3_SECRET_KEY to your settings. See \"Off-site backups\" in docs/backup-and-restore.md",
    )?)?;
    let catalog = backups.catalog().await.with_context(|| {
        format!("couldn't read {backups} (check its name and the DESKBELL__BACKUP__ settings)")
    })?;
    print_catalog(&catalog)?;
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
        return download(&backups, backup, to, settings.file_location()).await;
    }

    let live = live_file(settings)?;
    ensure!(
        backup.format == Format::Sqlite,
        "this is a PostgreSQL backup, so restore it with deploy/restore.sh"
    );
    let lock = live.lock()?;
    let folder = live.path().with_file_name(DOWNLOAD_FOLDER);
    let _left_by_a_killed_restore = std::fs::remove_dir_all(&folder);
    let folder = tempfile::Builder::new()
        .prefix(DOWNLOAD_FOLDER)
        .rand_bytes(0)
        .tempdir_in(folder.with_file_name(""))?;
    let copy = SqliteFile::new(&folder.path().join("backup.sqlite"));
    let files = match settings.file_location() {
        Some(FileLocation::Folder(_)) => Some(FileLocation::Folder(copy.files_dir())),
        bucket => bucket,
    };
    download(&backups, backup, copy.path(), files).await?;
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
    catalog
        .unreadable
        .iter()
        .try_for_each(|backup| print_line(format_args!("Warning: couldn't read {backup}.")))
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
) -> anyhow::Result<()> {
    print_line(format_args!("Downloading {}...", backup.id()))?;
    let files = files.map(Storage::open).transpose()?;
    let damaged =
        backups.download(backup, to, files.as_ref()).await.context("the database wasn't changed")?;
    damaged.iter().try_for_each(|name| print_line(format_args!("Warning: skipped the attachment {name}.")))
}
