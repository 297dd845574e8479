//! A backup's attachments live in a sibling folder, `NAME.files`.
//!
//! Attachments are immutable, so Deskbell's own backups hard-link them where possible and use no extra space.

use std::collections::HashSet;
use std::fs::{self, DirBuilder, File};
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _};
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use deskbell_domain::FileId;
use deskbell_domain::conversations::files::FileVariant;
use deskbell_domain::sql_types::Id;
use deskbell_runtime::disk_space::DiskSpace;
use diesel::RunQueryDsl as _;
use diesel::dsl::sql;
use diesel::sql_types::{BigInt, Bool};

use crate::SqliteFile;

pub(crate) const REFERENCED_FILES: &str = "SELECT key, small_bytes FROM files \
    WHERE media_type IS NOT NULL AND (conversation_id IS NOT NULL OR keep_until IS NOT NULL)";

/// Marker file that exists while the folder is being filled.
const INCOMPLETE_MARKER: &str = "incomplete";

/// Attachment counts, excluding thumbnails.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FileCounts {
    pub found: usize,
    pub missing: usize,
}

/// How attachments get from one folder to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Transfer {
    /// Between Deskbell's own folders. Falls back to a copy across disks.
    Link,
    /// To or from someone's own folder. If they changed a hard link's owner or mode, the live file's would change too.
    Copy,
}

impl SqliteFile {
    /// The folder holding this backup's attachments.
    pub fn files_dir(&self) -> PathBuf {
        files_dir(&self.path)
    }

    /// The names of the files this database references.
    pub(crate) fn file_names(&self) -> anyhow::Result<HashSet<String>> {
        let mut database = self.connect("mode=rw")?;
        if !sql::<Bool>("SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = 'files')")
            .get_result(&mut database)?
        {
            return Ok(HashSet::new());
        }
        let rows: Vec<(FileId, i64)> = sql::<(Id, BigInt)>(REFERENCED_FILES).load(&mut database)?;
        Ok(object_names(&rows))
    }
}

pub(crate) fn files_dir(backup: &Path) -> PathBuf {
    backup.with_added_extension("files")
}

/// Whether copying the attachments failed or was interrupted.
pub(crate) fn is_incomplete(backup: &Path) -> bool {
    files_dir(backup).join(INCOMPLETE_MARKER).exists()
}

/// Takes the rows of [`REFERENCED_FILES`].
pub(crate) fn object_names(rows: &[(FileId, i64)]) -> HashSet<String> {
    let small =
        rows.iter().filter(|(_, bytes)| *bytes > 0).map(|(key, _)| FileVariant::Thumbnail.object_name(*key));
    rows.iter().map(|(key, _)| FileVariant::Full.object_name(*key)).chain(small).collect()
}

/// Makes `names` the only attachments in `to`. Calls `on_created` for the folder and each new file.
pub(crate) fn sync_files(
    names: &HashSet<String>,
    from: &[&Path],
    to: &Path,
    transfer: Transfer,
    on_created: impl Fn(&File),
) -> anyhow::Result<FileCounts> {
    let sync = || -> io::Result<FileCounts> {
        for name in list_files(to).difference(names) {
            fs::remove_file(to.join(name))?;
        }

        let mut counts = FileCounts::default();
        if names.is_empty() && !to.join(INCOMPLETE_MARKER).exists() {
            return Ok(counts);
        }

        DirBuilder::new().recursive(true).mode(0o700).create(to)?;
        let folder = File::open(to)?;
        on_created(&folder);
        File::create(to.join(INCOMPLETE_MARKER))?;

        for name in names {
            let is_present = to.join(name).exists() || add_file(name, from, to, transfer, &on_created)?;
            if name.ends_with(FileVariant::Full.as_str()) {
                let count = if is_present { &mut counts.found } else { &mut counts.missing };
                *count += 1;
            }
        }

        fs::remove_file(to.join(INCOMPLETE_MARKER))?;
        let _best_effort = folder.sync_all();
        Ok(counts)
    };

    sync().with_context(|| format!("couldn't copy attachments to {}", to.display()))
}

/// Returns false if no source folder has the file, which may have just been deleted.
fn add_file(
    name: &str,
    from: &[&Path],
    to: &Path,
    transfer: Transfer,
    on_created: impl Fn(&File),
) -> io::Result<bool> {
    let mut sources = from.iter().map(|folder| folder.join(name));
    let target = to.join(name);
    let is_linked =
        transfer == Transfer::Link && sources.clone().any(|source| fs::hard_link(source, &target).is_ok());
    if !is_linked {
        let Some(source) = sources.find(|source| source.exists()) else { return Ok(false) };
        DiskSpace::at(to)?.require(source.metadata()?.len())?;
        // Named like an attachment, so the next run cleans it up if this one is killed.
        let temp_path = to.join(FileVariant::Full.object_name(FileId::from_uuid(Default::default())));
        fs::copy(source, &temp_path).inspect_err(|_| drop(fs::remove_file(&temp_path)))?;
        File::open(&temp_path)?.sync_all()?;
        fs::rename(temp_path, &target)?;
    }
    on_created(&File::open(target)?);
    Ok(true)
}

/// Removes the hard links that a backup shares with the live folder, so that [`sync_files`] copies those files.
pub(crate) fn unlink_shared(backup: &Path, live: &Path) -> io::Result<()> {
    let inode = |path: PathBuf| fs::metadata(path).ok().map(|file| (file.dev(), file.ino()));
    for name in list_files(backup) {
        let is_shared = inode(backup.join(&name)) == inode(live.join(&name));
        // If the two paths lead to one folder, this is the only copy.
        if is_shared && inode(backup.to_owned()) != inode(live.to_owned()) {
            fs::remove_file(backup.join(name))?;
        }
    }
    Ok(())
}

/// Lists attachment files, ignoring anything else in the folder.
pub(crate) fn list_files(folder: &Path) -> HashSet<String> {
    let is_ours = |name: &String| {
        name.split_once('.')
            .is_some_and(|(key, size)| key.parse::<FileId>().is_ok() && size.parse::<FileVariant>().is_ok())
    };
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.filter_map(|entry| entry.file_name().into_string().ok()).filter(is_ours).collect()
}
