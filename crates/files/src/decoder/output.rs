//! The decoder's output format: [`STARTED`], a line of JSON, the thumbnail, and the full file.

use std::io::{self, Write};

use deskbell_media::{MediaRejection, SanitizedFile};
use serde::{Deserialize, Serialize};

pub(super) const STARTED: &[u8] = b"started\n";
/// An allowlist, since the untrusted child's media type becomes a response header.
const MEDIA_TYPES: [&str; 3] = ["image/jpeg", "audio/mp4", "audio/webm"];

#[derive(Serialize, Deserialize)]
struct Header<'a> {
    media_type: &'a str,
    small_bytes: usize,
    size: Option<(u32, u32)>,
    duration_ms: Option<u32>,
}

pub(super) fn write(out: &mut impl Write, result: Result<SanitizedFile, MediaRejection>) -> io::Result<()> {
    let header = result.as_ref().map(|file| Header {
        media_type: file.media_type,
        small_bytes: file.thumbnail.len(),
        size: file.size,
        duration_ms: file.duration_ms,
    });
    writeln!(out, "{}", serde_json::to_string(&header)?)?;
    let file = result.unwrap_or_default();
    out.write_all(&file.thumbnail)?;
    out.write_all(&file.full)
}

/// `None` if the output is malformed.
pub(super) fn parse(output: &[u8]) -> Option<Result<SanitizedFile, MediaRejection>> {
    let (header, bytes) = output.split_at(1 + output.iter().position(|byte| *byte == b'\n')?);
    let Header { media_type, small_bytes, size, duration_ms } = match serde_json::from_slice(header).ok()? {
        Ok(header) => header,
        Err(rejection) => return Some(Err(rejection)),
    };
    let media_type = MEDIA_TYPES.into_iter().find(|known| *known == media_type)?;
    let (small, full) = bytes.split_at_checked(small_bytes)?;
    Some(Ok(SanitizedFile { media_type, full: full.to_vec(), thumbnail: small.to_vec(), size, duration_ms }))
}
