//! Downloads the files of inbound MMS, then deletes them from the provider. The message text doesn't wait for this.

mod contents;

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::conversations::files::FileKind;
use deskbell_domain::conversations::vcard::is_vcard_type;
use deskbell_files::{FileError, Files};
use deskbell_store::model::file::MmsFile;
use deskbell_store::{Store, StoreResult};

use crate::providers::MmsMedia;

pub(crate) use contents::MmsContents;

const BATCH: i64 = 50;
const LEASE: Duration = Duration::from_secs(60);
/// The retry delay is the message's age, clamped to this range.
const RETRY_DELAY_MIN: Duration = Duration::from_secs(1);
const RETRY_DELAY_MAX: Duration = Duration::from_secs(10 * 60);
const RETRY_WINDOW: Duration = Duration::from_secs(24 * 3_600);

pub(crate) struct MmsFetcher {
    pub(crate) media: Arc<dyn MmsMedia>,
    pub(crate) files: Files,
    pub(crate) store: Store,
}

impl MmsFetcher {
    /// Safe to run in several processes at once.
    pub(crate) async fn fetch_due(&self) -> StoreResult<()> {
        let now = || self.files.addresses.clock.now();
        for sid in self.store.mms_due(now(), BATCH).await? {
            let files = self.store.lease_mms(&sid, now(), now().plus(LEASE)).await?;
            let Some(received_at) = files.first().and_then(|file| file.key.minted_at()) else { continue };

            let retry_at = self.fetch(&sid, &files).await.err().and_then(|error| {
                let age = now().since(received_at);
                let error = format!("{error:#}");
                tracing::warn!(error, sms.sid = sid, "failed to move MMS attachments from the provider");
                (age < RETRY_WINDOW).then(|| now().plus(age.clamp(RETRY_DELAY_MIN, RETRY_DELAY_MAX)))
            });

            match retry_at {
                Some(at) => self.store.schedule_mms_fetch(&sid, at).await?,
                None => self.store.finish_mms(&sid, now()).await?,
            };
        }
        Ok(())
    }

    async fn fetch(&self, sid: &str, files: &[MmsFile]) -> anyhow::Result<()> {
        let mut listed = self.media.list(sid).await?;
        let is_complete = listed.len() >= files.len();
        // Cards come last, because the previous release queued no file for them.
        listed.sort_by_key(|(_, content_type)| is_vcard_type(content_type));
        let supported = listed
            .into_iter()
            .filter_map(|(id, content_type)| Some((id, FileKind::from_mms_type(&content_type)?)));
        let is_fetched = files.iter().all(|file| file.is_fetched);
        anyhow::ensure!(is_fetched || is_complete, "the provider hasn't listed the attachments yet");

        let mut stored = Vec::new();
        let mut all_stored = true;
        for (file, (media_id, kind)) in files.iter().zip(supported) {
            if !file.is_fetched {
                match self.files.save_fetched(file.key, kind, self.media.fetch(sid, &media_id).await?).await {
                    Err(FileError::Rejected(refusal)) => {
                        tracing::warn!(
                            sms.sid = sid,
                            ?refusal,
                            "failed to read MMS attachment; leaving it at the provider"
                        );
                        all_stored = false;
                    }
                    result => result?,
                }
            }
            stored.push(media_id);
        }

        // Delete all or none: media is matched to files by position, so a partial delete would break a retry.
        if all_stored {
            for media_id in &stored {
                self.media.delete(sid, media_id).await?;
            }
        }
        Ok(())
    }
}
