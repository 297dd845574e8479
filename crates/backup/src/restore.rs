use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use diesel::connection::SimpleConnection as _;
use jiff::Timestamp;

use crate::attachments::{FileCounts, Transfer, list_files, sync_files};
use crate::preserve_on_restore::{Migrate, run_steps, tables};
use crate::snapshot::Snapshot;
use crate::{Lock, SqliteFile};

/// Mirrors `deploy/postgres/restored.sql`, which explains each change.
const MARK_RESTORED: &str = "\
    UPDATE settings SET value = json_object('epoch', lower(hex(randomblob(16))), 'restored_at', (unixepoch() + 1) * 1000000), \
      version = version + 1 WHERE section = 'epoch'; \
    UPDATE deliveries SET resend = 'possible_duplicate' WHERE state = 'ready' AND resend IS NULL";

/// The rest of that file, as pairs of (table that an older backup may lack, statement).
const END_ACCESS: [(&str, &str); 6] = [
    ("push_devices", "DELETE FROM push_devices"),
    ("sessions", "DELETE FROM sessions"),
    ("opened_chats", "DELETE FROM opened_chats"),
    ("password_resets", "DELETE FROM password_resets"),
    ("links", "UPDATE links SET expires_at = unixepoch() * 1000000 WHERE expires_at > unixepoch() * 1000000"),
    (
        "invitations",
        "UPDATE invitations SET expires_at = unixepoch() * 1000000 WHERE expires_at > unixepoch() * 1000000",
    ),
];

#[derive(Debug)]
pub struct RestoreOutcome {
    /// Where the replaced database and its files are kept.
    pub replaced: Option<PathBuf>,
    pub files: FileCounts,
    /// The later changes of access that were kept, as sentences, or why later changes may be lost.
    pub carried_over: anyhow::Result<Vec<String>>,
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
    ) -> anyhow::Result<RestoreOutcome> {
        let database = &self.database;
        let backup = SqliteFile::new(backup);
        let display_path = backup.path.display();
        ensure!(backup.path != database.path, "{display_path} is the live database; specify a backup file");
        ensure!(
            backup.is_sqlite()?,
            "{display_path} isn't a backup. Use a file created by `deskbell backup`, and decompress it \
             first if needed"
        );

        // `immutable` avoids creating files next to the backup, but also ignores its WAL.
        let mut source = backup.connect(if backup.wal_bytes() > 0 { "mode=ro" } else { "immutable=1" })?;
        let snapshot = Snapshot::take(&mut source, database)
            .with_context(|| format!("couldn't restore {display_path} (nothing was changed)"))?;
        snapshot.copy.mark_as_restored(database.last_checkpoint()).with_context(|| {
            format!("{display_path} contains no Deskbell data, so nothing was changed. Try another backup")
        })?;
        let carried_over = snapshot.copy.carry_over(database, migrate);
        database.chown_to_folder_owner(&snapshot.file);

        let archived = database.archive_path(now);
        let names = snapshot.copy.file_names()?;
        if let Some(files) = files {
            let present = list_files(files);
            // Nightly and downloaded backups are in Deskbell's own folder.
            let is_ours = backup.path.starts_with(database.folder());
            let transfer = if is_ours { Transfer::Link } else { Transfer::Copy };
            sync_files(&(&present | &names), &[&backup.files_dir()], files, transfer, |file| {
                database.chown_to_folder_owner(file);
            })
            .with_context(|| format!("couldn't restore {display_path} (the database wasn't changed)"))?;
            sync_files(&present, &[files], &archived.files_dir(), Transfer::Link, |_| {})?;
        }

        let existed = database.archive(&archived)?;
        snapshot.persist(database)?;
        let counts = files.map(|files| sync_files(&names, &[], files, Transfer::Link, |_| {}));

        Ok(RestoreOutcome {
            replaced: existed.then_some(archived.path),
            files: counts.transpose()?.unwrap_or_default(),
            carried_over,
        })
    }
}

impl SqliteFile {
    pub(crate) fn mark_as_restored(&self, checkpoint: i32) -> anyhow::Result<()> {
        let mut connection = self.connect("mode=rw")?;
        let available = tables(&mut connection)?;

        connection.immediate_transaction(|connection| {
            connection.batch_execute(MARK_RESTORED)?;
            run_steps(connection, &END_ACCESS, &available)?;
            Ok(connection.batch_execute(&format!("PRAGMA user_version = {checkpoint}"))?)
        })
    }

    fn archive_path(&self, now: Timestamp) -> Self {
        let stamp = now.strftime("%Y-%m-%d-%H%M%S");
        let mut names = (1..).map(|number| self.with_suffix(&format!(".replaced-{stamp}-{number}")));
        Self { path: names.find(|name| !name.exists()).expect("the range is unbounded") }
    }

    /// Renames the database and its WAL without opening them, as they may be corrupt. Returns whether it
    /// existed.
    fn archive(&self, archived: &Self) -> anyhow::Result<bool> {
        let existed = self.exists();
        if existed {
            fs::rename(&self.path, &archived.path)?;
        }
        if self.wal_bytes() > 0 {
            fs::rename(self.with_suffix("-wal"), archived.with_suffix("-wal"))?;
        }
        let _may_not_exist = ["-wal", "-shm"].map(|suffix| fs::remove_file(self.with_suffix(suffix)));
        Ok(existed)
    }
}
