//! Writes Opus in WebM (RFC 9559), with the index before the audio data.

use super::Packet;

const CLUSTER_MS: u32 = 5_000;
/// Opus measures time in 48 kHz samples.
const SAMPLES_PER_MS: u32 = 48;

/// Returns the file and its duration in milliseconds.
pub(super) fn write(head: &[u8], packets: &[Packet]) -> Option<(Vec<u8>, u32)> {
    let [_version, channels @ (1 | 2), skip_low, skip_high, ..] = *head.strip_prefix(b"OpusHead")? else {
        return None;
    };
    let (clusters, duration_ms) = clusters(packets)?;
    let front = [info(duration_ms), tracks(channels, u16::from_le_bytes([skip_low, skip_high]))].concat();
    // Integers have a fixed width, so the index's size doesn't depend on its offsets.
    let index = cues(&clusters, front.len() + cues(&clusters, 0).len());
    let audio_data = clusters.into_iter().flat_map(|(_, cluster)| cluster).collect();
    let header = [element(0x4282, b"webm"), uint_element(0x4287, 4), uint_element(0x4285, 2)].concat();
    let file = [element(0x1a45_dfa3, &header), element(0x1853_8067, &[front, index, audio_data].concat())];
    Some((file.concat(), duration_ms))
}

fn info(duration_ms: u32) -> Vec<u8> {
    let nanoseconds_per_tick = uint_element(0x2a_d7b1, 1_000_000);
    let duration = element(0x4489, &f64::from(duration_ms).to_be_bytes());
    let [muxer, writer] = [0x4d80, 0x5741].map(|id| element(id, b"Deskbell"));
    element(0x1549_a966, &[nanoseconds_per_tick, duration, muxer, writer].concat())
}

fn tracks(channels: u8, pre_skip: u16) -> Vec<u8> {
    let head = [b"OpusHead", &[1, channels][..], &pre_skip.to_le_bytes(), &48_000_u32.to_le_bytes(), &[0; 3]];
    let [track_number, track_id, is_audio] =
        [uint_element(0xd7, 1), uint_element(0x73c5, 1), uint_element(0x83, 2)];
    let delay_ns = uint_element(0x56aa, u64::from(pre_skip) * 1_000_000 / u64::from(SAMPLES_PER_MS));
    let pre_roll_ns = uint_element(0x56bb, 80_000_000);
    let audio = element(
        0xe1,
        &[element(0xb5, &48_000_f64.to_be_bytes()), uint_element(0x9f, channels.into())].concat(),
    );
    let codec = [element(0x86, b"A_OPUS"), element(0x63a2, &head.concat())].concat();
    let track = [track_number, track_id, is_audio, codec, delay_ns, pre_roll_ns, audio];
    element(0x1654_ae6b, &element(0xae, &track.concat()))
}

/// The start time in milliseconds, and the encoded bytes.
type Cluster = (u32, Vec<u8>);

fn clusters(packets: &[Packet]) -> Option<(Vec<Cluster>, u32)> {
    let mut clusters: Vec<Cluster> = Vec::new();
    let mut samples: u32 = 0;
    for packet in packets {
        let ms = samples / SAMPLES_PER_MS;
        if clusters.last().is_none_or(|(start_ms, _)| ms - start_ms >= CLUSTER_MS) {
            clusters.push((ms, uint_element(0xe7, ms.into())));
        }
        let (start_ms, cluster) = clusters.last_mut()?;
        let [high, low] = u16::try_from(ms - *start_ms).ok()?.to_be_bytes();
        // Track 1, the time within the cluster, and "key frame".
        cluster.extend(element(0xa3, &[&[0x81, high, low, 0x80], &**packet].concat()));
        samples = samples.checked_add(samples_in(packet)?)?;
    }
    let clusters = clusters.into_iter().map(|(start_ms, blocks)| (start_ms, element(0x1f43_b675, &blocks)));
    Some((clusters.collect(), samples / SAMPLES_PER_MS))
}

/// Reads the sample count from the packet's TOC byte (RFC 6716 §3.1).
fn samples_in(packet: &[u8]) -> Option<u32> {
    let mode = usize::from(packet.first()? >> 3);
    let frame = match mode {
        0..12 => [480, 960, 1_920, 2_880][mode % 4],
        12..16 => [480, 960][mode % 2],
        _ => [120, 240, 480, 960][mode % 4],
    };
    let frames = match packet[0] & 3 {
        0 => 1,
        1 | 2 => 2,
        _ => packet.get(1)? & 63,
    };
    Some(frame * u32::from(frames))
}

fn cues(clusters: &[Cluster], mut position: usize) -> Vec<u8> {
    let mut points = Vec::new();
    for (start_ms, cluster) in clusters {
        let track_position =
            element(0xb7, &[uint_element(0xf7, 1), uint_element(0xf1, position as u64)].concat());
        points.extend(element(0xbb, &[uint_element(0xb3, (*start_ms).into()), track_position].concat()));
        position += cluster.len();
    }
    element(0x1c53_bb6b, &points)
}

fn uint_element(id: u32, value: u64) -> Vec<u8> {
    element(id, &value.to_be_bytes())
}

fn element(id: u32, content: &[u8]) -> Vec<u8> {
    // EBML variable-length integer: a marker bit for the width, then seven bits per byte. All ones means
    // "unknown".
    let size = content.len() as u64;
    let width = (1..8).find(|width| size < (1 << (7 * width)) - 1).unwrap_or(8);
    let size = (size | 1 << (7 * width)).to_be_bytes();
    [&id.to_be_bytes()[id.leading_zeros() as usize / 8..], &size[8 - width..], content].concat()
}
