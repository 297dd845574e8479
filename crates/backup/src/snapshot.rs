//! Point-in-time copies of a database that don't block writers.

use std::fs::{self, File};
use std::io::Read as _;
use std::path::Path;

use anyhow::{Context as _, ensure};
use deskbell_runtime::disk_space::DiskSpace;
use diesel::connection::SimpleConnection as _;
use diesel::sql_types::Text;
use diesel::{RunQueryDsl as _, SqliteConnection, sql_query};

use crate::attachments::{FileCounts, Transfer, sync_files, unlink_shared};
use crate::integrity::{quick_check, with_remedy};
use crate::{SqliteFile, create_private};

const TEMP_SUFFIX: &str = ".deskbell-unfinished";
const SQLITE_MAGIC: &[u8; 16] = b"SQLite format 3\0";

/// A verified, synced copy under a temporary name. Deleted on drop unless persisted.
#[derive(Debug)]
pub struct Snapshot {
    pub(crate) copy: SqliteFile,
    pub(crate) file: File,
}

impl SqliteFile {
    /// Writes a backup that shares no file with the site. Returns its size and the attachment result; chats are saved
    /// even if attachments fail. Replaces an existing backup atomically.
    pub fn back_up(&self, to: &Path, files: &[&Path]) -> anyhow::Result<(u64, anyhow::Result<FileCounts>)> {
        self.back_up_by(Transfer::Copy, to, files)
    }

    /// Takes each attachment from the first folder in `files` that has it.
    pub(crate) fn back_up_by(
        &self,
        transfer: Transfer,
        to: &Path,
        files: &[&Path],
    ) -> anyhow::Result<(u64, anyhow::Result<FileCounts>)> {
        let to = Self::new(to);
        let display_path = to.path.display();

        let is_own_file =
            ["", "-wal", "-shm", ".lock"].iter().any(|suffix| to.path == self.with_suffix(suffix));
        let is_live = is_own_file || to.lock_path().exists();
        ensure!(!is_live, "{display_path} is part of a live database; choose a different file");
        ensure!(
            !to.path.is_dir(),
            "{display_path} is a folder; specify a file, such as {display_path}/backup.sqlite"
        );
        ensure!(
            !to.exists() || to.is_backup()?,
            "{display_path} already exists and isn't a backup; choose a different file"
        );

        let snapshot = self.snapshot_next_to(&to)?;
        let bytes = snapshot.file.metadata()?.len();
        let save_files = || {
            let Some(live) = files.first() else { return Ok(FileCounts::default()) };
            if transfer == Transfer::Copy {
                unlink_shared(&to.files_dir(), live)?;
            }
            sync_files(&snapshot.copy.file_names()?, files, &to.files_dir(), transfer, |_| {})
        };
        let counts = save_files();

        snapshot.persist(&to)?;
        Ok((bytes, counts))
    }

    /// Unlike other copies, this one may use the disk's reserve, because the upgrade can't go on without it. It leaves half
    /// of the database's size free for the migration. `deploy/debian/preinst` makes the same check.
    pub(crate) fn back_up_before_upgrade(&self, to: &Self) -> anyhow::Result<()> {
        remove_abandoned(to.folder());
        let bytes = self.total_bytes()?;
        DiskSpace { reserve_bytes: bytes / 2, ..DiskSpace::at(to.folder())? }.require(bytes)?;

        self.snapshot(to)?.persist(to)
    }

    /// Creates a temporary copy in the folder of `destination`, if the disk has room for it.
    pub fn snapshot_next_to(&self, destination: &Self) -> anyhow::Result<Snapshot> {
        remove_abandoned(destination.folder());
        // A missing folder gets a clearer error below.
        if let Ok(disk) = DiskSpace::at(destination.folder()) {
            disk.require(self.total_bytes()?)?;
        }
        self.snapshot(destination)
    }

    fn snapshot(&self, destination: &Self) -> anyhow::Result<Snapshot> {
        self.connect("mode=rw")
            .and_then(|mut source| Snapshot::take(&mut source, destination))
            .map_err(with_remedy)
    }

    pub(crate) fn is_sqlite(&self) -> anyhow::Result<bool> {
        let mut file =
            File::open(&self.path).with_context(|| format!("couldn't read {}", self.path.display()))?;
        let mut magic = [0; SQLITE_MAGIC.len()];
        Ok(file.read_exact(&mut magic).is_ok() && magic == *SQLITE_MAGIC)
    }

    fn is_backup(&self) -> anyhow::Result<bool> {
        let has_our_tables =
            |mut file: SqliteConnection| file.batch_execute("SELECT resend FROM deliveries LIMIT 0").is_ok();
        Ok(self.is_sqlite()? && self.connect("immutable=1").is_ok_and(has_our_tables))
    }
}

impl Snapshot {
    pub fn path(&self) -> &Path {
        &self.copy.path
    }

    pub(crate) fn take(source: &mut SqliteConnection, destination: &SqliteFile) -> anyhow::Result<Self> {
        let copy =
            SqliteFile { path: destination.with_suffix(&format!(".{}{TEMP_SUFFIX}", std::process::id())) };
        remove_abandoned(destination.folder());
        let file = create_private(&copy.path)
            .with_context(|| format!("couldn't write to the folder {}", copy.folder().display()))?;
        let snapshot = Self { copy, file };
        let path = snapshot.copy.path.to_str().context("choose a path that is valid UTF-8")?;
        sql_query("VACUUM INTO ?").bind::<Text, _>(path).execute(source)?;
        let mut copy = snapshot.copy.connect("mode=rw")?;
        // Lower than any checkpoint number, so the file is always recognized as a copy.
        copy.batch_execute("PRAGMA user_version = 0")?;
        quick_check(&mut copy)?;
        Ok(snapshot)
    }

    pub(crate) fn persist(self, destination: &SqliteFile) -> anyhow::Result<()> {
        self.file.sync_all()?;
        fs::rename(&self.copy.path, &destination.path)
            .with_context(|| format!("couldn't write to {}", destination.path.display()))?;
        let _best_effort = File::open(destination.folder()).and_then(|folder| folder.sync_all());
        Ok(())
    }
}

/// Deletes the snapshots of processes that were killed.
fn remove_abandoned(folder: &Path) {
    let parse_pid = |name: &str| name.split_once(TEMP_SUFFIX)?.0.rsplit('.').next()?.parse::<u32>().ok();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let Some(id) = entry.file_name().to_str().and_then(parse_pid) else { continue };
        // In a container, the killed process had the same PID as this one.
        if id == std::process::id() || !Path::new("/proc").join(id.to_string()).exists() {
            let _best_effort = fs::remove_file(entry.path());
        }
    }
}

impl Drop for Snapshot {
    fn drop(&mut self) {
        for suffix in ["", "-journal", "-wal", "-shm"] {
            let _may_not_exist = fs::remove_file(self.copy.with_suffix(suffix));
        }
    }
}
