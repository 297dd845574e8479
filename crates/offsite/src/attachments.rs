//! Uploads the attachments that the bucket lacks.

use std::collections::BTreeMap;
use std::path::Path;

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::files::FileVariant;
use deskbell_files::Storage;
use deskbell_store::model::backup::StoredFile;

use crate::DAYS_KEPT;
use crate::manifest::{Checksum, Folder};
use crate::transfer::{Staged, is_intact, reason_to_skip};

pub(crate) struct AttachmentUpload<'a> {
    pub(crate) from: Option<&'a Storage>,
    pub(crate) bucket: &'a Storage,
    pub(crate) folder: &'a Folder,
    pub(crate) temp_folder: &'a Path,
    /// The sizes of the attachments in the bucket.
    pub(crate) listed: &'a BTreeMap<String, u64>,
    /// From the previous manifest.
    pub(crate) known: BTreeMap<String, Checksum>,
    pub(crate) now: Timestamp,
    pub(crate) skipped: &'a mut Vec<String>,
}

impl AttachmentUpload<'_> {
    /// Leaves out the files that neither the server nor the bucket has.
    pub(crate) async fn run(mut self, files: &[StoredFile]) -> anyhow::Result<BTreeMap<String, Checksum>> {
        let mut uploaded = BTreeMap::new();
        for file in files {
            for (variant, bytes) in
                [(FileVariant::Full, file.bytes), (FileVariant::Thumbnail, file.thumbnail_bytes)]
            {
                let name = variant.object_name(file.key);
                if bytes > 0
                    && let Some(checksum) = self.ensure_uploaded(&name, bytes.unsigned_abs()).await?
                {
                    uploaded.insert(name, checksum);
                }
            }
        }
        Ok(uploaded)
    }

    async fn ensure_uploaded(&mut self, name: &str, bytes: u64) -> anyhow::Result<Option<Checksum>> {
        let key = self.folder.files() + name;
        let is_listed = self.listed.get(name) == Some(&bytes);
        if let Some(known) = self.known.remove(name)
            && is_listed
            && (!self.is_due_for_check(&known) || self.has_good_copy(&key, &known).await)
        {
            return Ok(Some(known));
        }

        let Some(from) = self.from else { return Ok(None) };
        let temp_file = tempfile::tempfile_in(self.temp_folder)?;
        let staged = match Staged::fetch(from, name, bytes, temp_file).await {
            Ok(Some(staged)) => staged,
            Ok(None) => return Ok(None),
            Err(error) => {
                self.skipped.push(reason_to_skip(self.bucket, name, error).await?);
                return Ok(None);
            }
        };

        // An interrupted backup may have uploaded it.
        if is_listed && self.has_good_copy(&key, &staged.checksum).await {
            return Ok(Some(staged.checksum));
        }
        staged.store(self.bucket, &key).await.map(Some)
    }

    /// A copy that can't be read, such as an archived one, is replaced.
    async fn has_good_copy(&self, key: &str, checksum: &Checksum) -> bool {
        is_intact(self.bucket, key, checksum).await.unwrap_or(false)
    }

    /// Every backup relies on the same copy, so each is read back once a month.
    fn is_due_for_check(&self, checksum: &Checksum) -> bool {
        let offset: i64 = checksum.sha256.bytes().map(i64::from).sum();
        (self.now.utc_day() + offset) % i64::from(DAYS_KEPT) == 0
    }
}
