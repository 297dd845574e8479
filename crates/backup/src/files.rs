//! A backup's attachments live in a sibling folder, `NAME.files`.
//!
//! Attachments are immutable, so backups hard-link them where possible and use no extra space.

use std::collections::HashSet;
use std::fs::{self, DirBuilder, File};
use std::io;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use deskbell_domain::FileId;
use deskbell_domain::conversations::files::Size;
use deskbell_domain::sql::Id;
use diesel::RunQueryDsl as _;
use diesel::dsl::sql;
use diesel::sql_types::{BigInt, Bool};

use crate::SqliteFile;

const WANTED: &str = "SELECT key, small_bytes FROM files \
    WHERE media_type IS NOT NULL AND (conversation_id IS NOT NULL OR keep_until IS NOT NULL)";

/// Marker file that exists while the folder is being filled.
const INCOMPLETE: &str = "incomplete";

/// Attachment counts, excluding thumbnails.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Gathered {
    pub found: usize,
    pub missing: usize,
}

impl SqliteFile {
    /// The folder holding this backup's attachments.
    pub fn files(&self) -> PathBuf {
        self.with_suffix(".files")
    }

    /// Whether copying the attachments failed or was interrupted.
    pub fn lacks_files(&self) -> bool {
        self.files().join(INCOMPLETE).exists()
    }

    /// The names of the files this database references.
    pub(crate) fn file_names(&self) -> anyhow::Result<HashSet<String>> {
        let mut database = self.connect("mode=rw")?;
        if !sql::<Bool>("SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = 'files')")
            .get_result(&mut database)?
        {
            return Ok(HashSet::new());
        }
        let rows: Vec<(FileId, i64)> = sql::<(Id, BigInt)>(WANTED).load(&mut database)?;
        let small = rows.iter().filter(|(_, bytes)| *bytes > 0).map(|(key, _)| Size::Small.name_of(*key));
        Ok(rows.iter().map(|(key, _)| Size::Full.name_of(*key)).chain(small).collect())
    }
}

/// Makes `names` the only attachments in `to`. Calls `on_created` for the folder and each new file.
pub(crate) fn gather(
    names: &HashSet<String>,
    from: &[&Path],
    to: &Path,
    made: impl Fn(&File),
) -> anyhow::Result<Gathered> {
    let gather = || -> io::Result<Gathered> {
        for name in names_in(to).difference(names) {
            fs::remove_file(to.join(name))?;
        }
        let mut gathered = Gathered::default();
        if names.is_empty() && !to.join(INCOMPLETE).exists() {
            return Ok(gathered);
        }
        DirBuilder::new().recursive(true).mode(0o700).create(to)?;
        let folder = File::open(to)?;
        made(&folder);
        File::create(to.join(INCOMPLETE))?;
        for name in names {
            let is_there = to.join(name).exists() || bring(name, from, to, &made)?;
            let count = if is_there { &mut gathered.found } else { &mut gathered.missing };
            *count += usize::from(name.ends_with(Size::Full.as_str()));
        }
        fs::remove_file(to.join(INCOMPLETE))?;
        let _not_on_every_disk = folder.sync_all();
        Ok(gathered)
    };
    gather().with_context(|| format!("couldn't copy attachments to {}", to.display()))
}

/// Returns false if no source folder has the file, which may have just been deleted.
fn bring(name: &str, from: &[&Path], to: &Path, made: impl Fn(&File)) -> io::Result<bool> {
    let (mut sources, target) = (from.iter().map(|folder| folder.join(name)), to.join(name));
    if !sources.clone().any(|source| fs::hard_link(source, &target).is_ok()) {
        let Some(source) = sources.find(|source| source.exists()) else { return Ok(false) };
        // Named like an attachment, so the next run cleans it up if this one is killed.
        let unfinished = to.join(Size::Full.name_of(FileId::from_uuid(Default::default())));
        fs::copy(source, &unfinished).inspect_err(|_| drop(fs::remove_file(&unfinished)))?;
        File::open(&unfinished)?.sync_all()?;
        fs::rename(unfinished, &target)?;
    }
    made(&File::open(target)?);
    Ok(true)
}

/// Lists attachment files, ignoring anything else in the folder.
pub(crate) fn names_in(folder: &Path) -> HashSet<String> {
    let is_ours = |name: &String| {
        name.split_once('.')
            .is_some_and(|(key, size)| key.parse::<FileId>().is_ok() && size.parse::<Size>().is_ok())
    };
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.filter_map(|entry| entry.file_name().into_string().ok()).filter(is_ours).collect()
}
