//! Prepares a received file for storage. Photos and voice messages are rewritten, at most two at a time per
//! process. Videos lose their metadata, and other files are stored as sent. Neither is loaded into memory.

use std::fs::File;
use std::io::{self, Read as _, Seek as _};
use std::time::Duration;

use deskbell_domain::FileId;
use deskbell_domain::conversations::files::{FileKind, FileVariant};
use deskbell_media::{
    Format, HEAD_BYTES, MediaRejection, SUPPORTS_HEIC, SanitizedFile, erase_video_metadata,
};
use deskbell_store::model::file::FileMetadata;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::timeout;

use crate::storage::blocking;
use crate::{FileError, Files, SpooledFile, Storage};

pub(crate) const WAIT_MAX: Duration = Duration::from_secs(20);

static IN_MEMORY: Semaphore = Semaphore::const_new(2);

/// What a file is expected to contain.
#[derive(Clone, Copy, Debug)]
pub enum Expected {
    /// The kind that its message declared. Video and audio are interchangeable.
    Declared(FileKind),
    /// Any accepted format. The hint decides whether a container such as MP4 holds video or audio.
    Any { hint: Option<FileKind> },
}

/// A file that is ready to store.
pub struct PreparedFile {
    pub kind: FileKind,
    content: Content,
}

enum Content {
    /// Other photos wait while this exists.
    Rewritten {
        file: SanitizedFile,
        _slot: SemaphorePermit<'static>,
    },
    AsSent {
        file: File,
        bytes: usize,
        media_type: &'static str,
    },
}

impl SpooledFile {
    pub const fn bytes(&self) -> usize {
        self.bytes
    }

    /// The kind to declare for this file, judging by its content.
    pub async fn kind(&self, hint: Option<FileKind>) -> Result<FileKind, FileError> {
        let format =
            Format::identify(&read_head(&self.file).await?).filter(|format| *format != Format::VCard);
        Ok(classify(format.ok_or(MediaRejection::Unreadable)?, hint).0)
    }
}

impl Files {
    pub async fn sanitize(
        &self,
        received: &SpooledFile,
        expected: Expected,
    ) -> Result<PreparedFile, FileError> {
        let (declared, hint) = match expected {
            Expected::Declared(FileKind::Voice) => return self.rewrite(received, FileKind::Voice).await,
            Expected::Declared(kind) => (Some(kind), Some(kind)),
            Expected::Any { hint } => (None, hint),
        };

        let format = Format::identify(&read_head(&received.file).await?).ok_or(MediaRejection::Unreadable)?;
        let (kind, media_type) = classify(format, hint);

        let is_media = |kind| matches!(kind, FileKind::Video | FileKind::Audio);
        let matches = |declared| {
            (declared == kind && format != Format::VCard) || (is_media(declared) && is_media(kind))
        };
        if !declared.is_none_or(matches) {
            return Err(MediaRejection::Unreadable.into());
        }
        if received.bytes > kind.bytes_max() {
            return Err(FileError::TooLarge { bytes_max: kind.bytes_max() });
        }

        let can_rewrite = format == Format::Photo || (format == Format::HEIC && SUPPORTS_HEIC);
        if can_rewrite {
            match self.rewrite(received, kind).await {
                // A HEIC photo that the decoder rejects is kept as sent.
                Err(FileError::Rejected(_)) if format == Format::HEIC => {}
                result => return result,
            }
        }

        if format.is_mp4() {
            erase_metadata(&received.file).await?;
        }

        let content = Content::AsSent { file: rewound(&received.file)?, bytes: received.bytes, media_type };
        Ok(PreparedFile { kind, content })
    }

    async fn rewrite(&self, received: &SpooledFile, kind: FileKind) -> Result<PreparedFile, FileError> {
        let slot =
            timeout(WAIT_MAX, IN_MEMORY.acquire()).await.ok().and_then(Result::ok).ok_or(FileError::Busy)?;
        let file = self.decoder.decode(kind, rewound(&received.file)?).await?;
        Ok(PreparedFile { kind, content: Content::Rewritten { file, _slot: slot } })
    }
}

/// The file's kind, and the media type it's stored with.
fn classify(format: Format, hint: Option<FileKind>) -> (FileKind, &'static str) {
    match format {
        Format::Photo => (FileKind::Photo, "image/jpeg"),
        Format::OtherImage(media_type) => (FileKind::Photo, media_type),
        Format::Media { video, audio } => {
            // Ogg rarely holds video.
            let usual = if audio == "audio/ogg" { FileKind::Audio } else { FileKind::Video };
            let is_audio = video == audio
                || hint.filter(|hint| *hint != FileKind::Document).unwrap_or(usual) == FileKind::Audio;
            if is_audio { (FileKind::Audio, audio) } else { (FileKind::Video, video) }
        }
        Format::Pdf => (FileKind::Document, "application/pdf"),
        Format::VCard => (FileKind::Document, "text/vcard"),
    }
}

async fn erase_metadata(file: &File) -> Result<(), FileError> {
    let mut file = file.try_clone()?;
    match blocking(move || erase_video_metadata(&mut file)).await {
        Err(error) if error.kind() == io::ErrorKind::InvalidData => Err(MediaRejection::Unreadable.into()),
        result => Ok(result?),
    }
}

fn rewound(mut file: &File) -> io::Result<File> {
    file.rewind()?;
    file.try_clone()
}

async fn read_head(file: &File) -> io::Result<Vec<u8>> {
    let file = rewound(file)?;
    let mut head = Vec::new();
    blocking(move || file.take(HEAD_BYTES as u64).read_to_end(&mut head).map(|_| head)).await
}

impl PreparedFile {
    pub(crate) const fn stored_bytes(&self) -> usize {
        match &self.content {
            Content::Rewritten { file, .. } => file.full.len() + file.thumbnail.len(),
            Content::AsSent { bytes, .. } => *bytes,
        }
    }

    pub(crate) fn facts(&self) -> FileMetadata {
        match &self.content {
            Content::Rewritten { file, .. } => FileMetadata {
                media_type: Some(file.media_type.to_owned()),
                bytes: file.full.len() as i64,
                small_bytes: file.thumbnail.len() as i64,
                width: file.size.map(|(width, _)| width.cast_signed()),
                height: file.size.map(|(_, height)| height.cast_signed()),
                duration_ms: file.duration_ms.map(u32::cast_signed),
            },
            Content::AsSent { bytes, media_type, .. } => FileMetadata {
                media_type: Some((*media_type).to_owned()),
                bytes: *bytes as i64,
                ..FileMetadata::default()
            },
        }
    }

    pub(crate) async fn write(self, storage: &Storage, key: FileId) -> io::Result<()> {
        let name = FileVariant::Full.object_name(key);
        match self.content {
            Content::Rewritten { file, _slot } => {
                if !file.thumbnail.is_empty() {
                    storage.write(&FileVariant::Thumbnail.object_name(key), file.thumbnail).await?;
                }
                storage.write(&name, file.full).await
            }
            Content::AsSent { file, bytes, .. } => storage.copy(&name, file, bytes as u64).await,
        }
    }
}
