//! Downloads and verifies a backup.

use std::fs::OpenOptions;
use std::io;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;

use anyhow::Context as _;
use deskbell_files::Storage;
use deskbell_runtime::disk_space::SpaceCheckedWriter;
use flate2::read::GzDecoder;

use crate::manifest::Checksum;
use crate::transfer::{Staged, is_intact, reason_to_skip};
use crate::{Backup, OffsiteBackups};

const DAMAGED: &str = "this backup is damaged; choose an earlier one with --backup";

impl OffsiteBackups {
    /// Writes the database to a new file, and adds the attachments to `files`. Returns the names of damaged or
    /// unreadable attachments, which aren't worth losing the chats for.
    pub async fn download(
        &self,
        backup: &Backup,
        to: &Path,
        files: Option<&Storage>,
    ) -> anyhow::Result<Vec<String>> {
        let entry = &backup.entry;
        let manifest = self.manifest(entry).await?;
        let to = std::path::absolute(to)?;
        let temp_folder = to.parent().context("specify a file")?;
        let database =
            self.fetch(&entry.folder.database(&entry.name), &manifest.database, temp_folder).await?;
        let database = database.context(DAMAGED)?;

        let mut damaged = Vec::new();
        for (name, checksum) in manifest.files {
            let files = files.context("this backup has attachments, so set DESKBELL__FILES__STORE")?;
            if is_intact(files, &name, &checksum).await? {
                continue;
            }
            match self.fetch(&(entry.folder.files() + &name), &checksum, temp_folder).await {
                Ok(Some(staged)) => {
                    files.prepare()?;
                    staged.store(files, &name).await?;
                }
                Ok(None) => damaged.push(format!("{name} (it's missing or damaged)")),
                Err(error) => damaged.push(reason_to_skip(&self.bucket, &name, error).await?),
            }
        }

        let file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&to);
        let file = file.with_context(|| format!("couldn't create {}", to.display()))?;
        io::copy(&mut GzDecoder::new(database.file), &mut SpaceCheckedWriter(&file))
            .inspect_err(|_| drop(std::fs::remove_file(&to)))?;
        Ok(damaged)
    }

    /// `None` if the object is missing or damaged.
    async fn fetch(&self, key: &str, expected: &Checksum, temp_folder: &Path) -> io::Result<Option<Staged>> {
        let staged =
            Staged::fetch(&self.bucket, key, expected.bytes, tempfile::tempfile_in(temp_folder)?).await?;
        Ok(staged.filter(|staged| staged.checksum == *expected))
    }
}
