//! Copies a database as it is at one moment, while others go on writing.

use std::fs::{self, File};
use std::io::Read as _;
use std::path::Path;

use anyhow::{Context as _, ensure};
use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::Text;
use diesel::{RunQueryDsl as _, SqliteConnection, sql_query};

use crate::{SqliteFile, create_private};

pub(crate) const UNFINISHED: &str = ".unfinished";
const SQLITE_MAGIC: &[u8; 16] = b"SQLite format 3\0";

/// A checked and synced copy under a temporary name. It is deleted unless it is put in place.
pub(crate) struct Snapshot {
    pub(crate) copy: SqliteFile,
    pub(crate) file: File,
}

impl SqliteFile {
    /// Writes a backup and returns its size. An older backup in that place is replaced once the new one is whole.
    pub fn back_up(&self, to: &Path) -> anyhow::Result<u64> {
        let to = Self::at(to);
        let shown = to.path.display();
        ensure!(
            !["", "-wal", "-shm", ".lock"].iter().any(|suffix| to.path == self.with_suffix(suffix))
                && !to.lock_path().exists(),
            "{shown} belongs to a database that Deskbell uses: name another file"
        );
        ensure!(!to.path.is_dir(), "{shown} is a folder: name a file, such as {shown}/backup.sqlite");
        ensure!(!to.exists() || to.is_sqlite(), "{shown} exists and is no backup: name another file");
        let snapshot = Snapshot::take(&mut self.connect("mode=rw")?, &to)?;
        let bytes = snapshot.file.metadata()?.len();
        snapshot.put_at(&to)?;
        Ok(bytes)
    }

    pub(crate) fn is_sqlite(&self) -> bool {
        let mut magic = [0; SQLITE_MAGIC.len()];
        File::open(&self.path).and_then(|mut file| file.read_exact(&mut magic)).is_ok()
            && magic == *SQLITE_MAGIC
    }
}

impl Snapshot {
    pub(crate) fn take(source: &mut SqliteConnection, beside: &SqliteFile) -> anyhow::Result<Self> {
        let copy = SqliteFile { path: beside.with_suffix(&format!(".{}{UNFINISHED}", std::process::id())) };
        let _left_by_a_killed_process = fs::remove_file(&copy.path);
        let file = create_private(&copy.path)
            .with_context(|| format!("cannot write into the folder {}", copy.folder().display()))?;
        let snapshot = Self { copy, file };
        let path = snapshot.copy.path.to_str().context("choose a path that is valid UTF-8")?;
        sql_query("VACUUM INTO ?").bind::<Text, _>(path).execute(source)?;
        let mut copy = snapshot.copy.connect("mode=rw")?;
        // Lower than the number of any checkpoint, so that it is known for a copy wherever it is put.
        copy.batch_execute("PRAGMA user_version = 0")?;
        let verdict: String = sql::<Text>("PRAGMA quick_check(1)").get_result(&mut copy)?;
        ensure!(verdict == "ok", "the database is damaged: {verdict}");
        Ok(snapshot)
    }

    pub(crate) fn put_at(self, place: &SqliteFile) -> anyhow::Result<()> {
        self.file.sync_all()?;
        fs::rename(&self.copy.path, &place.path)
            .with_context(|| format!("cannot write {}", place.path.display()))?;
        let _not_on_every_disk = File::open(place.folder()).and_then(|folder| folder.sync_all());
        Ok(())
    }
}

impl Drop for Snapshot {
    fn drop(&mut self) {
        for suffix in ["", "-journal"] {
            let _gone_already = fs::remove_file(self.copy.with_suffix(suffix));
        }
    }
}
