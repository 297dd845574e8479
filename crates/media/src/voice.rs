//! A recording's packets are put into a new container that states its length and has an index. Browsers write neither.

mod mp4;
mod webm;

use std::io::Cursor;

use symphonia::core::codecs::audio::AudioCodecId;
use symphonia::core::codecs::audio::well_known::{CODEC_ID_AAC, CODEC_ID_OPUS};
use symphonia::core::formats::{FormatOptions, FormatReader};
use symphonia::core::io::{MediaSourceStream, MediaSourceStreamOptions};
use symphonia::default::formats::{IsoMp4Reader, MkvReader};

use crate::{Refusal, Remade};

const BYTES_MAX: usize = 3_000_000;
/// Two minutes, and what a slow phone adds until it has stopped.
const DURATION_MAX_MS: u32 = 125_000;
/// As many of Opus's shortest.
const PACKETS_MAX: usize = 50_000;

type Packet = Box<[u8]>;

/// Takes one track of AAC in MP4, or of Opus in WebM.
pub fn voice(bytes: Vec<u8>) -> Result<Remade, Refusal> {
    let fits = |remade: &Remade| remade.duration_ms.is_some_and(|ms| (1..=DURATION_MAX_MS).contains(&ms));
    remake(bytes).filter(fits).ok_or(Refusal::NoRecording)
}

fn remake(bytes: Vec<u8>) -> Option<Remade> {
    let is_mp4 = bytes.get(4..8)? == b"ftyp";
    if bytes.len() > BYTES_MAX || (is_mp4 && claims_endless_samples(&bytes)) {
        return None;
    }
    let source = MediaSourceStream::new(Box::new(Cursor::new(bytes)), MediaSourceStreamOptions::default());
    let options = FormatOptions::default();
    let (media_type, (full, duration_ms)) = if is_mp4 {
        let (config, packets) = read(IsoMp4Reader::try_new(source, options).ok()?, CODEC_ID_AAC)?;
        ("audio/mp4", mp4::write(&config, &packets)?)
    } else {
        let (head, packets) = read(MkvReader::try_new(source, options).ok()?, CODEC_ID_OPUS)?;
        ("audio/webm", webm::write(&head, &packets)?)
    };
    Some(Remade { media_type, full, duration_ms: Some(duration_ms), ..Remade::default() })
}

/// The codec's configuration, and the packets. Of a file that breaks off, what comes before.
fn read(mut reader: impl FormatReader, codec: AudioCodecId) -> Option<(Box<[u8]>, Vec<Packet>)> {
    let [track] = reader.tracks() else { return None };
    let audio = track.codec_params.as_ref()?.audio().filter(|audio| audio.codec == codec)?;
    let config = audio.extra_data.clone()?;
    let (mut packets, mut bytes) = (Vec::new(), 0);
    while let Ok(Some(packet)) = reader.next_packet() {
        // An index can name the same bytes again and again.
        bytes += packet.data.len();
        if bytes > BYTES_MAX || packets.len() == PACKETS_MAX {
            return None;
        }
        packets.push(packet.data);
    }
    packets.retain(|packet| !packet.is_empty());
    Some((config, packets))
}

/// A `trun` box whose samples have no fields of their own can claim billions in 16 bytes, and the reader counts through them.
fn claims_endless_samples(bytes: &[u8]) -> bool {
    bytes.windows(12).any(|at| {
        let count = u32::from_be_bytes([at[8], at[9], at[10], at[11]]);
        at.starts_with(b"trun") && at[6] & 0x0f == 0 && count as usize > PACKETS_MAX
    })
}
