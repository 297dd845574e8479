use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use diesel::connection::SimpleConnection as _;
use jiff::Timestamp;

use crate::carry_over::Migrate;
use crate::files::{Gathered, gather, names_in};
use crate::snapshot::Snapshot;
use crate::{Lock, SqliteFile};

/// A new epoch makes open widgets drop messages missing from the backup. Queued notices may have been sent
/// since the backup. Mirrors `deploy/postgres/restored.sql`.
const RESTORED: &str = "\
    UPDATE settings SET value = json_object('epoch', lower(hex(randomblob(16)))), version = version + 1 WHERE section = 'epoch'; \
    UPDATE deliveries SET resend = 'possible_duplicate' WHERE state = 'ready' AND resend IS NULL";

#[derive(Debug)]
pub struct Restored {
    /// Where the replaced database and its files are kept.
    pub replaced: Option<PathBuf>,
    pub files: Gathered,
    /// Whether later opt-outs and token revocations were preserved.
    pub carried_over: anyhow::Result<()>,
}

impl Lock {
    /// Replaces the database with a backup and restores attachments to `files`. An invalid backup changes
    /// nothing.
    pub fn restore(
        &self,
        backup: &Path,
        files: Option<&Path>,
        now: Timestamp,
        migrate: &Migrate<'_>,
    ) -> anyhow::Result<Restored> {
        let (database, backup) = (&self.database, SqliteFile::at(backup));
        let shown = backup.path.display();
        ensure!(backup.path != database.path, "{shown} is the live database; specify a backup file");
        ensure!(
            backup.is_sqlite()?,
            "{shown} isn't a backup. Use a file created by `deskbell backup`, and decompress it \
             first if needed"
        );
        // `immutable` avoids creating files next to the backup, but also ignores its WAL.
        let mut source = backup.connect(if backup.log_bytes() > 0 { "mode=ro" } else { "immutable=1" })?;
        let snapshot = Snapshot::take(&mut source, database)
            .with_context(|| format!("couldn't restore {shown} (nothing was changed)"))?;
        snapshot.copy.mark_as_restored(database.last_checkpoint()).with_context(|| {
            format!("{shown} contains no Deskbell data, so nothing was changed. Try another backup")
        })?;
        let carried_over = snapshot.copy.carry_over(database, migrate);
        database.give_to_owner(&snapshot.file);
        let (kept, names) = (database.place_aside(now), snapshot.copy.file_names()?);
        if let Some(files) = files {
            let present = names_in(files);
            gather(&(&present | &names), &[&backup.files()], files, |file| database.give_to_owner(file))
                .with_context(|| format!("couldn't restore {shown} (the database wasn't changed)"))?;
            gather(&present, &[files], &kept.files(), |_| {})?;
        }
        let existed = database.set_aside(&kept)?;
        snapshot.put_at(database)?;
        let gathered = files.map(|files| gather(&names, &[], files, |_| {}));
        Ok(Restored {
            replaced: existed.then_some(kept.path),
            files: gathered.transpose()?.unwrap_or_default(),
            carried_over,
        })
    }
}

impl SqliteFile {
    pub(crate) fn mark_as_restored(&self, checkpoint: i32) -> anyhow::Result<()> {
        let statements = format!("BEGIN IMMEDIATE; {RESTORED}; PRAGMA user_version = {checkpoint}; COMMIT");
        Ok(self.connect("mode=rw")?.batch_execute(&statements)?)
    }

    fn place_aside(&self, now: Timestamp) -> Self {
        let stamp = now.strftime("%Y-%m-%d-%H%M%S");
        let mut names = (1..).map(|number| self.with_suffix(&format!(".replaced-{stamp}-{number}")));
        Self { path: names.find(|name| !name.exists()).expect("the range is unbounded") }
    }

    /// Renames the database and its WAL without opening them, as they may be corrupt. Returns whether it
    /// existed.
    fn set_aside(&self, kept: &Self) -> anyhow::Result<bool> {
        let existed = self.exists();
        if existed {
            fs::rename(&self.path, &kept.path)?;
        }
        if self.log_bytes() > 0 {
            fs::rename(self.with_suffix("-wal"), kept.with_suffix("-wal"))?;
        }
        let _not_always_there = ["-wal", "-shm"].map(|suffix| fs::remove_file(self.with_suffix(suffix)));
        Ok(existed)
    }
}
