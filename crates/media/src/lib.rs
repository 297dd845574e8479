//! Identifies untrusted files, and sanitizes photos and recordings by rewriting them with only their pixels or audio.
//! Videos lose only their metadata.
//!
//! All functions detect the format from the content, never the name or declared type. A crafted file can make the
//! decoders use unbounded memory and time, so servers call them only in a child process (see
//! `deskbell_files::decoder`).

mod format;
mod photo;
mod video;
mod voice;

pub use format::{Format, HEAD_BYTES};
pub use photo::{SUPPORTS_HEIC, sanitize_photo};
pub use video::erase_video_metadata;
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
    #[error("This file is damaged or isn't supported. Send a photo, video, audio file, or PDF.")]
    Unreadable,
    #[error("This photo is too large to open. Send a screenshot instead.")]
    TooManyPixels,
    #[error("This voice message is unreadable or longer than two minutes. Record it again.")]
    NoRecording,
}
