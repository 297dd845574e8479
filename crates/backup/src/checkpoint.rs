//! Checkpoints the WAL and detects when the database was swapped for an older copy.
//!
//! SQLite applies any `-wal` file it finds, which corrupts a copy placed next to a newer WAL. To detect this,
//! each checkpoint writes a number to the database header (`user_version`), then to the lock file. Only a
//! copy can have a lower number than the lock file; a crash leaves an equal or higher one.

use std::fs::{self, File};
use std::os::unix::fs::FileExt as _;

use anyhow::{Context as _, ensure};
use diesel::RunQueryDsl as _;
use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::Integer;

use crate::{Lock, SqliteFile};

/// SQLite, "Database File Format", 1.3.
const USER_VERSION_OFFSET: u64 = 60;

impl Lock {
    /// After this, a plain copy of the file contains all earlier writes. Does nothing during a long read.
    pub fn checkpoint(&self) -> anyhow::Result<()> {
        let mut connection = self.database.connect("mode=rw")?;
        let number = self.database.last_checkpoint().saturating_add(1);
        connection.batch_execute(&format!("PRAGMA synchronous = FULL; PRAGMA user_version = {number}"))?;
        // TRUNCATE syncs the file and empties the WAL, which still holds deleted rows. It blocks writers
        // while waiting for readers.
        connection.batch_execute("PRAGMA busy_timeout = 50")?;
        let (busy, _, _): (i32, i32, i32) =
            sql::<(Integer, Integer, Integer)>("PRAGMA wal_checkpoint(TRUNCATE)")
                .get_result(&mut connection)?;
        if busy == 0 {
            self.file.write_all_at(format!("{number:10}\n").as_bytes(), 0)?;
        }
        Ok(())
    }
}

impl SqliteFile {
    /// Completes a manual restore, or fails if the old WAL is still next to the copy.
    pub(crate) fn detect_manual_restore(&self) -> anyhow::Result<()> {
        let expected = self.last_checkpoint();
        if self.header_checkpoint().is_none_or(|number| number >= expected) {
            return Ok(());
        }

        let path = self.path.display();
        ensure!(
            self.wal_bytes() == 0,
            "{path} is an older copy, and the existing -wal file would corrupt it. Stop Deskbell, delete \
             {path}-wal and {path}-shm, then restart. `deskbell restore FILE` handles these files for you"
        );

        self.mark_as_restored(expected).with_context(|| {
            format!(
                "{path} was replaced by a file with no Deskbell data. Run `deskbell restore FILE`, or \
                 delete the file to start over"
            )
        })?;
        tracing::warn!(
            "{path} was replaced by an older copy; all later changes are lost, including opt-outs and API \
             token revocations"
        );
        Ok(())
    }

    pub(crate) fn last_checkpoint(&self) -> i32 {
        let recorded = fs::read_to_string(self.lock_path()).unwrap_or_default();
        recorded.trim().parse().unwrap_or(0)
    }

    fn header_checkpoint(&self) -> Option<i32> {
        let mut number = [0; 4];
        File::open(&self.path).ok()?.read_exact_at(&mut number, USER_VERSION_OFFSET).ok()?;
        Some(i32::from_be_bytes(number))
    }
}
