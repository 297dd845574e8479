//! Writes AAC-LC in MP4 (ISO 14496-12), with the index before the audio data.

use super::Packet;

const SAMPLES_PER_PACKET: u32 = 1_024;
const LOW_COMPLEXITY: u16 = 2;
/// Sample rates, by their index in the AAC configuration.
const RATES: [u32; 12] =
    [96_000, 88_200, 64_000, 48_000, 44_100, 32_000, 24_000, 22_050, 16_000, 12_000, 11_025, 8_000];
/// In 16.16 and 2.30 fixed point.
const UNIT_MATRIX: [u32; 9] = [0x1_0000, 0, 0, 0, 0x1_0000, 0, 0, 0, 0x4000_0000];

struct Track {
    config: u16,
    rate: u32,
    channels: u32,
    samples: u32,
    sizes: Vec<u32>,
}

/// Returns the file and its duration in milliseconds.
pub(super) fn write(config: &[u8], packets: &[Packet]) -> Option<(Vec<u8>, u32)> {
    // Five bits for the profile, four for the rate, four for the channels.
    let config = u16::from_be_bytes(*config.first_chunk()?) & !7;
    let (rate, channels) = (*RATES.get(usize::from(config >> 7 & 15))?, u32::from(config >> 3 & 15));
    if config >> 11 != LOW_COMPLEXITY || !(1..=2).contains(&channels) {
        return None;
    }
    let sizes: Vec<u32> = packets.iter().map(|packet| packet.len() as u32).collect();
    let track = Track { config, rate, channels, samples: sizes.len() as u32 * SAMPLES_PER_PACKET, sizes };
    let brands = boxed(b"ftyp", &[b"M4A \0\0\0\0M4A mp42isom"]);
    let sound_at = brands.len() + track.movie(0).len() + 8;
    let file = [brands, track.movie(sound_at as u32), boxed(b"mdat", &[&packets.concat()])].concat();
    Some((file, (u64::from(track.samples) * 1_000 / u64::from(rate)) as u32))
}

/// Most boxes start with 32 bits of version and flags. Header boxes then have two timestamps, left at 0.
impl Track {
    fn movie(&self, sound_at: u32) -> Vec<u8> {
        let Self { rate, samples, .. } = *self;
        let (speed, volume, matrix) = (0x1_0000, 0x100_0000, words(&UNIT_MATRIX));
        let movie = words(&[0, 0, 0, rate, samples, speed, volume, 0, 0]);
        let movie = boxed(b"mvhd", &[&movie, &matrix, &[0; 24], &words(&[2])]);
        let (is_played, id) = (3, 1);
        let track = words(&[is_played, 0, 0, id, 0, samples, 0, 0, 0, volume]);
        let track = boxed(b"tkhd", &[&track, &matrix, &[0; 8]]);
        let no_language = 0x55c4_0000;
        let media = boxed(b"mdhd", &[&words(&[0, 0, 0, rate, samples, no_language])]);
        let handler = boxed(b"hdlr", &[&[0; 8], b"soun", &[0; 13]]);
        let in_this_file = boxed(b"dref", &[&words(&[0, 1]), &boxed(b"url ", &[&words(&[1])])]);
        let sound = boxed(b"smhd", &[&[0; 8]]);
        let about = boxed(b"minf", &[&sound, &boxed(b"dinf", &[&in_this_file]), &self.index(sound_at)]);
        boxed(b"moov", &[&movie, &boxed(b"trak", &[&track, &boxed(b"mdia", &[&media, &handler, &about])])])
    }

    /// All packets are one chunk.
    fn index(&self, sound_at: u32) -> Vec<u8> {
        let count = self.sizes.len() as u32;
        let tables = [
            boxed(b"stsd", &[&words(&[0, 1]), &self.codec()]),
            boxed(b"stts", &[&words(&[0, 1, count, SAMPLES_PER_PACKET])]),
            boxed(b"stsc", &[&words(&[0, 1, 1, count, 1])]),
            boxed(b"stsz", &[&words(&[0, 0, count]), &words(&self.sizes)]),
            boxed(b"stco", &[&words(&[0, 1, sound_at])]),
        ];
        boxed(b"stbl", &[&tables.concat()])
    }

    fn codec(&self) -> Vec<u8> {
        let [high, low] = self.config.to_be_bytes();
        // Nested descriptors, each a tag and a length: the stream, its decoder (AAC, audio), the configuration, and "MP4".
        let descriptors: [&[u8]; 5] =
            [&[3, 25, 0, 1, 0], &[4, 17, 0x40, 0x15], &[0; 11], &[5, 2, high, low], &[6, 1, 2]];
        let entry = words(&[0, 1, 0, 0, self.channels << 16 | 16, 0, self.rate.min(48_000) << 16]);
        boxed(b"mp4a", &[&entry, &boxed(b"esds", &[&[0; 4], &descriptors.concat()])])
    }
}

fn boxed(name: &[u8; 4], parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    [&(content.len() as u32 + 8).to_be_bytes(), name, &content[..]].concat()
}

fn words(values: &[u32]) -> Vec<u8> {
    values.iter().flat_map(|value| value.to_be_bytes()).collect()
}
