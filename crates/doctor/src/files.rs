//! Checks attachment storage.

use std::io;
use std::time::Duration;

use deskbell_domain::conversations::files::FileVariant;
use deskbell_domain::{FileId, SystemClock};
use deskbell_files::Storage;
use deskbell_store::Store;
use deskbell_store::model::file::FileUsage;
use futures_util::TryStreamExt as _;

use crate::{Check, Doctor, Subject};

const SET_STORE_REMEDY: &str =
    "Set DESKBELL__FILES__STORE to a folder that all services share, or to a bucket.";
const TEXT_ONLY: &str = "file storage isn't set up, so chats are text only";
const PROBE: &[u8] = b"The doctor was here.";
const TIMEOUT: Duration = Duration::from_secs(10);

impl Doctor {
    pub fn check_file_quota(&self, used: FileUsage) -> Check {
        if self.file_location.is_none() {
            let check = match used.files {
                0 => Check::ok(Subject::Files, TEXT_ONLY),
                _ => Check::warning(
                    Subject::Files,
                    "some chats have attachments, but file storage isn't set up",
                ),
            };
            return check.with_remedy(SET_STORE_REMEDY);
        }

        let [used_mb, max_mb] = [used.bytes, self.file_bytes_max].map(|bytes| bytes / 1_000_000);
        let title = format!("attachments are using {used_mb} of {max_mb} MB");
        let remedy = "Delete old chats, or increase DESKBELL__FILES__MAX_TOTAL_MB.";
        match used.bytes * 100 / self.file_bytes_max {
            ..80 => Check::ok(Subject::Files, title),
            80..100 => Check::warning(Subject::Files, title).with_remedy(remedy),
            _ => Check::warning(Subject::Files, format!("{title}, so new uploads are blocked"))
                .with_remedy(remedy),
        }
    }

    /// Writes, reads, and deletes a probe file, and verifies that the newest attachment exists.
    pub async fn check_files(&self, store: &Store) -> Check {
        let Some(location) = self.file_location.clone() else {
            if store.newest_file().await.is_ok_and(|newest| newest.is_some()) {
                return Check::failed(
                    Subject::Files,
                    "some chats have attachments, but file storage isn't set up",
                )
                .with_remedy("Set DESKBELL__FILES__STORE to the folder or bucket that contains them.");
            }
            return Check::warning(Subject::Files, TEXT_ONLY).with_remedy(SET_STORE_REMEDY);
        };

        let storage = match Storage::open(location) {
            Ok(storage) => storage,
            Err(error) => {
                return Check::failed(Subject::Files, format!("{error:#}")).with_remedy(SET_STORE_REMEDY);
            }
        };
        let (quota, newest) = match tokio::try_join!(store.file_usage(None), store.newest_file()) {
            Ok((used, newest)) => (self.check_file_quota(used), newest),
            Err(error) => {
                return Check::warning(Subject::Files, format!("couldn't run this check ({error})"));
            }
        };

        // Don't create the folder here: it might end up owned by root.
        if storage.folder().is_some_and(|folder| !folder.exists()) {
            if newest.is_some() {
                return missing_attachment(&storage);
            }
            return Check::warning(Subject::Files, format!("the folder {storage} doesn't exist"))
                .with_remedy(
                    "Start Deskbell to create it. If it's already running, check the folder \
                 permissions and DESKBELL__FILES__STORE.",
                );
        }

        let probed = tokio::time::timeout(TIMEOUT, probe(&storage)).await;
        if let Err(error) = probed.unwrap_or_else(|elapsed| Err(elapsed.into())) {
            return Check::failed(Subject::Files, "new attachments can't be saved").with_remedy(format!(
                "Couldn't write to {storage}: {error}. Check its free space, permissions, and settings \
                 (see docs/installation.md)."
            ));
        }

        match newest {
            Some(key) if is_missing(&storage, store, key).await => missing_attachment(&storage),
            _ => Check { title: format!("{} (stored in {storage})", quota.title), ..quota },
        }
    }
}

/// Rechecks the database, in case the attachment was just deleted.
async fn is_missing(storage: &Storage, store: &Store, key: FileId) -> bool {
    let read = storage.read(&FileVariant::Full.object_name(key), 0..1).await.map(drop);
    read.is_err_and(|error| error.kind() == io::ErrorKind::NotFound)
        && store.file_by_key(key).await.is_ok_and(|file| file.is_some())
}

fn missing_attachment(storage: &Storage) -> Check {
    Check::failed(Subject::Files, format!("the latest attachment is missing from {storage}"))
        .with_remedy("Use the same DESKBELL__FILES__STORE for all services, and copy existing files there.")
}

async fn probe(storage: &Storage) -> io::Result<()> {
    storage.temp_file()?;
    let name = format!("{}.probe", FileId::mint(&SystemClock));
    let read = async {
        storage.write(&name, PROBE.to_vec()).await?;
        storage.read(&name, 0..PROBE.len() as u64).await?.try_collect::<Vec<_>>().await
    };
    let read = read.await;
    let deleted = storage.delete(&name).await;
    if read?.concat() == PROBE {
        deleted
    } else {
        Err(io::Error::other("the test file didn't match when read back"))
    }
}
