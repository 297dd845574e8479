//! Photo sanitizing tests, using generated images.

#![expect(clippy::unwrap_used, reason = "tests panic on setup failure")]

use std::io::Cursor;

use deskbell_media::{Refusal, document, photo};
use image::metadata::Orientation;
use image::{DynamicImage, ImageDecoder as _, ImageFormat, ImageReader, Rgb, RgbImage, Rgba, RgbaImage};
use jpeg_encoder::{ColorType, Encoder};
use proptest::prelude::*;

const PLACE: &[u8] = b"GPS 37.7749 N";
const CORNERS: [[u8; 3]; 4] = [[255, 0, 0], [0, 255, 0], [0, 0, 255], [255, 255, 0]];

fn quarters(width: u32, height: u32) -> DynamicImage {
    RgbImage::from_fn(width, height, |x, y| Rgb(CORNERS[(x * 2 / width + y * 2 / height * 2) as usize]))
        .into()
}

fn jpeg(picture: &DynamicImage, set: impl FnOnce(&mut Encoder<&mut Vec<u8>>)) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut encoder = Encoder::new(&mut bytes, 90);
    set(&mut encoder);
    encoder
        .encode(picture.as_bytes(), picture.width() as u16, picture.height() as u16, ColorType::Rgb)
        .unwrap();
    bytes
}

fn encoded(picture: &DynamicImage, format: ImageFormat) -> Vec<u8> {
    let mut bytes = Cursor::new(Vec::new());
    picture.write_to(&mut bytes, format).unwrap();
    bytes.into_inner()
}

#[track_caller]
fn assert_corners(jpeg: &[u8], size: (u32, u32), corners: [[u8; 3]; 4]) {
    let picture = image::load_from_memory_with_format(jpeg, ImageFormat::Jpeg).unwrap().into_rgb8();
    assert_eq!(picture.dimensions(), size);
    for (corner, wanted) in (0..).zip(corners) {
        let seen = picture.get_pixel(size.0 * (1 + corner % 2 * 2) / 4, size.1 * (1 + corner / 2 * 2) / 4).0;
        assert!(
            seen.iter().zip(wanted).all(|(seen, wanted)| seen.abs_diff(wanted) < 16),
            "corner {corner}: {seen:?}"
        );
    }
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}

#[test]
fn both_sizes_are_upright_however_the_phone_was_held_and_tell_no_place() {
    let mut thumbnail = jpeg(&quarters(8, 8), |encoder| encoder.add_exif_metadata(PLACE).unwrap());
    thumbnail.extend(PLACE);
    for (tag, undone_by) in [(1, 1), (2, 2), (3, 3), (4, 4), (5, 5), (6, 8), (7, 7), (8, 6)] {
        let mut taken = quarters(600, 100);
        taken.apply_orientation(Orientation::from_exif(undone_by).unwrap());
        let exif =
            [b"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0", &[tag][..], &[0; 6], &thumbnail].concat();
        let sent =
            [jpeg(&taken, |encoder| encoder.add_exif_metadata(&exif).unwrap()), PLACE.to_vec()].concat();
        let remade = photo(sent).unwrap();
        assert_eq!((remade.media_type, remade.size), ("image/jpeg", Some((600, 100))), "{tag}");
        assert_corners(&remade.full, (600, 100), CORNERS);
        assert_corners(&remade.small, (480, 80), CORNERS);
        assert!(
            ![&remade.full, &remade.small]
                .iter()
                .any(|kept| contains(kept, PLACE) || contains(kept, b"Exif"))
        );
    }
}

#[test]
fn every_format_becomes_the_same_jpeg() {
    let picture = quarters(64, 32);
    let inks: Vec<u8> = picture.to_rgb8().pixels().flat_map(|Rgb([r, g, b])| [!r, !g, !b, 0]).collect();
    let mut cmyk = Vec::new();
    Encoder::new(&mut cmyk, 90).encode(&inks, 64, 32, ColorType::Cmyk).unwrap();
    let progressive = jpeg(&picture, |encoder| encoder.set_progressive(true));
    let deep = encoded(&picture.to_rgb16().into(), ImageFormat::Png);
    let others = [ImageFormat::Png, ImageFormat::Gif].map(|format| encoded(&picture, format));
    for sent in [cmyk, progressive, deep].into_iter().chain(others) {
        assert_corners(&photo(sent).unwrap().full, (64, 32), CORNERS);
    }
}

#[test]
fn what_is_transparent_becomes_white() {
    let black =
        RgbaImage::from_fn(64, 64, |x, y| Rgba([0, 0, 0, [0, 128, 255, 0][(x / 32 + y / 32 * 2) as usize]]));
    let remade = photo(encoded(&black.into(), ImageFormat::Png)).unwrap();
    assert_corners(&remade.full, (64, 64), [[255; 3], [127; 3], [0; 3], [255; 3]]);
}

#[test]
fn a_large_photo_is_shrunk_and_a_line_stays_a_picture() {
    assert_corners(&photo(jpeg(&quarters(4_096, 64), |_| {})).unwrap().full, (2_048, 32), CORNERS);
    assert_eq!(photo(encoded(&quarters(1, 9_000), ImageFormat::Png)).unwrap().size, Some((1, 2_048)));
}

#[test]
fn only_a_small_colour_profile_that_fits_is_kept() {
    for (space, length, is_kept) in [(b"RGB ", 500, true), (b"RGB ", 5_000, false), (b"CMYK", 500, false)] {
        let profile = [&[1; 16][..], space, &vec![1; length]].concat();
        let remade =
            photo(jpeg(&quarters(8, 8), |encoder| encoder.add_icc_profile(&profile).unwrap())).unwrap();
        let mut kept =
            ImageReader::with_format(Cursor::new(remade.full), ImageFormat::Jpeg).into_decoder().unwrap();
        assert_eq!(kept.icc_profile().unwrap(), is_kept.then_some(profile));
    }
}

fn claiming(width: u16, height: u16) -> Vec<u8> {
    let mut bytes = jpeg(&quarters(16, 16), |_| {});
    let frame = bytes.windows(4).position(|at| matches!(at, [0xff, 0xc0, 0, 17])).unwrap();
    bytes[frame + 5..frame + 9].copy_from_slice(&[height.to_be_bytes(), width.to_be_bytes()].concat());
    bytes
}

#[test]
fn oversized_dimensions_are_rejected_before_decoding() {
    let header = b"IHDR\0\0\xea\x60\0\0\xea\x60\x01\0\0\0\0";
    let crc = header.iter().fold(!0_u32, |crc, byte| {
        (0..8).fold(crc ^ u32::from(*byte), |crc, _| (crc >> 1) ^ ((crc & 1) * 0xedb8_8320))
    });
    let mut png = encoded(&quarters(8, 8), ImageFormat::Png);
    png.splice(12..33, [&header[..], &(!crc).to_be_bytes()].concat());
    let mut gif = encoded(&quarters(8, 8), ImageFormat::Gif);
    gif[6..10].fill(0xea);
    for bomb in [
        png,
        gif,
        claiming(60_000, 60_000),
        claiming(8_064, 6_048),
        encoded(&quarters(1, 70_000), ImageFormat::Png),
        encoded(&quarters(70_000, 1), ImageFormat::Png),
    ] {
        assert_eq!(photo(bomb), Err(Refusal::TooManyPixels));
    }
}

#[test]
fn the_content_decides_what_a_file_is() {
    let page = b"<!doctype html><script>alert(1)</script>".to_vec();
    let svg = br#"<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>"#.to_vec();
    let webp = b"RIFF\x1a\0\0\0WEBPVP8L\x0d\0\0\0\x2f\0\0\0\x10\x07\x10\x11\x11\x88\x88\xfe\x07\0".to_vec();
    for other in [page, svg, webp, Vec::new(), b"\xff\xd8\xff".to_vec()] {
        assert_eq!(photo(other.clone()), Err(Refusal::Unreadable));
        assert_eq!(document(other), Err(Refusal::Unreadable));
    }
    assert_eq!(photo(b"%PDF-1.7".to_vec()), Err(Refusal::Unreadable));
    assert_eq!(document(b"\n%PDF-1.7".to_vec()).unwrap().media_type, "application/pdf");
    let disguised = jpeg(&quarters(8, 8), |encoder| encoder.add_exif_metadata(b"%PDF-1.7").unwrap());
    assert_eq!(
        document(disguised),
        Err(Refusal::Unreadable),
        "a photo accepted as a PDF would keep its GPS data"
    );
    assert_eq!(photo(b"\0\0\0\x18ftypheic\0\0\0\0mif1heic".to_vec()), Err(Refusal::Heic));
}

proptest! {
    #[test]
    fn a_photo_that_is_cut_off_is_refused_or_whole(format in 0..3_usize, kept in any::<prop::sample::Index>()) {
        let format = [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::Gif][format];
        let mut bytes = encoded(&quarters(16, 16), format);
        bytes.truncate(kept.index(bytes.len()));
        if let Ok(remade) = photo(bytes) {
            prop_assert_eq!(image::load_from_memory(&remade.full).unwrap().width(), 16);
        }
    }
}
