//! The fixtures are five to six seconds from Chromium's and Firefox's fake microphones, and an FFmpeg tone in
//! fragmented MP4, the format Safari records.

use std::io::Cursor;

use deskbell_media::{Refusal, voice};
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
    let has_length = reader.media_info().duration.is_some_and(|duration| !duration.is_zero());
    (has_length, std::iter::from_fn(|| Some(reader.next_packet().ok()??.data)).collect())
}

#[test]
fn the_sound_is_kept_and_gets_its_length_and_nothing_else_survives() {
    for (recording, media_type, trace) in RECORDINGS {
        let remade = voice(recording.to_vec()).unwrap();
        assert_eq!(remade.media_type, media_type);
        assert!((5_200..6_300).contains(&remade.duration_ms.unwrap()), "{trace}: {:?}", remade.duration_ms);
        assert_eq!(read(&remade.full), (true, read(recording).1));
        let tells = |bytes: &[u8]| String::from_utf8_lossy(bytes).contains(trace);
        assert!(tells(recording) && !tells(&remade.full), "{trace}");
        assert_eq!(voice(remade.full.clone()), Ok(remade));
    }
}

/// Chromium on Linux has no AAC encoder. This is its MP4 recording of Opus packets, with the sample entry that it writes for AAC.
#[test]
fn chromium_mp4_is_accepted() {
    let remade = voice(include_bytes!("recordings/chromium.m4a").to_vec()).unwrap();
    assert_eq!((remade.media_type, read(&remade.full).1.len()), ("audio/mp4", 58));
}

#[test]
fn the_sl_descriptor_is_optional_with_long_and_short_lengths() {
    let (long, ..) = RECORDINGS[2];
    let expected = voice(long.to_vec()).unwrap();
    for (file, descriptor) in [(long, &[6, 0x80, 0x80, 0x80, 1, 2][..]), (&expected.full, &[6, 1, 2])] {
        let mut file = file.to_vec();
        let at = file.windows(descriptor.len()).position(|bytes| bytes == descriptor).unwrap();
        file[at] = 7;
        assert_eq!(voice(file).as_ref(), Ok(&expected));
    }
}

#[test]
fn of_a_recording_that_breaks_off_the_beginning_is_kept() {
    let (recording, ..) = RECORDINGS[2];
    assert!(
        (2_000..4_000)
            .contains(&voice(recording[..recording.len() / 2].to_vec()).unwrap().duration_ms.unwrap())
    );
}

#[test]
fn songs_films_and_speeches_are_refused() {
    let (fragmented, ..) = RECORDINGS[2];
    let fragments = &fragmented[fragmented.windows(4).position(|name| name == b"moof").unwrap() - 4..];
    let speech = [fragmented, &fragments.repeat(21)].concat();
    let song = b"ID3\x04\0\0\0\0\0\0\xff\xfb\x90\x64".repeat(100);
    for other in [speech, song, include_bytes!("recordings/film.mp4").to_vec(), Vec::new()] {
        assert_eq!(voice(other).map(|remade| remade.duration_ms), Err(Refusal::NoRecording));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// A panic in Symphonia ends only the decoder process.
    #[test]
    fn damage_gives_a_refusal_or_a_sound_file(which in 0..3_usize, damage in prop::collection::vec((0..1_200_usize, any::<u8>()), 1..4)) {
        let mut bytes = RECORDINGS[which].0[..4_000].to_vec();
        for (at, byte) in damage {
            bytes[at] = byte;
        }
        if let Ok(Ok(remade)) = std::panic::catch_unwind(|| voice(bytes)) {
            prop_assert!(read(&remade.full).0);
        }
    }
}
