//! Prepares a received file for storage. A process holds at most two files in memory.

use std::fs::File;
use std::io::{self, Read as _, Seek as _};
use std::time::Duration;

use deskbell_domain::FileId;
use deskbell_domain::conversations::files::{FILE_BYTES_MAX, FileKind, FileVariant};
use deskbell_media::{PDF_HEAD_BYTES, SanitizedFile, is_pdf};
use deskbell_store::model::file::FileMetadata;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::timeout;

use crate::storage::blocking;
use crate::{FileError, Files, SpooledFile, Storage};

pub(crate) const WAIT_MAX: Duration = Duration::from_secs(20);
/// glibc returns a buffer this large to the system when it's freed. It would keep a smaller one for each thread, leaving
/// no room for the decoder. Unused capacity takes no memory.
const MAPPED_BYTES: usize = 33 << 20;

static IN_MEMORY: Semaphore = Semaphore::const_new(2);

/// A file that is ready to store. Other uploads wait while it exists.
pub struct PreparedFile {
    pub kind: FileKind,
    sanitized: SanitizedFile,
    _slot: SemaphorePermit<'static>,
}

impl Files {
    /// Without a `kind`, the file may be a photo or a PDF.
    pub async fn sanitize(
        &self,
        SpooledFile { file, .. }: &SpooledFile,
        kind: Option<FileKind>,
    ) -> Result<PreparedFile, FileError> {
        let slot =
            timeout(WAIT_MAX, IN_MEMORY.acquire()).await.ok().and_then(Result::ok).ok_or(FileError::Busy)?;
        let kind = match kind {
            Some(kind) => kind,
            None if is_pdf(&read(file, PDF_HEAD_BYTES).await?) => FileKind::Document,
            None => FileKind::Photo,
        };
        let sanitized = match kind {
            FileKind::Document => deskbell_media::sanitize_pdf(read(file, FILE_BYTES_MAX).await?)?,
            FileKind::Photo | FileKind::Voice => self.decoder.decode(kind, rewound(file)?).await?,
        };
        Ok(PreparedFile { kind, sanitized, _slot: slot })
    }
}

fn rewound(mut file: &File) -> io::Result<File> {
    file.rewind()?;
    file.try_clone()
}

async fn read(file: &File, limit: usize) -> io::Result<Vec<u8>> {
    let (file, mut bytes) = (rewound(file)?, Vec::with_capacity(MAPPED_BYTES));
    blocking(move || file.take(limit as u64).read_to_end(&mut bytes).map(|_| bytes)).await
}

impl PreparedFile {
    pub(crate) const fn stored_bytes(&self) -> usize {
        self.sanitized.full.len() + self.sanitized.thumbnail.len()
    }

    pub(crate) fn facts(&self) -> FileMetadata {
        let SanitizedFile { media_type, full, thumbnail, size, duration_ms } = &self.sanitized;
        FileMetadata {
            media_type: Some((*media_type).to_owned()),
            bytes: full.len() as i64,
            small_bytes: thumbnail.len() as i64,
            width: size.map(|(width, _)| width.cast_signed()),
            height: size.map(|(_, height)| height.cast_signed()),
            duration_ms: duration_ms.map(u32::cast_signed),
        }
    }

    pub(crate) async fn write(self, storage: &Storage, key: FileId) -> io::Result<()> {
        if !self.sanitized.thumbnail.is_empty() {
            storage.write(&FileVariant::Thumbnail.object_name(key), self.sanitized.thumbnail).await?;
        }
        storage.write(&FileVariant::Full.object_name(key), self.sanitized.full).await
    }
}
