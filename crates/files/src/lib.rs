//! Receives, stores, and deletes attachments. The services handle authorization.

pub mod decoder;
mod error;
mod network_limits;
mod sanitize;
mod storage;
mod upload;

use std::sync::Arc;

use deskbell_bus::Bus;
use deskbell_domain::conversations::files::{
    CHAT_BYTES_MAX, FILES_PER_CHAT, FileKind, FileUrlSigner, FileVariant,
};
use deskbell_domain::{Clock, ConversationId, FileId};
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_runtime::Settings;
use deskbell_store::Store;
use deskbell_store::model::file::MessageFile;

pub use deskbell_media::{MediaRejection, SUPPORTS_HEIC};
pub use error::FileError;
pub use network_limits::{NetworkLimits, NetworkUpload};
pub use sanitize::{Expected, PreparedFile};
pub use storage::{Listing, Storage, with_retries};
pub use upload::{FileBytes, SpooledFile, Upload};

const SWEEP_BATCH_SIZE: i64 = 200;

/// Cheap to clone.
#[derive(Clone)]
pub struct Files {
    storage: Option<Storage>,
    decoder: decoder::Decoder,
    store: Store,
    bus: Bus,
    pub addresses: FileUrlSigner,
    pub max_total_bytes: i64,
}

impl Files {
    /// Unwritable storage doesn't prevent startup: chat still works without attachments.
    pub fn open(settings: &Settings, store: Store, bus: Bus, clock: Arc<dyn Clock>) -> anyhow::Result<Self> {
        let storage = settings.file_location().map(Storage::open).transpose()?;
        if let Some(Err(error)) = storage.as_ref().map(Storage::prepare) {
            tracing::warn!(
                error = %error,
                "can't store attachments; give Deskbell write access to the storage location or set \
                 DESKBELL__FILES__STORE"
            );
        }

        let addresses =
            FileUrlSigner { chat_url: settings.public.chat_url.as_str().trim_end_matches('/').into(), clock };
        let decoder = decoder::Decoder::new(settings.files.decoder.clone())?;
        Ok(Self {
            storage,
            decoder,
            store,
            bus,
            addresses,
            max_total_bytes: settings.files.max_total_bytes(),
        })
    }

    pub const fn has_storage(&self) -> bool {
        self.storage.is_some()
    }

    pub fn storage(&self) -> Result<&Storage, FileError> {
        self.storage.as_ref().ok_or(FileError::Disabled)
    }

    /// In-progress uploads aren't counted, so they can exceed a limit.
    pub async fn check_capacity(&self, chat: Option<ConversationId>) -> Result<(), FileError> {
        self.storage()?;
        if chat.is_some() {
            let used = self.store.file_usage(chat).await?;
            if used.files >= FILES_PER_CHAT || used.bytes >= CHAT_BYTES_MAX {
                return Err(FileError::ChatFull);
            }
        }
        if self.store.file_usage(None).await?.bytes >= self.max_total_bytes {
            return Err(FileError::Full);
        }
        Ok(())
    }

    /// Stores an announced file without checking capacity. Returns false if it was already uploaded or is no
    /// longer needed.
    pub async fn save(&self, placement: &MessageFile, file: PreparedFile) -> Result<bool, FileError> {
        let clock = &*self.addresses.clock;
        let key = FileId::mint(clock);
        self.store.begin_file(key, placement, &file.facts(), clock.now()).await?;
        self.write(file, key).await?;
        let is_attached = self.store.attach_file(key, placement, clock.now()).await?;
        self.publish_update(placement.conversation_id, placement.seq);
        Ok(is_attached)
    }

    /// Stores an MMS attachment whose row already exists.
    pub async fn save_fetched(&self, key: FileId, hint: FileKind, bytes: Vec<u8>) -> Result<(), FileError> {
        self.check_capacity(None).await?;
        let received = self.spool(bytes).await?;
        let file = self.sanitize(&received, Expected::Any { hint: Some(hint) }).await?;
        let facts = file.facts();
        self.write(file, key).await?;
        match self.store.record_mms_fetched(key, &facts).await? {
            Some((Some(chat), Some(seq))) => self.publish_update(chat, seq),
            Some(_) => {}
            None => self.delete(key).await?,
        }
        Ok(())
    }

    /// Signals open widgets and admin panels to refetch a message.
    pub fn publish_update(&self, chat: ConversationId, seq: i64) {
        hint::publish_activity(&self.bus, chat, ConversationActivity::File { seq });
    }

    /// Deletes orphaned files. Safe to run in several processes concurrently.
    pub async fn sweep(&self) -> Result<(), FileError> {
        while self.has_storage() {
            let keys = self.store.files_to_sweep(self.addresses.clock.now(), SWEEP_BATCH_SIZE).await?;
            if keys.is_empty() {
                break;
            }
            for key in keys {
                self.delete(key).await?;
                self.store.purge_file(key).await?;
            }
        }
        Ok(())
    }

    /// Leaves no thumbnail behind if the photo doesn't fit.
    async fn write(&self, file: PreparedFile, key: FileId) -> Result<(), FileError> {
        let written = file.write(self.storage()?, key).await.map_err(FileError::from);
        if matches!(written, Err(FileError::Full)) {
            self.delete(key).await?;
        }
        written
    }

    async fn delete(&self, key: FileId) -> Result<(), FileError> {
        for size in FileVariant::ALL {
            self.storage()?.delete(&size.object_name(key)).await?;
        }
        Ok(())
    }
}
