//! Creates a backup.

use std::fs::File;
use std::path::Path;

use anyhow::Context as _;
use deskbell_domain::Timestamp;
use deskbell_domain::conversations::files::FileVariant;
use deskbell_store::Store;
use deskbell_store::model::backup::OffsiteStatus;
use tokio::task::spawn_blocking;

use crate::OffsiteBackups;
use crate::attachments::AttachmentUpload;
use crate::catalog::Entry;
use crate::manifest::{BackupName, Folder, Manifest};
use crate::source::{Source, SourceDatabase};
use crate::transfer::Staged;

#[derive(Debug)]
pub struct Uploaded {
    pub id: String,
    pub chats: i64,
    pub attachments: usize,
    /// Attachments that the database lists, but the server can't provide.
    pub missing_attachments: usize,
    /// The attachments and earlier manifests that couldn't be read, each with the reason.
    pub skipped: Vec<String>,
}

impl OffsiteBackups {
    /// Uploads a backup, deletes expired ones, and records the result for Health.
    pub async fn upload(&self, source: &Source, now: Timestamp) -> anyhow::Result<Uploaded> {
        let temp_folder = &source.database.temp_folder()?;
        // One upload's cleanup would delete the objects that another hasn't listed in a manifest yet.
        let lock = File::open(temp_folder)?;
        lock.try_lock().ok().context("another backup is being uploaded; try again when it's done")?;

        let mut status = source.store.offsite_status().await?;
        let result = Box::pin(self.upload_and_prune(source, temp_folder, &mut status, now)).await;
        status.error = result.as_ref().err().map(|error| format!("{error:#}"));
        let recorded = source.store.set_offsite_status(&status, now).await;
        result.and_then(|uploaded| Ok(recorded.map(|()| uploaded)?))
    }

    /// `None` if this database has no backup here yet, as after a restore or a change of bucket.
    pub async fn last_upload(&self, store: &Store) -> anyhow::Result<Option<Timestamp>> {
        let status = store.offsite_status().await?;
        let folder = Folder::for_epoch(&store.epoch().await?);
        Ok(status.uploaded_at.filter(|_| status.destination == self.url_of(&folder)))
    }

    fn url_of(&self, folder: &Folder) -> String {
        format!("{self}{}", folder.0)
    }

    async fn upload_and_prune(
        &self,
        source: &Source,
        temp_folder: &Path,
        status: &mut OffsiteStatus,
        now: Timestamp,
    ) -> anyhow::Result<Uploaded> {
        let folder = Folder::for_epoch(&source.store.epoch().await?);
        let earlier = self.entries(&folder).await?;
        let mut skipped = Vec::new();
        let previous = match earlier.last() {
            Some(entry) => self.manifest_or_skip(entry, &mut skipped).await?,
            None => None,
        };
        let name = BackupName::after(earlier.last().map(|entry| &entry.name), now);

        // The database goes first, so that every attachment it lists already exists.
        let database =
            compress_database(source.database.clone(), tempfile::tempfile_in(temp_folder)?).await?;
        let chats = source.store.count_conversations().await?;
        let stored_files = source.store.stored_files().await?;
        let mut listed = self.bucket.list(&folder.files()).await?.sizes;
        let attachments = AttachmentUpload {
            from: source.files.as_ref(),
            bucket: &self.bucket,
            folder: &folder,
            temp_folder,
            listed: &listed,
            known: previous.map_or_default(|manifest| manifest.files),
            now,
            skipped: &mut skipped,
        };
        let files = attachments.run(&stored_files).await?;
        listed.retain(|name, _| !files.contains_key(name));
        let attachments = files.keys().filter(|name| name.ends_with(FileVariant::Full.as_str())).count();
        let database = database.store(&self.bucket, &folder.database(&name)).await?;

        let json = serde_json::to_vec(&Manifest {
            created_at: now,
            format: source.database.format(),
            chats,
            database,
            files,
        })?;
        let entry = Entry { folder, name, manifest_bytes: json.len() as u64 };
        self.write(&entry.folder.manifest(&entry.name), &json).await?;
        self.manifest(&entry).await.context("couldn't read the new backup")?;
        status.uploaded_at = Some(now);
        status.destination = self.url_of(&entry.folder);

        let others = self.folders().await?.into_iter().filter(|other| *other != entry.folder);
        status.other_folders = others.map(|other| other.0).collect();
        self.prune(&entry, &earlier, listed.into_keys().collect(), &mut skipped)
            .await
            .context("the backup was uploaded, but old ones couldn't be deleted")?;
        status.first_skipped = skipped.first().cloned();
        Ok(Uploaded {
            id: entry.id(),
            chats,
            attachments,
            missing_attachments: stored_files.len() - attachments,
            skipped,
        })
    }
}

async fn compress_database(database: SourceDatabase, to: File) -> anyhow::Result<Staged> {
    spawn_blocking(move || Ok(Staged::compress(database.open_copy()?, to)?)).await?
}
