//! Reads the AAC configuration from an MP4 file's `esds` box (ISO 14496-1 §7.2.6).
//!
//! Symphonia rejects a box without an SLConfigDescriptor, and Chromium's recorder never writes one.

const STREAM: u8 = 3;
const DECODER_CONFIG: u8 = 4;
const DECODER_SPECIFIC: u8 = 5;
/// MPEG-4 audio, and MPEG-2 AAC-LC.
const AAC: [u8; 2] = [0x40, 0x67];

/// Returns the configuration and turns the box into padding, which Symphonia skips. No offsets move.
pub(super) fn take_aac_config(file: &mut [u8]) -> Option<Vec<u8>> {
    let config_at = |at: usize| Some((at, aac_config(file[at..].strip_prefix(b"esds\0\0\0\0")?)?.to_vec()));
    let (at, config) = (0..file.len()).find_map(config_at)?;
    file[at..at + 4].copy_from_slice(b"free");
    Some(config)
}

fn aac_config(bytes: &[u8]) -> Option<&[u8]> {
    // An ID, then flags for optional fields that a single self-contained track doesn't have.
    let [_, _, 0..0x20, rest @ ..] = descriptor(STREAM, bytes)? else { return None };
    // The codec, followed by the stream type, buffer size, and bit rates.
    let ([codec, ..], rest) = descriptor(DECODER_CONFIG, rest)?.split_first_chunk::<13>()?;
    descriptor(DECODER_SPECIFIC, rest).filter(|_| AAC.contains(codec))
}

/// The body of the leading descriptor. Its length has seven bits in each of up to four bytes.
fn descriptor(tag: u8, bytes: &[u8]) -> Option<&[u8]> {
    let bytes = bytes.strip_prefix(&[tag])?;
    let (length, body) = bytes.split_at(1 + bytes.iter().take(4).position(|byte| byte & 0x80 == 0)?);
    body.get(..length.iter().fold(0, |length, byte| length << 7 | usize::from(byte & 0x7f)))
}
