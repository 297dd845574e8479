use std::io::{Cursor, ErrorKind};

use deskbell_media::erase_video_metadata;
use proptest::prelude::*;

const LOCATION: &[u8] = b"+37.7749-122.4194/";

fn mp4_box(name: &[u8], parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    [&(content.len() as u32 + 8).to_be_bytes(), name, &content[..]].concat()
}

fn erased(bytes: &[u8]) -> Vec<u8> {
    let mut file = Cursor::new(bytes.to_vec());
    erase_video_metadata(&mut file).expect("the file has few boxes");
    file.into_inner()
}

/// A movie whose index follows media with a 64-bit size, with the metadata that `metadata` makes at every level.
fn movie(metadata: impl Fn(&[u8], &[u8]) -> Vec<u8>) -> Vec<u8> {
    let android = metadata(b"udta", &mp4_box(b"\xa9xyz", &[LOCATION]));
    let iphone = metadata(b"meta", &mp4_box(b"ilst", &[LOCATION]));
    let xmp = metadata(b"uuid", LOCATION);
    let stale_copy = metadata(b"free", LOCATION);

    let pixels = [&1_u32.to_be_bytes()[..], b"mdat", &24_u64.to_be_bytes(), b"\0\0\0\x08udta"].concat();
    let track = mp4_box(b"trak", &[&mp4_box(b"tkhd", &[b"rotation"]), &android, &iphone]);
    [mp4_box(b"ftyp", &[b"qt  "]), stale_copy, pixels, mp4_box(b"moov", &[&android, &track, &iphone]), xmp]
        .concat()
}

#[test]
fn location_is_erased_wherever_phones_put_it_and_nothing_else_moves() {
    let located = movie(|name, content| mp4_box(name, &[content]));
    let blank = movie(|_, content| mp4_box(b"free", &[&vec![0; content.len()]]));
    assert_eq!(erased(&located), blank);

    let cut = located.len() - 3;
    assert_eq!(erased(&located[..cut]), blank[..cut], "a file that was cut off");
}

#[test]
fn endless_boxes_are_refused() {
    let mut file = Cursor::new(mp4_box(b"junk", &[]).repeat(200_000));
    assert_eq!(erase_video_metadata(&mut file).unwrap_err().kind(), ErrorKind::InvalidData);
}

proptest! {
    #[test]
    fn damaged_file_keeps_its_length(damage in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 1..8)) {
        let mut bytes = movie(|name, content| mp4_box(name, &[content]));
        for (index, byte) in damage {
            *index.get_mut(&mut bytes) = byte;
        }
        prop_assert_eq!(erased(&bytes).len(), bytes.len());
    }
}
