//! The fixtures are five to six seconds from Chromium's and Firefox's fake microphones, and an FFmpeg tone in
//! fragmented MP4, the format Safari records.

use std::io::Cursor;

use deskbell_media::{MediaRejection, sanitize_voice};
use proptest::prelude::*;
use symphonia::core::formats::FormatReader;
use symphonia::core::io::MediaSourceStream;
use symphonia::default::formats::{IsoMp4Reader, MkvReader};

const RECORDINGS: [(&[u8], &str, &str); 3] = [
    (include_bytes!("recordings/chromium.webm"), "audio/webm", "Chrome"),
    (include_bytes!("recordings/firefox.webm"), "audio/webm", "QTmuxingAppLibWebM"),
    (include_bytes!("recordings/fragmented.m4a"), "audio/mp4", "Ada's iPhone"),
];

/// Returns whether the file declares a duration, and its packets.
fn read(bytes: &[u8]) -> (bool, Vec<Box<[u8]>>) {
    let source = MediaSourceStream::new(Box::new(Cursor::new(bytes.to_vec())), Default::default());
    let mut reader: Box<dyn FormatReader> = if bytes[4..].starts_with(b"ftyp") {
        Box::new(IsoMp4Reader::try_new(source, Default::default()).expect("valid MP4"))
    } else {
        Box::new(MkvReader::try_new(source, Default::default()).expect("valid WebM"))
    };
    let has_duration = reader.media_info().duration.is_some_and(|duration| !duration.is_zero());
    (has_duration, std::iter::from_fn(|| Some(reader.next_packet().ok()??.data)).collect())
}

#[test]
fn keeps_audio_adds_duration_and_strips_metadata() {
    for (recording, media_type, metadata) in RECORDINGS {
        let sanitized = sanitize_voice(recording.to_vec()).unwrap();
        assert_eq!(sanitized.media_type, media_type);
        assert!(
            (5_200..6_300).contains(&sanitized.duration_ms.unwrap()),
            "{metadata}: {:?}",
            sanitized.duration_ms
        );
        assert_eq!(read(&sanitized.full), (true, read(recording).1));
        let has_metadata = |bytes: &[u8]| String::from_utf8_lossy(bytes).contains(metadata);
        assert!(has_metadata(recording) && !has_metadata(&sanitized.full), "{metadata}");
        assert_eq!(sanitize_voice(sanitized.full.clone()), Ok(sanitized));
    }
}

/// Chromium on Linux has no AAC encoder. This is its MP4 recording of Opus packets, with the sample entry that it writes for AAC.
#[test]
fn chromium_mp4_is_accepted() {
    let sanitized = sanitize_voice(include_bytes!("recordings/chromium.m4a").to_vec()).unwrap();
    assert_eq!((sanitized.media_type, read(&sanitized.full).1.len()), ("audio/mp4", 58));
}

#[test]
fn sl_descriptor_is_optional_with_long_and_short_lengths() {
    let (long, ..) = RECORDINGS[2];
    let expected = sanitize_voice(long.to_vec()).unwrap();
    for (file, descriptor) in [(long, &[6, 0x80, 0x80, 0x80, 1, 2][..]), (&expected.full, &[6, 1, 2])] {
        let mut file = file.to_vec();
        let at = file.windows(descriptor.len()).position(|bytes| bytes == descriptor).unwrap();
        file[at] = 7;
        assert_eq!(sanitize_voice(file).as_ref(), Ok(&expected));
    }
}

#[test]
fn truncated_recording_keeps_leading_audio() {
    let (recording, ..) = RECORDINGS[2];
    assert!(
        (2_000..4_000).contains(
            &sanitize_voice(recording[..recording.len() / 2].to_vec()).unwrap().duration_ms.unwrap()
        )
    );
}

#[test]
fn rejects_mp3_video_and_overlong_recordings() {
    let (fragmented, ..) = RECORDINGS[2];
    let fragments = &fragmented[fragmented.windows(4).position(|name| name == b"moof").unwrap() - 4..];
    let too_long = [fragmented, &fragments.repeat(21)].concat();
    let mp3 = b"ID3\x04\0\0\0\0\0\0\xff\xfb\x90\x64".repeat(100);
    for other in [too_long, mp3, include_bytes!("recordings/film.mp4").to_vec(), Vec::new()] {
        assert_eq!(
            sanitize_voice(other).map(|sanitized| sanitized.duration_ms),
            Err(MediaRejection::NoRecording)
        );
    }
}

#[test]
fn rejects_fragment_that_declares_billions_of_packets() {
    let mut bytes = RECORDINGS[2].0.to_vec();
    let last_run = bytes.windows(4).rposition(|name| name == b"trun").unwrap();
    bytes[last_run + 8..last_run + 12].fill(0xff);
    assert_eq!(sanitize_voice(bytes).err(), Some(MediaRejection::NoRecording));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// A panic in Symphonia ends only the decoder process.
    #[test]
    fn corrupt_recording_is_rejected_or_yields_valid_file(which in 0..3_usize, damage in prop::collection::vec((0..1_200_usize, any::<u8>()), 1..4)) {
        let mut bytes = RECORDINGS[which].0[..4_000].to_vec();
        for (at, byte) in damage {
            bytes[at] = byte;
        }
        if let Ok(Ok(sanitized)) = std::panic::catch_unwind(|| sanitize_voice(bytes)) {
            prop_assert!(read(&sanitized.full).0);
        }
    }
}
