//! Attachments: photos, PDFs, voice messages, video, and audio. A message declares its files and is stored
//! immediately; the uploads follow.

mod mms;
mod signed_url;
#[cfg(test)]
mod tests;
mod text_label;

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::text::line::single_line;

pub use mms::MmsPart;
pub use signed_url::{ChatFile, FileState, FileUrlSigner, Grant, GrantError};

pub const FILES_PER_MESSAGE: usize = 10;
pub const FILE_BYTES_MAX: usize = 25_000_000;
/// For video and audio. Phones record 1080p at up to 20 Mbit/s, or 75 MB in 30 seconds.
pub const MEDIA_BYTES_MAX: usize = 100_000_000;
pub const FILES_PER_CHAT: i64 = 200;
pub const CHAT_BYTES_MAX: i64 = 500_000_000;
/// After this long, a pending upload is shown as missing, though it's still accepted.
pub const UPLOAD_OVERDUE_AFTER: Duration = Duration::from_secs(3_600);
const NAME_CHARS_MAX: usize = 100;
const DURATION_MAX_MS: u32 = 125_000;

/// The type of attachment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum FileKind {
    /// A JPEG, PNG, GIF, or WebP image. HEIC, AVIF, TIFF, and BMP images are declared as photos too, and become
    /// documents if the server can't convert them.
    Photo,
    /// A file to download: a PDF, or an image that the server can't convert.
    Document,
    /// A voice message of up to two minutes, as AAC in MP4 or Opus in WebM.
    Voice,
    /// An MP4, MOV, 3GP, or WebM video, stored as sent.
    Video,
    /// An M4A, MP3, AAC, Ogg, WAV, or AMR file, stored as sent.
    Audio,
}

crate::stable_names!(FileKind {
    Photo = "photo",
    Document = "document",
    Voice = "voice",
    Video = "video",
    Audio = "audio",
});

impl FileKind {
    /// What an MMS attachment claims to be. `None` if that type is never accepted.
    pub fn from_mms_type(media_type: &str) -> Option<Self> {
        let media_type = media_type.split(';').next()?.trim().to_ascii_lowercase();
        match media_type.split_once('/')? {
            ("image", subtype) if !subtype.starts_with("svg") => Some(Self::Photo),
            ("video", _) => Some(Self::Video),
            ("audio", _) | ("application", "ogg") => Some(Self::Audio),
            ("application", "pdf" | "octet-stream") => Some(Self::Document),
            _ => super::vcard::is_vcard_type(&media_type).then_some(Self::Document),
        }
    }

    pub const fn bytes_max(self) -> usize {
        if matches!(self, Self::Video | Self::Audio) { MEDIA_BYTES_MAX } else { FILE_BYTES_MAX }
    }
}

/// A file declared in a message. After sending the message, upload the file with `PUT …/files/{id}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Attachment {
    /// A client-generated ID for the file.
    pub id: FileId,
    pub kind: FileKind,
    /// The file name of a PDF. Truncated to 100 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub name: Option<String>,
    /// The length of a voice message in milliseconds, used in text notifications.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false, maximum = 2_147_483_647))]
    pub duration_ms: Option<u32>,
    #[serde(skip)]
    pub content: UploadState,
}

impl Attachment {
    pub const fn new(id: FileId, kind: FileKind) -> Self {
        Self { id, kind, name: None, duration_ms: None, content: UploadState::Pending }
    }

    /// How to present the file. Once it's stored, its content takes precedence over the declared kind.
    pub fn shown_kind(&self) -> FileKind {
        let UploadState::Stored(stored) = &self.content else { return self.kind };
        match stored.media_type.split_once('/') {
            Some(("image", "jpeg")) => FileKind::Photo,
            Some(("video", _)) => FileKind::Video,
            Some(("audio", _)) if self.kind == FileKind::Voice => FileKind::Voice,
            Some(("audio", _)) => FileKind::Audio,
            _ => FileKind::Document,
        }
    }

    /// The name to save the stored file under. The extension always matches the content.
    pub fn download_name(&self, stored: &StoredFile) -> String {
        let extension = match &*stored.media_type {
            "image/jpeg" => "jpg",
            "audio/mp4" => "m4a",
            "audio/mpeg" => "mp3",
            "audio/3gpp" | "video/3gpp" => "3gp",
            "video/quicktime" => "mov",
            "text/vcard" => "vcf",
            other => other.rsplit('/').next().unwrap_or(other),
        };
        let noun = if stored.media_type.starts_with("image/") { FileKind::Photo } else { self.shown_kind() };
        let own_name = self.name.clone().filter(|name| name.ends_with(extension));
        own_name
            .unwrap_or_else(|| format!("{noun}-{:04x}.{extension}", stored.key.as_uuid().as_u128() as u16))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum UploadState {
    #[default]
    Pending,
    /// The sender can retry the upload.
    Rejected,
    Stored(StoredFile),
    Removed,
}

impl UploadState {
    pub const fn accepts_upload(&self) -> bool {
        matches!(self, Self::Pending | Self::Rejected)
    }
}

/// An uploaded file's storage metadata.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredFile {
    /// The storage key. Server-generated, so a client can't target someone else's file.
    pub key: FileId,
    /// Signs the file's URLs, so they stop working when the file is deleted.
    pub secret: Vec<u8>,
    pub media_type: String,
    pub bytes: i64,
    /// The thumbnail's size for photos; 0 for other files.
    pub small_bytes: i64,
    pub width: Option<i32>,
    pub height: Option<i32>,
    pub duration_ms: Option<i32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileVariant {
    Full,
    Thumbnail,
}

crate::stable_names!(FileVariant { Full = "full", Thumbnail = "small" });

impl FileVariant {
    /// The file's name in the folder or bucket.
    pub fn object_name(self, key: FileId) -> String {
        format!("{key}.{self}")
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a message can't have more than 10 attachments")]
pub struct TooManyFiles;

/// A message's attachments, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attachments(Vec<Attachment>);

impl Attachments {
    /// Drops duplicate IDs and fields that don't apply to the file's kind.
    pub fn parse(declared: Vec<Attachment>) -> Result<Self, TooManyFiles> {
        if declared.len() > FILES_PER_MESSAGE {
            return Err(TooManyFiles);
        }
        let mut files: Vec<Attachment> = Vec::with_capacity(declared.len());
        for Attachment { id, kind, name, duration_ms, .. } in declared {
            let name = name.filter(|_| kind == FileKind::Document).and_then(|name| sanitize_file_name(&name));
            let duration_ms =
                duration_ms.filter(|_| kind == FileKind::Voice).map(|ms| ms.min(DURATION_MAX_MS));
            if files.iter().all(|file| file.id != id) {
                files.push(Attachment { name, duration_ms, ..Attachment::new(id, kind) });
            }
        }
        Ok(Self(files))
    }

    /// The list as a database row stores it.
    pub fn to_json(&self) -> Option<String> {
        (!self.is_empty()).then(|| serde_json::to_string(&self.0).expect("attachments always serialize"))
    }
}

impl TryFrom<Option<String>> for Attachments {
    type Error = serde_json::Error;

    fn try_from(json: Option<String>) -> Result<Self, Self::Error> {
        json.map_or(Ok(Self::default()), |json| serde_json::from_str(&json).map(Self))
    }
}

impl std::ops::Deref for Attachments {
    type Target = [Attachment];

    fn deref(&self) -> &[Attachment] {
        &self.0
    }
}

impl std::ops::DerefMut for Attachments {
    fn deref_mut(&mut self) -> &mut [Attachment] {
        &mut self.0
    }
}

/// Returns a single-line name ending in `.pdf`, without directories or bidi controls that could spoof the
/// extension.
fn sanitize_file_name(input: &str) -> Option<String> {
    let is_bidi_control = |c: &char| matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let name: String =
        single_line(input.rsplit(['/', '\\']).next()?).filter(|c| !is_bidi_control(c)).collect();
    let stem = name
        .rsplit_once('.')
        .filter(|(_, extension)| extension.eq_ignore_ascii_case("pdf"))
        .map_or(&*name, |(stem, _)| stem);
    let stem: String = stem.chars().take(NAME_CHARS_MAX - ".pdf".len()).collect();
    (!stem.trim().is_empty()).then(|| format!("{}.pdf", stem.trim()))
}
