//! Sanitizes untrusted photos and recordings by rewriting them with only their pixels or audio.
//!
//! All functions block, and detect the format from the content, never the name or declared type. A crafted
//! file can make the decoders use unbounded memory and time, so servers call them only in a child process
//! (see `deskbell_files::decoder`).

mod photo;
mod voice;

pub use photo::{SUPPORTS_HEIC, sanitize_photo};
pub use voice::sanitize_voice;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SanitizedFile {
    pub media_type: &'static str,
    pub full: Vec<u8>,
    /// Empty unless the file is a photo.
    pub thumbnail: Vec<u8>,
    /// A photo's width and height, after applying its orientation.
    pub size: Option<(u32, u32)>,
    pub duration_ms: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, serde::Serialize, serde::Deserialize)]
pub enum MediaRejection {
    #[error("This file is damaged or isn't a photo or PDF. Send a screenshot instead.")]
    Unreadable,
    #[error("We can't open this HEIC photo. Send a screenshot instead.")]
    Heic,
    #[error("This photo is too large to open. Send a screenshot instead.")]
    TooManyPixels,
    #[error("This voice message is unreadable or longer than two minutes. Record it again.")]
    NoRecording,
}

/// PDF readers look for the signature in the first kilobyte.
pub const PDF_HEAD_BYTES: usize = 1_028;

pub fn is_pdf(bytes: &[u8]) -> bool {
    image::guess_format(bytes).is_err()
        && bytes.windows(5).take(PDF_HEAD_BYTES - 4).any(|window| window == b"%PDF-")
}

/// Only checks the signature. A PDF can't be rewritten, so it must always be served as a download.
pub fn sanitize_pdf(bytes: Vec<u8>) -> Result<SanitizedFile, MediaRejection> {
    if !is_pdf(&bytes) {
        return Err(MediaRejection::Unreadable);
    }
    Ok(SanitizedFile { media_type: "application/pdf", full: bytes, ..SanitizedFile::default() })
}
