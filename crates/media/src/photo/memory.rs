//! What decoding a picture will take. The decoders' own limits leave out most of it.

use image::{ImageDecoder, ImageFormat};

pub(super) fn to_decode(format: ImageFormat, decoder: &impl ImageDecoder, bytes: &[u8]) -> u64 {
    let (width, height) = decoder.dimensions();
    let pixels = u64::from(width) * u64::from(height);
    let besides = match format {
        // The decoder copies the file, and keeps four bytes for each sample until the last scan.
        ImageFormat::Jpeg => bytes.len() as u64 + pixels * sixteenths_kept(bytes).unwrap_or(64) / 4,
        // Some rows, which count in a picture that is one long line.
        ImageFormat::Png => u64::from(width) * 64,
        _ => pixels,
    };
    decoder.total_bytes().saturating_add(besides)
}

/// How many samples of a JPEG are kept for each pixel, in sixteenths: none if it comes in one scan.
fn sixteenths_kept(mut rest: &[u8]) -> Option<u64> {
    const SEQUENTIAL: [u8; 2] = [0xc0, 0xc1];
    const PROGRESSIVE: u8 = 0xc2;
    const SCAN: u8 = 0xda;
    let mut frame: Option<(u8, &[u8])> = None;
    rest = rest.get(2..)?;
    let in_first_scan = loop {
        let [0xff, marker @ (0xc0..=0xcf | 0xda..=0xfe), high, low, ..] = *rest else { return None };
        let (segment, behind) = rest.split_at_checked(2 + usize::from(u16::from_be_bytes([high, low])))?;
        if marker == SCAN {
            break usize::from(*segment.get(4)?);
        }
        if SEQUENTIAL.contains(&marker) || marker == PROGRESSIVE {
            frame = Some((marker, segment.get(10..)?));
        }
        rest = behind;
    };
    let (marker, components) = frame?;
    let samples: Vec<u64> =
        components.chunks_exact(3).map(|part| u64::from(part[1] >> 4) * u64::from(part[1] & 15)).collect();
    if marker != PROGRESSIVE && in_first_scan == samples.len() {
        return Some(0);
    }
    (16 * samples.iter().sum::<u64>()).checked_div(*samples.iter().max()?)
}
