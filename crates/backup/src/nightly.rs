//! Daily backups, named by date (`deskbell-2027-01-31.sqlite` or `.dump`). The folder is the only state.

use std::cmp::Reverse;
use std::fmt::Display;
use std::fs::{self, DirBuilder, File};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use anyhow::{Context as _, bail};
use deskbell_domain::Timestamp;
use deskbell_runtime::disk_space::DiskSpace;
use jiff::civil::Date;
use jiff::{SignedDuration, ZonedDateTime};

use crate::attachments::{Transfer, files_dir, is_incomplete};
use crate::{FileCounts, PostgresDatabase, SqliteFile, installation};

/// How long after midnight the day's backup is due.
const DUE_AFTER: SignedDuration = SignedDuration::from_hours(3);
const BEFORE_UPGRADE: &str = "before-upgrade-";

#[derive(Clone, Debug)]
pub struct NightlyBackups {
    database: Database,
    folder: PathBuf,
    /// Number of backups to keep.
    days: usize,
}

#[derive(Clone, Debug)]
enum Database {
    Sqlite(SqliteFile),
    Postgres(PostgresDatabase),
}

impl Database {
    fn total_bytes(&self) -> anyhow::Result<u64> {
        match self {
            Self::Sqlite(file) => Ok(file.total_bytes()?),
            Self::Postgres(server) => server.total_bytes(),
        }
    }

    fn back_up(&self, to: &Path, files: &[&Path]) -> anyhow::Result<(u64, anyhow::Result<FileCounts>)> {
        match self {
            Self::Sqlite(file) => file.back_up_by(Transfer::Link, to, files),
            Self::Postgres(server) => server.back_up(to, files),
        }
    }

    /// What comes before and after the date in a backup's name.
    fn affixes(&self) -> (String, &'static str) {
        match self {
            Self::Sqlite(file) => {
                (format!("{}-", file.path.file_stem().unwrap_or_default().display()), ".sqlite")
            }
            Self::Postgres(_) => ("deskbell-".to_owned(), ".dump"),
        }
    }
}

#[derive(Clone, Debug)]
pub struct Backup {
    pub path: PathBuf,
    pub bytes: u64,
    pub created_at: Timestamp,
    day: Date,
}

impl Backup {
    pub fn is_incomplete(&self) -> bool {
        is_incomplete(&self.path)
    }
}

impl NightlyBackups {
    /// `None` if `days` is 0. The folder defaults to `backups`, next to the database.
    pub fn new(database: &SqliteFile, folder: Option<&Path>, days: usize) -> Option<Self> {
        (days > 0).then(|| Self::in_folder(database, folder, days))
    }

    /// `None` if `days` is 0.
    pub fn for_postgres(database: PostgresDatabase, folder: &Path, days: usize) -> Option<Self> {
        (days > 0).then(|| Self::of_dumps(database, folder, days))
    }

    pub(crate) fn of_dumps(database: PostgresDatabase, folder: &Path, days: usize) -> Self {
        Self { database: Database::Postgres(database), folder: folder.to_owned(), days }
    }

    fn in_folder(database: &SqliteFile, folder: Option<&Path>, days: usize) -> Self {
        let folder =
            folder.map_or_else(|| database.folder().join("backups"), |folder| SqliteFile::new(folder).path);
        Self { database: Database::Sqlite(database.clone()), folder, days }
    }

    /// The date of the latest backup that's due at this time.
    pub fn day_of(time: &ZonedDateTime) -> Date {
        time.saturating_sub(DUE_AFTER).date()
    }

    pub fn folder(&self) -> &Path {
        &self.folder
    }

    pub fn newest(&self) -> Option<Backup> {
        self.list().into_iter().max_by_key(|backup| backup.created_at)
    }

    /// Creates the folder, and sets aside any dumps in it that belong to another installation.
    pub fn claim_folder(&self) -> anyhow::Result<()> {
        self.create_folder()?;
        match &self.database {
            // An empty SQLite database is never created beside backups. See `SqliteFile::check_not_lost`.
            Database::Sqlite(_) => Ok(()),
            Database::Postgres(database) => installation::claim(self, database),
        }
    }

    /// Creates today's backup if it's missing and prunes old ones. Returns its path and attachment counts.
    pub fn create_if_due(
        &self,
        now: &ZonedDateTime,
        files: Option<&Path>,
    ) -> anyhow::Result<Option<(PathBuf, FileCounts)>> {
        let today = Self::day_of(now);
        if self.list().iter().any(|backup| backup.day == today && !backup.is_incomplete()) {
            return Ok(None);
        }

        self.claim_folder()?;
        let mut older = self.list();
        older.retain(|backup| backup.day != today);

        // Prune future-dated backups (from a bad clock) first.
        older.sort_by_key(|backup| Reverse((backup.day < today, backup.day)));
        if DiskSpace::at(&self.folder)?.require(self.database.total_bytes()?).is_err() {
            self.remove_expired(&mut older, today)?;
        }

        let sizes: Vec<u64> = older.iter().map(|backup| backup.bytes).collect();
        let free = DiskSpace::at(&self.folder)?.free_bytes;
        let path = self.folder.join(self.name_for(today));
        // On a different disk, link attachments from the previous backup instead of copying them again.
        let last = older.first().map(|last| files_dir(&last.path));
        let sources: Vec<&Path> = files.into_iter().chain(files.and(last.as_deref())).collect();
        let (bytes, counts) = self
            .database
            .back_up(&path, &sources)
            .with_context(|| format!("couldn't back up to {}", self.folder.display()))?;

        let keep_count = count_that_fit(&sizes, bytes, free).min(self.days - 1);
        for old in older.iter().skip(keep_count) {
            fs::remove_file(&old.path)?;
        }
        self.remove_orphaned_files()?;
        self.remove_upgrade_backups(now)?;

        Ok(Some((path, counts?)))
    }

    /// Saves the database as it is before migrating to `version`. Attachments don't change, so they're left out.
    pub fn create_before_upgrade(&self, version: &str) -> anyhow::Result<PathBuf> {
        let Database::Sqlite(file) = &self.database else {
            bail!("only SQLite is backed up before an upgrade")
        };
        if !self.folder.exists() {
            self.create_folder()?;
            file.chown_to_folder_owner(&File::open(&self.folder)?);
        }

        // One from an earlier try is replaced, because it lacks the chats since the owner went back.
        let path = self.folder.join(self.name_for(format_args!("{BEFORE_UPGRADE}{version}")));
        file.back_up_before_upgrade(&SqliteFile::new(&path))?;
        Ok(path)
    }

    fn create_folder(&self) -> anyhow::Result<()> {
        let created = DirBuilder::new().recursive(true).mode(0o700).create(&self.folder);
        created.with_context(|| format!("couldn't create {}", self.folder.display()))
    }

    /// They expire with the nightly backups, so that deleted chats don't stay in them.
    fn remove_upgrade_backups(&self, now: &ZonedDateTime) -> anyhow::Result<()> {
        let prefix = self.database.affixes().0 + BEFORE_UPGRADE;
        let now = UNIX_EPOCH + Duration::from_secs(now.timestamp().as_second().unsigned_abs());
        let expired_at = now - Duration::from_hours(24 * self.days as u64);
        for entry in fs::read_dir(&self.folder)?.flatten() {
            if entry.file_name().to_string_lossy().starts_with(&prefix)
                && entry.metadata()?.modified()? < expired_at
            {
                fs::remove_file(entry.path())?;
            }
        }
        Ok(())
    }

    /// Keeps the rotation going while no new backup fits, or deleted attachments would never free their space. The
    /// newest backup always stays.
    fn remove_expired(&self, backups: &mut Vec<Backup>, today: Date) -> std::io::Result<()> {
        let is_expired =
            |backup: &mut Backup| today.duration_since(backup.day).as_hours() / 24 >= self.days as i64;
        while backups.len() > 1
            && let Some(expired) = backups.pop_if(is_expired)
        {
            fs::remove_file(expired.path)?;
        }
        self.remove_orphaned_files()
    }

    /// Removes the attachment folders of deleted or unfinished backups.
    fn remove_orphaned_files(&self) -> std::io::Result<()> {
        for entry in fs::read_dir(&self.folder)?.flatten() {
            let name = entry.file_name().into_string().unwrap_or_default();
            let backup = name.strip_suffix(".files").filter(|backup| self.parse_day(backup).is_some());
            if backup.is_some_and(|backup| !self.folder.join(backup).exists()) {
                fs::remove_dir_all(entry.path())?;
            }
        }
        Ok(())
    }

    pub(crate) fn list(&self) -> Vec<Backup> {
        let backup = |entry: fs::DirEntry| {
            let day = self.parse_day(entry.file_name().to_str()?)?;
            let file = entry.metadata().ok()?;
            let modified = file.modified().ok()?.duration_since(UNIX_EPOCH).unwrap_or_default();
            let created_at = Timestamp::from_micros(0).plus(modified);
            Some(Backup { day, bytes: file.len(), created_at, path: entry.path() })
        };
        fs::read_dir(&self.folder).into_iter().flatten().flatten().filter_map(backup).collect()
    }

    fn parse_day(&self, name: &str) -> Option<Date> {
        let (prefix, extension) = self.database.affixes();
        let day: Date = name.strip_circumfix(&prefix, extension)?.parse().ok()?;
        (name == self.name_for(day)).then_some(day)
    }

    fn name_for(&self, label: impl Display) -> String {
        let (prefix, extension) = self.database.affixes();
        format!("{prefix}{label}{extension}")
    }
}

impl SqliteFile {
    /// Fails if the file is missing but has nightly backups, even if they've since been turned off. An empty database in
    /// its place would accept chats with no one to text, and its backups would replace the real ones.
    pub fn check_not_lost(&self, backup_folder: Option<&Path>) -> anyhow::Result<()> {
        if self.exists() {
            return Ok(());
        }

        let backups = NightlyBackups::in_folder(self, backup_folder, 0);
        let Some(newest) = backups.newest() else { return Ok(()) };
        bail!(
            "the database {} is missing or empty, but it has backups. To restore the newest, run `deskbell restore \"{}\"`. To \
             start with an empty database instead, move the backups out of {}",
            self.path.display(),
            newest.path.display(),
            backups.folder.display()
        )
    }
}

/// How many older backups fit alongside a new one while leaving as much space free as the backups use.
fn count_that_fit(older: &[u64], new: u64, free: u64) -> usize {
    let allowed = free.saturating_add(older.iter().sum()) / 2;
    let mut used = new;
    older
        .iter()
        .take_while(|bytes| {
            used += **bytes;
            used <= allowed
        })
        .count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backups_use_at_most_half_of_available_space() {
        assert_eq!(count_that_fit(&[10; 6], 10, 80), 6);
        assert_eq!(count_that_fit(&[10; 6], 10, 79), 5);
        assert_eq!(count_that_fit(&[10; 6], 10, 20), 3);
        assert_eq!(count_that_fit(&[], 10, 20), 0);
    }
}
