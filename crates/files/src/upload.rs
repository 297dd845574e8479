//! Streams a browser upload to disk, tolerating slow connections.

use std::fs::File;
use std::io::Write as _;
use std::time::Duration;

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::Payload;
use bytes::{Bytes, BytesMut};
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::MEDIA_BYTES_MAX;
use deskbell_domain::{ConversationId, FileId};
use deskbell_runtime::disk_space::SpaceCheckedWriter;
use deskbell_store::model::file::MessageFile;
use futures_util::future::OptionFuture;
use futures_util::{Stream, StreamExt as _};
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::{Instant, timeout_at};
use utoipa::ToSchema;

use crate::storage::blocking;
use crate::{Expected, FileError, Files, NetworkUpload};

/// The longest wait between chunks. The whole upload gets this plus 1 ms per byte (8 kbit/s).
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// 100 MB at 220 kbit/s.
const DURATION_MAX: Duration = Duration::from_secs(60 * 60);

/// Disk bytes shared by all uploads in this process. Acquired per chunk, so a slow sender holds few. One
/// network can't fill it.
static DISK_QUOTA: Semaphore = Semaphore::const_new(1_500_000_000);
/// Each upload uses a file descriptor and connection buffers.
static UPLOAD_SLOTS: Semaphore = Semaphore::const_new(200);

/// The file contents: up to 100 MB for video and audio, and 25 MB otherwise. To cancel an upload, send an empty
/// body, which marks the file as refused.
#[derive(ToSchema)]
#[schema(value_type = String, format = Binary)]
pub struct FileBytes(());

#[derive(Clone, Copy)]
pub struct Upload<'a> {
    pub chat: ConversationId,
    pub file: FileId,
    pub author: Author,
    /// Whether this sender may upload files.
    pub is_allowed: bool,
    /// `None` for staff.
    pub network: Option<&'a NetworkUpload<'a>>,
}

/// An upload in an unlinked temp file, which disappears even if the process crashes.
pub struct SpooledFile {
    pub(crate) file: File,
    pub(crate) bytes: usize,
    _disk_permit: Option<SemaphorePermit<'static>>,
}

impl Files {
    /// Handles a `PUT` of a file's contents: 201, or 200 if they are no longer needed. The caller must check
    /// that the sender has access to the chat.
    pub async fn put(&self, upload: Upload<'_>, mut body: Payload) -> Result<HttpResponse, FileError> {
        let result = self.accept_upload(upload, &mut body).await;
        // Drain the body, or a browser that is still sending would see a connection error instead of the
        // response.
        if !matches!(result, Err(FileError::Interrupted | FileError::TooLarge { .. } | FileError::Busy)) {
            let _drained = read_chunks(&mut body, MEDIA_BYTES_MAX, async |_| Ok(())).await;
        }
        let status = if result? { StatusCode::CREATED } else { StatusCode::OK };
        Ok(HttpResponse::build(status).json(self.addresses.view(&self.find_announced(upload).await?.file)))
    }

    async fn accept_upload(&self, upload: Upload<'_>, body: &mut Payload) -> Result<bool, FileError> {
        let placed = self.find_announced(upload).await?;
        if !placed.file.content.accepts_upload() {
            return Ok(false);
        }
        let stored = self.store_at(&placed, upload, body).await;
        if stored.as_ref().is_err_and(FileError::is_permanent) {
            self.reject(&placed, upload.chat).await?;
        }
        stored
    }

    /// Stores a file that arrived with its message. No one will retry, so any failure marks it as refused.
    pub async fn attach(&self, upload: Upload<'_>, received: &SpooledFile) -> Result<(), FileError> {
        let placed = self.find_announced(upload).await?;
        let stored = self.store_received(&placed, upload, received).await;
        if stored.is_err() {
            self.reject(&placed, upload.chat).await?;
        }
        stored.map(drop)
    }

    async fn reject(&self, placed: &MessageFile, chat: ConversationId) -> Result<(), FileError> {
        let clock = &*self.addresses.clock;
        self.store.reject_file(placed, FileId::mint(clock), clock.now()).await?;
        self.publish_update(chat, placed.seq);
        Ok(())
    }

    async fn store_at(
        &self,
        placed: &MessageFile,
        upload: Upload<'_>,
        body: &mut Payload,
    ) -> Result<bool, FileError> {
        if !upload.is_allowed {
            return Err(FileError::Disabled);
        }
        self.check_capacity(Some(upload.chat)).await?;
        let received = self.receive(body, placed.file.kind.bytes_max()).await?;
        self.store_received(placed, upload, &received).await
    }

    async fn store_received(
        &self,
        placed: &MessageFile,
        upload: Upload<'_>,
        received: &SpooledFile,
    ) -> Result<bool, FileError> {
        let _permit =
            OptionFuture::from(upload.network.map(NetworkUpload::wait_for_turn)).await.transpose()?;
        let ready = self.sanitize(received, Expected::Declared(placed.file.kind)).await?;
        self.check_capacity(Some(upload.chat)).await?;
        let Some(network) = upload.network else { return self.save(placed, ready).await };
        // The stored size counts, because a tiny PNG can become a large JPEG.
        let bytes = ready.stored_bytes();
        network.charge(bytes)?;
        self.save(placed, ready).await.inspect_err(|_| network.refund(bytes))
    }

    async fn find_announced(
        &self,
        Upload { chat, file, author, .. }: Upload<'_>,
    ) -> Result<MessageFile, FileError> {
        self.store.announced_file(chat, file, Some(author)).await?.ok_or(FileError::NotAnnounced)
    }

    /// Moves a downloaded file out of memory.
    pub(crate) async fn spool(&self, bytes: Vec<u8>) -> Result<SpooledFile, FileError> {
        let storage = self.storage()?.clone();
        let length = bytes.len();
        let write = move || {
            storage.temp_file().and_then(|file| SpaceCheckedWriter(&file).write_all(&bytes).map(|()| file))
        };
        Ok(SpooledFile { file: blocking(write).await?, bytes: length, _disk_permit: None })
    }

    pub async fn receive<E>(
        &self,
        body: &mut (impl Stream<Item = Result<Bytes, E>> + Unpin),
        bytes_max: usize,
    ) -> Result<SpooledFile, FileError> {
        let _upload = UPLOAD_SLOTS.try_acquire().map_err(|_| FileError::Busy)?;
        let storage = self.storage()?.clone();
        let file = blocking(move || storage.temp_file()).await?;
        let mut disk_permit = DISK_QUOTA.try_acquire_many(0).map_err(|_| FileError::Busy)?;
        let bytes = read_chunks(body, bytes_max, async |chunk| {
            disk_permit.merge(DISK_QUOTA.try_acquire_many(chunk.len() as u32).map_err(|_| FileError::Busy)?);
            let file = file.try_clone()?;
            Ok(blocking(move || SpaceCheckedWriter(&file).write_all(&chunk)).await?)
        })
        .await?;
        Ok(SpooledFile { file, bytes, _disk_permit: Some(disk_permit) })
    }
}

/// A multipart parser splits its input at everything that looks like a boundary, and each write costs a thread switch.
const WRITE_BYTES_MIN: usize = 8 * 1024;

/// Returns the total length.
async fn read_chunks<E>(
    body: &mut (impl Stream<Item = Result<Bytes, E>> + Unpin),
    bytes_max: usize,
    mut on_chunk: impl AsyncFnMut(Bytes) -> Result<(), FileError>,
) -> Result<usize, FileError> {
    let started = Instant::now();
    let mut length = 0;
    let mut buffer = BytesMut::new();
    let deadline = |length| {
        let time_earned = Duration::from_millis(length as u64).min(DURATION_MAX);
        Instant::now().min(started + time_earned) + IDLE_TIMEOUT
    };

    while let Some(chunk) =
        timeout_at(deadline(length), body.next()).await.map_err(|_| FileError::Interrupted)?
    {
        let chunk = chunk.map_err(|_| FileError::Interrupted)?;
        length += chunk.len();
        if length > bytes_max {
            return Err(FileError::TooLarge { bytes_max });
        }

        buffer.extend_from_slice(&chunk);
        if buffer.len() >= WRITE_BYTES_MIN {
            on_chunk(buffer.split().freeze()).await?;
        }
    }

    on_chunk(buffer.freeze()).await?;
    Ok(length)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn tiny_chunks_are_written_together() {
        let mut body = futures_util::stream::repeat(Ok::<_, ()>(Bytes::from_static(b"\r\n--"))).take(3_000);
        let mut writes = Vec::new();
        let record = async |chunk: Bytes| {
            writes.push(chunk.len());
            Ok(())
        };
        read_chunks(&mut body, usize::MAX, record).await.unwrap();
        assert_eq!(writes, [8_192, 3_808]);
    }
}
