//! Daily backups, named by date (`deskbell-2027-01-31.sqlite`). The folder is the only state.

use std::cmp::Reverse;
use std::fs::{self, DirBuilder};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use anyhow::{Context as _, ensure};
use jiff::civil::Date;
use jiff::{SignedDuration, ZonedDateTime};

use crate::{Gathered, SqliteFile};

/// How long after midnight the day's backup is due.
const DUE_AFTER: SignedDuration = SignedDuration::from_hours(3);
const EARLIER: &str = "earlier";

#[derive(Clone, Debug)]
pub struct NightlyBackups {
    database: SqliteFile,
    folder: PathBuf,
    /// Number of backups to keep.
    days: usize,
}

#[derive(Clone, Debug)]
pub struct Backup {
    pub path: PathBuf,
    pub bytes: u64,
    pub made_at: SystemTime,
    day: Date,
}

impl Backup {
    pub fn lacks_files(&self) -> bool {
        SqliteFile::at(&self.path).lacks_files()
    }
}

impl NightlyBackups {
    /// `None` if `days` is 0. The folder defaults to `backups`, next to the database.
    pub fn of(database: &SqliteFile, folder: Option<&Path>, days: usize) -> Option<Self> {
        let folder =
            folder.map_or_else(|| database.folder().join("backups"), |folder| SqliteFile::at(folder).path);
        (days > 0).then(|| Self { database: database.clone(), folder, days })
    }

    pub fn folder(&self) -> &Path {
        &self.folder
    }

    pub fn newest(&self) -> Option<Backup> {
        self.list().into_iter().max_by_key(|backup| backup.made_at)
    }

    /// Creates today's backup if it's missing and prunes old ones. Returns its path and attachment counts.
    pub fn make_if_due(
        &self,
        now: &ZonedDateTime,
        files: Option<&Path>,
    ) -> anyhow::Result<Option<(PathBuf, Gathered)>> {
        let today = now.saturating_sub(DUE_AFTER).date();
        let mut older = self.list();
        if older.iter().any(|backup| backup.day == today && !backup.lacks_files()) {
            return Ok(None);
        }
        older.retain(|backup| backup.day != today);
        let folder = self.folder.display();
        DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(&self.folder)
            .with_context(|| format!("couldn't create {folder}"))?;
        // Prune future-dated backups (from a bad clock) first.
        older.sort_by_key(|backup| Reverse((backup.day < today, backup.day)));
        let bytes = fs::metadata(&self.database.path)?.len() + self.database.log_bytes();
        let disk = rustix::fs::statvfs(&self.folder)?;
        let sizes: Vec<u64> = older.iter().map(|backup| backup.bytes).collect();
        let free = disk.f_bavail.saturating_mul(disk.f_frsize);
        ensure!(
            free / 2 >= bytes,
            "not enough disk space in {folder}; free space must be at least twice the database size"
        );
        let path = self.folder.join(self.name_for(today));
        // On a different disk, link attachments from the previous backup instead of copying them again.
        let last = older.first().map(|last| SqliteFile::at(&last.path).files());
        let sources: Vec<&Path> = files.into_iter().chain(files.and(last.as_deref())).collect();
        let (_, gathered) = self
            .database
            .back_up(&path, &sources)
            .with_context(|| format!("couldn't back up to {folder} (check its free space and ownership)"))?;
        for old in older.iter().skip(fitting(&sizes, bytes, free).min(self.days - 1)) {
            fs::remove_file(&old.path)?;
        }
        self.remove_lone_files()?;
        Ok(Some((path, gathered?)))
    }

    /// Removes the attachment folders of deleted or unfinished backups.
    fn remove_lone_files(&self) -> std::io::Result<()> {
        for entry in fs::read_dir(&self.folder)?.flatten() {
            let name = entry.file_name().into_string().unwrap_or_default();
            let backup = name.strip_suffix(".files").filter(|backup| self.day_of(backup).is_some());
            if backup.is_some_and(|backup| !self.folder.join(backup).exists()) {
                fs::remove_dir_all(entry.path())?;
            }
        }
        Ok(())
    }

    /// Moves a previous database's backups out of the rotation. Call when the database is new.
    pub fn keep_as_earlier(&self) -> anyhow::Result<()> {
        let earlier = self.folder.join(EARLIER);
        for backup in self.list() {
            fs::create_dir_all(&earlier)?;
            let name = backup.path.file_name().unwrap_or_default();
            // On a name conflict, keep the archived backup: it's older, so more likely to have the lost data.
            if !earlier.join(name).exists() {
                let files = SqliteFile::at(&backup.path).files();
                if files.exists() {
                    fs::rename(files, SqliteFile::at(&earlier.join(name)).files())?;
                }
                fs::rename(&backup.path, earlier.join(name))?;
            }
        }
        Ok(())
    }

    /// The folder holding a previous database's backups, if it exists.
    pub fn earlier(&self) -> Option<PathBuf> {
        Some(self.folder.join(EARLIER)).filter(|folder| folder.exists())
    }

    fn list(&self) -> Vec<Backup> {
        let backup = |entry: fs::DirEntry| {
            let (day, file) = (self.day_of(entry.file_name().to_str()?)?, entry.metadata().ok()?);
            Some(Backup { day, bytes: file.len(), made_at: file.modified().ok()?, path: entry.path() })
        };
        fs::read_dir(&self.folder).into_iter().flatten().flatten().filter_map(backup).collect()
    }

    fn day_of(&self, name: &str) -> Option<Date> {
        let day = name.strip_prefix(&self.prefix())?.strip_suffix(".sqlite")?.parse().ok()?;
        (name == self.name_for(day)).then_some(day)
    }

    fn name_for(&self, day: Date) -> String {
        format!("{}{day}.sqlite", self.prefix())
    }

    fn prefix(&self) -> String {
        format!("{}-", self.database.path.file_stem().unwrap_or_default().display())
    }
}

/// How many older backups fit alongside a new one while leaving as much space free as the backups use.
fn fitting(older: &[u64], new: u64, free: u64) -> usize {
    let allowed = free.saturating_add(older.iter().sum()) / 2;
    let mut taken = new;
    older
        .iter()
        .take_while(|bytes| {
            taken += **bytes;
            taken <= allowed
        })
        .count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backups_leave_at_least_as_much_room_as_they_take() {
        assert_eq!(fitting(&[10; 6], 10, 80), 6);
        assert_eq!(fitting(&[10; 6], 10, 79), 5);
        assert_eq!(fitting(&[10; 6], 10, 20), 3);
        assert_eq!(fitting(&[], 10, 20), 0);
    }
}
