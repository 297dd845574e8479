//! Integrity and permission checks, with more actionable errors than SQLite's.

use std::fs::{self, OpenOptions};
use std::io::ErrorKind;
use std::os::unix::fs::MetadataExt as _;

use anyhow::{Context as _, bail, ensure};
use diesel::dsl::sql;
use diesel::sql_types::Text;
use diesel::{RunQueryDsl as _, SqliteConnection};

use crate::SqliteFile;

const RESTORE_ADVICE: &str = "stop Deskbell and run `deskbell restore FILE` with the latest backup";

impl SqliteFile {
    /// Fails if this process can't use the file. Also completes a manual restore.
    ///
    /// Call before opening the database: closing a file releases all of the process's POSIX locks on it.
    pub fn check_before_opening(&self) -> anyhow::Result<()> {
        if !self.exists() {
            return Ok(());
        }
        let path = self.path.display();
        match OpenOptions::new().write(true).open(&self.path) {
            Ok(_) => ensure!(self.is_sqlite()?, "{path} is corrupted or isn't a database; {RESTORE_ADVICE}"),
            Err(error) if error.kind() == ErrorKind::PermissionDenied => {
                bail!("no permission to write to {path}. Run commands with sudo, and {}", self.chown_advice())
            }
            Err(error) => {
                return Err(error).with_context(|| format!("DATABASE_URL: couldn't write to {path}"));
            }
        }
        self.detect_manual_restore()
    }

    /// Scans the whole database for corruption and checks for root-owned files.
    pub fn check_integrity(&self) -> anyhow::Result<()> {
        if fs::metadata(self.folder())?.uid() != 0 {
            for suffix in ["", "-wal", "-shm", ".lock"] {
                let path = self.with_suffix(suffix);
                let is_owned_by_root = fs::metadata(&path).is_ok_and(|file| file.uid() == 0);
                ensure!(
                    !is_owned_by_root,
                    "{} is owned by root. Unless Deskbell runs as root, {}",
                    path.display(),
                    self.chown_advice()
                );
            }
        }
        self.connect("mode=rw").and_then(|mut database| quick_check(&mut database)).map_err(with_remedy)
    }

    /// Scans the whole database. A scan that can't run, for example because of a lock, isn't damage.
    pub fn is_damaged(&self) -> bool {
        let scanned = self.connect("mode=rw").and_then(|mut database| quick_check(&mut database));
        scanned.is_err_and(|error| is_corruption(&error))
    }

    fn chown_advice(&self) -> String {
        format!("make the deskbell user the owner: sudo chown -R deskbell {}", self.folder().display())
    }
}

pub(crate) fn quick_check(database: &mut SqliteConnection) -> anyhow::Result<()> {
    let result: String = sql::<Text>("PRAGMA quick_check(1)").get_result(database)?;
    ensure!(result == "ok", "the database is malformed");
    Ok(())
}

fn is_corruption(error: &anyhow::Error) -> bool {
    let message = format!("{error:#}");
    message.contains("malformed") || message.contains("file is not a database")
}

/// Adds restore instructions to a corruption error from the live database.
pub(crate) fn with_remedy(error: anyhow::Error) -> anyhow::Error {
    if is_corruption(&error) {
        return anyhow::anyhow!("the SQLite file is corrupted; {RESTORE_ADVICE}");
    }
    error
}
