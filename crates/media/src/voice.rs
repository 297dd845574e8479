//! Remuxes a recording into a new container with a duration and a seek index. Browsers write neither.

mod esds;
mod mp4;
mod webm;

use std::io::Cursor;

use symphonia::core::codecs::audio::AudioCodecParameters;
use symphonia::core::codecs::audio::well_known::CODEC_ID_OPUS;
use symphonia::core::formats::{FormatOptions, FormatReader};
use symphonia::core::io::{MediaSourceStream, MediaSourceStreamOptions};
use symphonia::default::formats::{IsoMp4Reader, MkvReader};

use crate::{MediaRejection, SanitizedFile};

const BYTES_MAX: usize = 3_000_000;
/// Two minutes, plus time for a slow phone to stop recording.
const DURATION_MAX_MS: u32 = 125_000;
/// The maximum duration divided by the shortest Opus packet.
const PACKETS_MAX: usize = 50_000;

type Packet = Box<[u8]>;

/// Accepts a single track: AAC in MP4, or Opus in WebM.
pub fn sanitize_voice(bytes: Vec<u8>) -> Result<SanitizedFile, MediaRejection> {
    let has_valid_duration = |sanitized: &SanitizedFile| {
        sanitized.duration_ms.is_some_and(|ms| (1..=DURATION_MAX_MS).contains(&ms))
    };
    remux(bytes).filter(has_valid_duration).ok_or(MediaRejection::NoRecording)
}

fn remux(mut bytes: Vec<u8>) -> Option<SanitizedFile> {
    if bytes.len() > BYTES_MAX {
        return None;
    }

    let source =
        |bytes| MediaSourceStream::new(Box::new(Cursor::new(bytes)), MediaSourceStreamOptions::default());
    let options = FormatOptions::default();
    let (media_type, (full, duration_ms)) = if bytes.get(4..8)? == b"ftyp" {
        if declared_packets(&bytes) > PACKETS_MAX as u64 {
            return None;
        }
        let config = esds::take_aac_config(&mut bytes)?;
        let (_, packets) = read_track(IsoMp4Reader::try_new(source(bytes), options).ok()?)?;
        ("audio/mp4", mp4::write(&config, &packets)?)
    } else {
        let (audio, packets) = read_track(MkvReader::try_new(source(bytes), options).ok()?)?;
        if audio.codec != CODEC_ID_OPUS {
            return None;
        }
        let head = audio.extra_data?;
        ("audio/webm", webm::write(&head, &packets)?)
    };

    Some(SanitizedFile { media_type, full, duration_ms: Some(duration_ms), ..SanitizedFile::default() })
}

/// Adds up the counts in an MP4 file's fragments. Symphonia loops over each count, even if no data follows.
fn declared_packets(mp4: &[u8]) -> u64 {
    let counts = mp4.windows(12).filter_map(|window| {
        // Checking the version and flags keeps audio data from matching by chance.
        let [0 | 1, 0, _, _, count @ ..] = window.strip_prefix(b"trun")? else { return None };
        Some(u64::from(u32::from_be_bytes(count.try_into().ok()?)))
    });
    counts.sum()
}

/// Reads the only track, which must be audio. A truncated file yields the packets before the cut.
fn read_track(mut reader: impl FormatReader) -> Option<(AudioCodecParameters, Vec<Packet>)> {
    let [track] = reader.tracks() else { return None };
    let audio = track.codec_params.as_ref()?.audio()?.clone();
    let mut packets = Vec::new();
    let mut bytes = 0;
    while let Ok(Some(packet)) = reader.next_packet() {
        // A crafted index can reference the same bytes repeatedly.
        bytes += packet.data.len();
        if bytes > BYTES_MAX || packets.len() == PACKETS_MAX {
            return None;
        }
        packets.push(packet.data);
    }
    packets.retain(|packet| !packet.is_empty());
    Some((audio, packets))
}
