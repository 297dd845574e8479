//! Bounds what files take of memory and time, for the whole process: one is decoded at a time, and one more may be in memory.

use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{LazyLock, mpsc};
use std::time::Duration;

use deskbell_domain::FileId;
use deskbell_domain::conversations::files::{FileKind, Size};
use deskbell_media::{Refusal, Remade};
use deskbell_store::model::file::FileFacts;
use tokio::sync::{Semaphore, SemaphorePermit, oneshot};
use tokio::time::timeout;

use crate::{FileError, Storage};

const WAIT_MAX: Duration = Duration::from_secs(20);

static IN_MEMORY: Semaphore = Semaphore::const_new(2);

/// One thread, because the allocator keeps what is freed for each thread apart.
static WORKER: LazyLock<mpsc::Sender<Box<dyn FnOnce() + Send>>> = LazyLock::new(|| {
    let (sender, jobs) = mpsc::channel::<Box<dyn FnOnce() + Send>>();
    std::thread::spawn(move || {
        // Texts go first. Only Linux has a priority for each thread.
        if cfg!(target_os = "linux") {
            let _merely_polite = rustix::process::nice(10);
        }
        for job in jobs {
            job();
        }
    });
    sender
});

/// A file that was written anew, and can be stored. Others wait while it exists.
pub struct Ready {
    pub kind: FileKind,
    remade: Remade,
    _slot: SemaphorePermit<'static>,
}

/// Without a `kind`, it may be a photo or a PDF.
pub(crate) async fn remake(
    kind: Option<FileKind>,
    read: impl FnOnce() -> io::Result<Vec<u8>> + Send + 'static,
) -> Result<Ready, FileError> {
    let slot =
        timeout(WAIT_MAX, IN_MEMORY.acquire()).await.ok().and_then(Result::ok).ok_or(FileError::Busy)?;
    let work = move || {
        let bytes = read()?;
        let kind =
            kind.unwrap_or(if deskbell_media::is_pdf(&bytes) { FileKind::Document } else { FileKind::Photo });
        let remade = match kind {
            FileKind::Photo => deskbell_media::photo(bytes),
            FileKind::Document => deskbell_media::document(bytes),
            FileKind::Voice => deskbell_media::voice(bytes),
        };
        Ok(Ready { kind, remade: remade?, _slot: slot })
    };
    let (answer, answered) = oneshot::channel();
    let job = move || {
        drop(answer.send(catch_unwind(AssertUnwindSafe(work)).unwrap_or(Err(Refusal::Unreadable.into()))));
    };
    WORKER.send(Box::new(job)).map_err(|_| FileError::Busy)?;
    answered.await.map_err(|_| FileError::Busy)?
}

impl Ready {
    pub(crate) fn facts(&self) -> FileFacts {
        let Remade { media_type, full, small, size, duration_ms } = &self.remade;
        FileFacts {
            media_type: Some((*media_type).to_owned()),
            bytes: full.len() as i64,
            small_bytes: small.len() as i64,
            width: size.map(|(width, _)| width.cast_signed()),
            height: size.map(|(_, height)| height.cast_signed()),
            duration_ms: duration_ms.map(u32::cast_signed),
        }
    }

    pub(crate) async fn write(self, storage: &Storage, key: FileId) -> io::Result<()> {
        if !self.remade.small.is_empty() {
            storage.write(&Size::Small.name_of(key), self.remade.small).await?;
        }
        storage.write(&Size::Full.name_of(key), self.remade.full).await
    }
}
