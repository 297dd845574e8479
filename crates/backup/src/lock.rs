//! Prevents two processes from using one database. Uses a separate file, because SQLite locks the database
//! itself.

use std::fs::{self, File, OpenOptions, TryLockError};
use std::path::PathBuf;
use std::{fmt, io};

use anyhow::Context as _;

use crate::{SqliteFile, create_private};

/// Released when the process exits, even on a crash.
#[derive(Debug)]
pub struct Lock {
    pub(crate) database: SqliteFile,
    pub(crate) file: File,
}

/// Another process has the lock.
#[derive(Debug)]
pub struct InUseError(PathBuf);

impl SqliteFile {
    /// Fails with [`InUseError`] if Deskbell is running on this database.
    pub fn lock(&self) -> anyhow::Result<Lock> {
        let path = self.lock_path();
        let file = self.open_lock().with_context(|| {
            format!(
                "couldn't write to {} (the current user must own the folder and its files)",
                path.display()
            )
        })?;

        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => return Err(InUseError(self.path.clone()).into()),
            Err(TryLockError::Error(error)) => {
                tracing::warn!(error = %error, "file locking is unavailable; make sure no other Deskbell \
                     process uses this database");
            }
        }

        if !self.exists() {
            // Clear the checkpoint number left by a deleted database.
            file.set_len(0)?;
        }
        Ok(Lock { database: self.clone(), file })
    }

    pub(crate) fn lock_path(&self) -> PathBuf {
        self.with_suffix(".lock")
    }

    fn open_lock(&self) -> io::Result<File> {
        fs::create_dir_all(self.folder())?;
        match create_private(&self.lock_path()) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
                OpenOptions::new().write(true).open(self.lock_path())
            }
            created => created.inspect(|file| self.chown_to_folder_owner(file)),
        }
    }
}

impl Lock {
    pub const fn database(&self) -> &SqliteFile {
        &self.database
    }
}

impl fmt::Display for InUseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "another Deskbell process is using {}; stop it first", self.0.display())
    }
}

impl std::error::Error for InUseError {}
