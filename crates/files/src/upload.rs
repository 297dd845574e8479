//! Streams a browser upload to disk, tolerating slow connections.

use std::fs::File;
use std::io::Write as _;
use std::time::Duration;

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::Payload;
use bytes::Bytes;
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::FILE_BYTES_MAX;
use deskbell_domain::{ConversationId, FileId};
use deskbell_store::model::file::PlacedFile;
use futures_util::future::OptionFuture;
use futures_util::{Stream, StreamExt as _};
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::{Instant, timeout_at};
use utoipa::ToSchema;

use crate::storage::blocking;
use crate::{FileError, Files, NetworkUpload};

/// The longest wait between chunks. The whole upload gets this plus 1 ms per byte (8 kbit/s).
const PATIENCE: Duration = Duration::from_secs(30);
/// 25 MB at 120 kbit/s.
const DURATION_MAX: Duration = Duration::from_secs(30 * 60);

/// Disk bytes shared by all uploads in this process. Acquired per chunk, so a slow sender holds few.
static ON_DISK: Semaphore = Semaphore::const_new(500_000_000);
/// Each upload uses a file descriptor and connection buffers.
static UPLOADS: Semaphore = Semaphore::const_new(200);

/// The file contents, up to 25 MB.
#[derive(ToSchema)]
#[schema(value_type = String, format = Binary)]
pub struct FileBytes(());

#[derive(Clone, Copy)]
pub struct Upload<'a> {
    pub chat: ConversationId,
    pub file: FileId,
    pub by: Author,
    /// Whether this sender may upload files.
    pub is_allowed: bool,
    /// `None` for staff.
    pub network: Option<&'a NetworkUpload<'a>>,
}

/// An upload in an unlinked temp file, which disappears even if the process crashes.
pub struct Received {
    pub(crate) file: File,
    _room: Option<SemaphorePermit<'static>>,
}

impl Files {
    /// Handles a `PUT` of a file's contents: 201, or 200 if they are no longer needed. The caller must check
    /// that the sender has access to the chat.
    pub async fn put(&self, upload: Upload<'_>, mut body: Payload) -> Result<HttpResponse, FileError> {
        let taken = self.take(upload, &mut body).await;
        // Drain the body, or a browser that is still sending would see a connection error instead of the
        // response.
        if !matches!(taken, Err(FileError::Broken | FileError::TooLarge | FileError::Busy)) {
            let _unread = read(&mut body, async |_| Ok(())).await;
        }
        let status = if taken? { StatusCode::CREATED } else { StatusCode::OK };
        Ok(HttpResponse::build(status).json(self.addresses.view(&self.announced(upload).await?.file)))
    }

    async fn take(&self, upload: Upload<'_>, body: &mut Payload) -> Result<bool, FileError> {
        let place = self.announced(upload).await?;
        if !place.file.content.is_wanted() {
            return Ok(false);
        }
        let kept = self.store_at(&place, upload, body).await;
        if kept.as_ref().is_err_and(FileError::lasts) {
            let clock = &*self.addresses.clock;
            self.store.refuse_file(&place, FileId::mint(clock), clock.now()).await?;
            self.tell(upload.chat, place.seq);
        }
        kept
    }

    async fn store_at(
        &self,
        place: &PlacedFile,
        upload: Upload<'_>,
        body: &mut Payload,
    ) -> Result<bool, FileError> {
        if !upload.is_allowed {
            return Err(FileError::Off);
        }
        self.check_room(Some(upload.chat)).await?;
        let received = self.receive(body).await?;
        let _turn = OptionFuture::from(upload.network.map(NetworkUpload::wait_for_turn)).await.transpose()?;
        let ready = self.remake(&received, Some(place.file.kind)).await?;
        self.check_room(Some(upload.chat)).await?;
        let Some(network) = upload.network else { return self.keep(place, ready).await };
        // The stored size counts, because a tiny PNG can become a large JPEG.
        let bytes = ready.stored_bytes();
        network.charge(bytes)?;
        self.keep(place, ready).await.inspect_err(|_| network.refund(bytes))
    }

    async fn announced(&self, Upload { chat, file, by, .. }: Upload<'_>) -> Result<PlacedFile, FileError> {
        self.store.announced_file(chat, file, Some(by)).await?.ok_or(FileError::NotAnnounced)
    }

    /// Moves a downloaded file out of memory.
    pub(crate) async fn spool(&self, bytes: Vec<u8>) -> Result<Received, FileError> {
        let storage = self.storage()?.clone();
        let write =
            move || storage.nameless_file().and_then(|mut file| file.write_all(&bytes).map(|()| file));
        Ok(Received { file: blocking(write).await?, _room: None })
    }

    pub async fn receive<E>(
        &self,
        body: &mut (impl Stream<Item = Result<Bytes, E>> + Unpin),
    ) -> Result<Received, FileError> {
        let _upload = UPLOADS.try_acquire().map_err(|_| FileError::Busy)?;
        let storage = self.storage()?.clone();
        let file = blocking(move || storage.nameless_file()).await?;
        let mut room = ON_DISK.try_acquire_many(0).map_err(|_| FileError::Busy)?;
        read(body, async |piece| {
            room.merge(ON_DISK.try_acquire_many(piece.len() as u32).map_err(|_| FileError::Busy)?);
            let mut file = file.try_clone()?;
            Ok(blocking(move || file.write_all(&piece)).await?)
        })
        .await?;
        Ok(Received { file, _room: Some(room) })
    }
}

async fn read<E>(
    body: &mut (impl Stream<Item = Result<Bytes, E>> + Unpin),
    mut take: impl AsyncFnMut(Bytes) -> Result<(), FileError>,
) -> Result<(), FileError> {
    let (began, mut length) = (Instant::now(), 0);
    let next_by = |length| {
        Instant::now().min(began + Duration::from_millis(length as u64).min(DURATION_MAX)) + PATIENCE
    };
    while let Some(piece) = timeout_at(next_by(length), body.next()).await.map_err(|_| FileError::Broken)? {
        let piece = piece.map_err(|_| FileError::Broken)?;
        length += piece.len();
        if length > FILE_BYTES_MAX {
            return Err(FileError::TooLarge);
        }
        take(piece).await?;
    }
    Ok(())
}
