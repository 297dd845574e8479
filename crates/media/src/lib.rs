//! Writes photos and recordings anew, so that nothing is kept of what a stranger sent but pixels and sound.
//!
//! Everything here blocks, and goes by the content of a file, never by its name or stated type. A crafted file can make the
//! decoders use any amount of memory and time, so servers call them only in a child process (see `deskbell_files::decoder`).

mod photo;
mod voice;

pub use photo::{READS_HEIC, photo};
pub use voice::voice;

/// A file as it is stored.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Remade {
    pub media_type: &'static str,
    pub full: Vec<u8>,
    /// A photo's small copy; empty for other files.
    pub small: Vec<u8>,
    /// A photo's width and height, upright.
    pub size: Option<(u32, u32)>,
    pub duration_ms: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, serde::Serialize, serde::Deserialize)]
pub enum Refusal {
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

/// A PDF cannot be written anew, so it must only ever be downloaded.
pub fn document(bytes: Vec<u8>) -> Result<Remade, Refusal> {
    if !is_pdf(&bytes) {
        return Err(Refusal::Unreadable);
    }
    Ok(Remade { media_type: "application/pdf", full: bytes, ..Remade::default() })
}
