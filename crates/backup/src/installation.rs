//! Keeps one installation's nightly dumps from replacing another's, as they would after a lost database was set up again.
//!
//! An installation's ID is stored both in its database, so that it's in every dump, and in the backup folder.

use std::fs::{self, DirBuilder};
use std::io;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use anyhow::{bail, ensure};
use deskbell_domain::{Clock as _, SystemClock, Timestamp};

use crate::attachments::files_dir;
use crate::{Backup, NightlyBackups, PostgresDatabase, write_atomically};

const ID_FILE: &str = "installation-id";

/// What a database knows about where it came from.
struct Origin {
    /// `None` until its first backup, and in dumps from Deskbell 3.0.
    id: Option<String>,
    created_at: Timestamp,
    is_restored: bool,
}

impl Origin {
    fn read(database: &PostgresDatabase) -> anyhow::Result<Self> {
        let row = database.query(
            "SELECT (SELECT value ->> 'id' FROM settings WHERE section = 'installation'),
               (SELECT floor(extract(epoch FROM min(run_on))) * 1000000 FROM __diesel_schema_migrations),
               (SELECT value ? 'restored_at' FROM settings WHERE section = 'epoch')",
        )?;
        let columns: Vec<&str> = row.trim().split('|').collect();
        let [id, created_at, is_restored] = columns[..] else { bail!("couldn't read the installation's ID") };

        Ok(Self {
            id: (!id.is_empty()).then(|| id.to_owned()),
            created_at: Timestamp::from_micros(created_at.parse()?),
            is_restored: is_restored == "t",
        })
    }

    fn owns(&self, dump: &Backup, folder_id: Option<&str>) -> bool {
        match (&self.id, folder_id) {
            (Some(id), Some(folder_id)) => id == folder_id,
            (None, Some(_)) if !self.is_restored => false,
            // An ID is missing, so only the dump's age can tell.
            _ => (self.created_at..=SystemClock.now()).contains(&dump.created_at),
        }
    }
}

/// Makes the folder this database's. Moves other installations' dumps to a subfolder, where they're never pruned.
pub(crate) fn claim(backups: &NightlyBackups, database: &PostgresDatabase) -> anyhow::Result<()> {
    let id_file = backups.folder().join(ID_FILE);
    let folder_id = match fs::read_to_string(&id_file) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => None,
        id => Some(id?.trim().to_owned()),
    };
    let origin = Origin::read(database)?;
    if origin.id.is_some() && origin.id == folder_id {
        return Ok(());
    }

    let mut foreign = backups.list();
    foreign.retain(|dump| !origin.owns(dump, folder_id.as_deref()));
    if !foreign.is_empty() {
        let subfolder = set_aside(&foreign, backups.folder())?;
        tracing::warn!("moved the backups of an earlier database to {}", subfolder.display());
    }

    // The IDs are written last, so that an interrupted move is finished next time.
    let id = match origin.id {
        Some(id) => id,
        None => store_id(database, folder_id.filter(|_| origin.is_restored && foreign.is_empty()))?,
    };
    Ok(write_atomically(&id_file, &id)?)
}

/// Stores the inherited ID or a new one, and returns it.
fn store_id(database: &PostgresDatabase, inherited: Option<String>) -> anyhow::Result<String> {
    let id = inherited.and_then(|id| id.parse().ok()).unwrap_or_else(uuid::Uuid::new_v4);
    database.query(&format!(
        "INSERT INTO settings (section, value, version, updated_at)
         VALUES ('installation', jsonb_build_object('id', '{id}'), 1, now())"
    ))?;
    Ok(id.to_string())
}

fn set_aside(dumps: &[Backup], folder: &Path) -> anyhow::Result<PathBuf> {
    let now = jiff::Timestamp::from_microsecond(SystemClock.now().as_micros())?;
    let subfolder = folder.join(now.strftime("earlier-%Y%m%d-%H%M%S").to_string());
    DirBuilder::new().mode(0o700).create(&subfolder)?;

    for dump in dumps {
        // Attachments go first, because a folder of them without its dump would be pruned.
        for path in [files_dir(&dump.path), dump.path.clone()] {
            if let Some(name) = path.file_name().filter(|_| path.exists()) {
                fs::rename(&path, subfolder.join(name))?;
            }
        }
    }
    Ok(subfolder)
}

impl PostgresDatabase {
    /// Call this before setting up an empty database. It fails if the folder has dumps, because their data was probably
    /// lost, and an empty site would accept chats with no one to text.
    pub fn check_not_lost(&self, backup_folder: &Path) -> anyhow::Result<()> {
        let has_dumps = NightlyBackups::of_dumps(self.clone(), backup_folder, 0).newest().is_some();
        ensure!(
            !has_dumps,
            "the database is empty, but {} has backups of an earlier one. With Docker Compose, run `deploy/restore.sh --nightly` \
             to restore the latest, or `deploy/up.sh --start-over` to set them aside and start with no data. Otherwise, restore \
             one, or move them out of that folder",
            backup_folder.display()
        );
        Ok(())
    }
}
