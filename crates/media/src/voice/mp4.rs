//! Writes AAC-LC in MP4 (ISO 14496-12), with the index before the audio data.

use super::Packet;

const SAMPLES_PER_PACKET: u32 = 1_024;
const LOW_COMPLEXITY: u16 = 2;
/// Sample rates, by their index in the AAC configuration.
const RATES: [u32; 12] =
    [96_000, 88_200, 64_000, 48_000, 44_100, 32_000, 24_000, 22_050, 16_000, 12_000, 11_025, 8_000];
/// In 16.16 and 2.30 fixed point.
const IDENTITY_MATRIX: [u32; 9] = [0x1_0000, 0, 0, 0, 0x1_0000, 0, 0, 0, 0x4000_0000];

struct Track {
    config: u16,
    rate: u32,
    channels: u32,
    samples: u32,
    sizes: Vec<u32>,
}

/// Returns the file and its duration in milliseconds.
pub(super) fn write(config: &[u8], packets: &[Packet]) -> Option<(Vec<u8>, u32)> {
    // Five bits for the profile, four for the rate, four for the channels. The last three are cleared.
    let config = u16::from_be_bytes(*config.first_chunk()?) & !7;
    let rate = *RATES.get(usize::from(config >> 7 & 15))?;
    let channels = u32::from(config >> 3 & 15);
    if config >> 11 != LOW_COMPLEXITY || !(1..=2).contains(&channels) {
        return None;
    }
    let sizes: Vec<u32> = packets.iter().map(|packet| packet.len() as u32).collect();
    let track = Track { config, rate, channels, samples: sizes.len() as u32 * SAMPLES_PER_PACKET, sizes };
    let brands = mp4_box(b"ftyp", &[b"M4A \0\0\0\0M4A mp42isom"]);
    let data_offset = brands.len() + track.movie(0).len() + 8;
    let file = [brands, track.movie(data_offset as u32), mp4_box(b"mdat", &[&packets.concat()])].concat();
    Some((file, (u64::from(track.samples) * 1_000 / u64::from(rate)) as u32))
}

/// Most boxes start with 32 bits of version and flags. Header boxes then have two timestamps, left at 0.
impl Track {
    fn movie(&self, data_offset: u32) -> Vec<u8> {
        let Self { rate, samples, .. } = *self;
        let speed = 0x1_0000;
        let volume = 0x100_0000;
        let matrix = be_u32s(&IDENTITY_MATRIX);

        let movie = be_u32s(&[0, 0, 0, rate, samples, speed, volume, 0, 0]);
        let movie = mp4_box(b"mvhd", &[&movie, &matrix, &[0; 24], &be_u32s(&[2])]);

        let flags = 3;
        let id = 1;
        let track = be_u32s(&[flags, 0, 0, id, 0, samples, 0, 0, 0, volume]);
        let track = mp4_box(b"tkhd", &[&track, &matrix, &[0; 8]]);

        let no_language = 0x55c4_0000;
        let media = mp4_box(b"mdhd", &[&be_u32s(&[0, 0, 0, rate, samples, no_language])]);
        let handler = mp4_box(b"hdlr", &[&[0; 8], b"soun", &[0; 13]]);
        let data_reference = mp4_box(b"dref", &[&be_u32s(&[0, 1]), &mp4_box(b"url ", &[&be_u32s(&[1])])]);
        let sound = mp4_box(b"smhd", &[&[0; 8]]);
        let media_info = mp4_box(
            b"minf",
            &[&sound, &mp4_box(b"dinf", &[&data_reference]), &self.sample_table(data_offset)],
        );

        mp4_box(
            b"moov",
            &[&movie, &mp4_box(b"trak", &[&track, &mp4_box(b"mdia", &[&media, &handler, &media_info])])],
        )
    }

    /// All packets are one chunk.
    fn sample_table(&self, data_offset: u32) -> Vec<u8> {
        let count = self.sizes.len() as u32;
        let tables = [
            mp4_box(b"stsd", &[&be_u32s(&[0, 1]), &self.codec()]),
            mp4_box(b"stts", &[&be_u32s(&[0, 1, count, SAMPLES_PER_PACKET])]),
            mp4_box(b"stsc", &[&be_u32s(&[0, 1, 1, count, 1])]),
            mp4_box(b"stsz", &[&be_u32s(&[0, 0, count]), &be_u32s(&self.sizes)]),
            mp4_box(b"stco", &[&be_u32s(&[0, 1, data_offset])]),
        ];
        mp4_box(b"stbl", &[&tables.concat()])
    }

    fn codec(&self) -> Vec<u8> {
        let [high, low] = self.config.to_be_bytes();
        // Nested descriptors, each a tag and a length: the stream, its decoder (AAC, audio), the configuration, and "MP4".
        let descriptors: [&[u8]; 5] =
            [&[3, 25, 0, 1, 0], &[4, 17, 0x40, 0x15], &[0; 11], &[5, 2, high, low], &[6, 1, 2]];
        let entry = be_u32s(&[0, 1, 0, 0, self.channels << 16 | 16, 0, self.rate.min(48_000) << 16]);
        mp4_box(b"mp4a", &[&entry, &mp4_box(b"esds", &[&[0; 4], &descriptors.concat()])])
    }
}

fn mp4_box(name: &[u8; 4], parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    [&(content.len() as u32 + 8).to_be_bytes(), name, &content[..]].concat()
}

fn be_u32s(values: &[u32]) -> Vec<u8> {
    values.iter().flat_map(|value| value.to_be_bytes()).collect()
}
