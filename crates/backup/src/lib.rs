//! Backups of either database, and file-level SQLite operations: locking, checkpoints, and restores. Every function
//! blocks.

mod attachments;
mod checkpoint;
mod installation;
mod integrity;
mod lock;
mod nightly;
mod postgres;
mod preserve_on_restore;
mod restore;
mod scrub_deleted_data;
mod snapshot;

pub use attachments::FileCounts;
pub use lock::{InUseError, Lock};
pub use nightly::{Backup, NightlyBackups};
pub use postgres::PostgresDatabase;
pub use restore::RestoreOutcome;
pub use snapshot::Snapshot;

use std::fs::{self, File, OpenOptions};
use std::io;
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _, fchown};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, anyhow};
use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, SqliteConnection};
use url::Url;

/// The path of a database, which may not exist yet.
#[derive(Clone, Debug)]
pub struct SqliteFile {
    /// Absolute, with symlinks resolved, because SQLite keeps its WAL next to the real file.
    path: PathBuf,
}

impl SqliteFile {
    pub fn new(path: &Path) -> Self {
        let path = path.canonicalize().or_else(|_| std::path::absolute(path)).unwrap_or_else(|_| path.into());
        Self { path }
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// False for an empty file. True if the check itself fails, so that opening the file reports the error.
    pub fn exists(&self) -> bool {
        fs::metadata(&self.path)
            .map_or_else(|error| error.kind() != io::ErrorKind::NotFound, |file| file.len() > 0)
    }

    fn folder(&self) -> &Path {
        self.path.parent().unwrap_or(&self.path)
    }

    fn with_suffix(&self, suffix: &str) -> PathBuf {
        let mut path = self.path.clone().into_os_string();
        path.push(suffix);
        path.into()
    }

    /// The most that a copy can take.
    fn total_bytes(&self) -> io::Result<u64> {
        Ok(fs::metadata(&self.path)?.len() + self.wal_bytes())
    }

    fn wal_bytes(&self) -> u64 {
        fs::metadata(self.with_suffix("-wal")).map_or(0, |log| log.len())
    }

    fn uri(&self, options: &str) -> anyhow::Result<String> {
        let url =
            Url::from_file_path(&self.path).map_err(|()| anyhow!("the current folder no longer exists"))?;
        Ok(format!("{url}?{options}"))
    }

    /// Never creates the file. `options` are SQLite URI parameters.
    fn connect(&self, options: &str) -> anyhow::Result<SqliteConnection> {
        let mut connection = SqliteConnection::establish(&self.uri(options)?)
            .with_context(|| format!("couldn't open {}", self.path.display()))?;
        connection.batch_execute("PRAGMA busy_timeout = 5000; PRAGMA trusted_schema = OFF")?;
        Ok(connection)
    }

    /// Keeps files created by root usable by the service user.
    fn chown_to_folder_owner(&self, file: &File) {
        if let Ok(folder) = fs::metadata(self.folder()) {
            let _requires_root = fchown(file, Some(folder.uid()), Some(folder.gid()));
        }
    }
}

fn create_private(path: &Path) -> io::Result<File> {
    OpenOptions::new().read(true).write(true).create_new(true).mode(0o600).open(path)
}

/// A crash leaves either the old line or the new one.
fn write_atomically(path: &Path, line: &str) -> io::Result<()> {
    let unfinished = path.with_added_extension("unfinished");
    fs::write(&unfinished, format!("{line}\n"))?;
    File::open(&unfinished)?.sync_all()?;
    fs::rename(unfinished, path)
}
