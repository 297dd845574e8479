//! Photo sanitizing tests, using generated images.

#![expect(clippy::unwrap_used, reason = "tests panic on setup failure")]

use std::io::Cursor;

use deskbell_media::{MediaRejection, sanitize_photo};
use image::metadata::Orientation;
use image::{DynamicImage, ImageDecoder as _, ImageFormat, ImageReader, Rgb, RgbImage, Rgba, RgbaImage};
use jpeg_encoder::{ColorType, Encoder};
use proptest::prelude::*;

const GPS_TAG: &[u8] = b"GPS 37.7749 N";
const CORNERS: [[u8; 3]; 4] = [[255, 0, 0], [0, 255, 0], [0, 0, 255], [255, 255, 0]];

fn quadrants(width: u32, height: u32) -> DynamicImage {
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
    for (corner, expected) in (0..).zip(corners) {
        let actual =
            picture.get_pixel(size.0 * (1 + corner % 2 * 2) / 4, size.1 * (1 + corner / 2 * 2) / 4).0;
        assert!(
            actual.iter().zip(expected).all(|(actual, expected)| actual.abs_diff(expected) < 16),
            "corner {corner}: {actual:?}"
        );
    }
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}

#[test]
fn applies_exif_orientation_and_strips_location() {
    let mut thumbnail = jpeg(&quadrants(8, 8), |encoder| encoder.add_exif_metadata(GPS_TAG).unwrap());
    thumbnail.extend(GPS_TAG);
    for (tag, inverse) in [(1, 1), (2, 2), (3, 3), (4, 4), (5, 5), (6, 8), (7, 7), (8, 6)] {
        let mut original = quadrants(600, 100);
        original.apply_orientation(Orientation::from_exif(inverse).unwrap());
        let exif =
            [b"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0", &[tag][..], &[0; 6], &thumbnail].concat();
        let input =
            [jpeg(&original, |encoder| encoder.add_exif_metadata(&exif).unwrap()), GPS_TAG.to_vec()].concat();
        let sanitized = sanitize_photo(input).unwrap();
        assert_eq!((sanitized.media_type, sanitized.size), ("image/jpeg", Some((600, 100))), "{tag}");
        assert_corners(&sanitized.full, (600, 100), CORNERS);
        assert_corners(&sanitized.thumbnail, (480, 80), CORNERS);
        assert!(
            ![&sanitized.full, &sanitized.thumbnail]
                .iter()
                .any(|output| contains(output, GPS_TAG) || contains(output, b"Exif"))
        );
    }
}

#[test]
fn converts_every_format_to_jpeg() {
    let picture = quadrants(64, 32);
    let inks: Vec<u8> = picture.to_rgb8().pixels().flat_map(|Rgb([r, g, b])| [!r, !g, !b, 0]).collect();
    let mut cmyk = Vec::new();
    Encoder::new(&mut cmyk, 90).encode(&inks, 64, 32, ColorType::Cmyk).unwrap();
    let progressive = jpeg(&picture, |encoder| encoder.set_progressive(true));
    let deep = encoded(&picture.to_rgb16().into(), ImageFormat::Png);
    let others = [ImageFormat::Png, ImageFormat::Gif].map(|format| encoded(&picture, format));
    for input in [cmyk, progressive, deep].into_iter().chain(others) {
        assert_corners(&sanitize_photo(input).unwrap().full, (64, 32), CORNERS);
    }
}

#[test]
fn transparency_becomes_white() {
    let black =
        RgbaImage::from_fn(64, 64, |x, y| Rgba([0, 0, 0, [0, 128, 255, 0][(x / 32 + y / 32 * 2) as usize]]));
    let sanitized = sanitize_photo(encoded(&black.into(), ImageFormat::Png)).unwrap();
    assert_corners(&sanitized.full, (64, 64), [[255; 3], [127; 3], [0; 3], [255; 3]]);
}

#[test]
fn large_photo_is_downscaled_to_nonzero_dimensions() {
    assert_corners(&sanitize_photo(jpeg(&quadrants(4_096, 64), |_| {})).unwrap().full, (2_048, 32), CORNERS);
    assert_eq!(
        sanitize_photo(encoded(&quadrants(1, 9_000), ImageFormat::Png)).unwrap().size,
        Some((1, 2_048))
    );
}

#[test]
fn keeps_only_small_rgb_color_profiles() {
    for (space, length, is_kept) in [(b"RGB ", 500, true), (b"RGB ", 5_000, false), (b"CMYK", 500, false)] {
        let profile = [&[1; 16][..], space, &vec![1; length]].concat();
        let sanitized =
            sanitize_photo(jpeg(&quadrants(8, 8), |encoder| encoder.add_icc_profile(&profile).unwrap()))
                .unwrap();
        let mut decoder =
            ImageReader::with_format(Cursor::new(sanitized.full), ImageFormat::Jpeg).into_decoder().unwrap();
        assert_eq!(decoder.icc_profile().unwrap(), is_kept.then_some(profile));
    }
}

fn jpeg_with_fake_size(width: u16, height: u16) -> Vec<u8> {
    let mut bytes = jpeg(&quadrants(16, 16), |_| {});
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
    let mut png = encoded(&quadrants(8, 8), ImageFormat::Png);
    png.splice(12..33, [&header[..], &(!crc).to_be_bytes()].concat());
    let mut gif = encoded(&quadrants(8, 8), ImageFormat::Gif);
    gif[6..10].fill(0xea);
    for bomb in [
        png,
        gif,
        jpeg_with_fake_size(60_000, 60_000),
        jpeg_with_fake_size(8_064, 6_048),
        encoded(&quadrants(1, 70_000), ImageFormat::Png),
        encoded(&quadrants(70_000, 1), ImageFormat::Png),
    ] {
        assert_eq!(sanitize_photo(bomb), Err(MediaRejection::TooManyPixels));
    }
}

#[test]
fn file_type_is_detected_from_content() {
    let page = b"<!doctype html><script>alert(1)</script>".to_vec();
    let svg = br#"<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>"#.to_vec();
    let webp = b"RIFF\x1a\0\0\0WEBPVP8L\x0d\0\0\0\x2f\0\0\0\x10\x07\x10\x11\x11\x88\x88\xfe\x07\0".to_vec();
    for other in [page, svg, Vec::new(), b"\xff\xd8\xff".to_vec(), b"%PDF-1.7".to_vec()] {
        assert_eq!(sanitize_photo(other), Err(MediaRejection::Unreadable));
    }
    let converted = sanitize_photo(webp).unwrap();
    assert_eq!((converted.media_type, converted.size), ("image/jpeg", Some((1, 1))));
}

proptest! {
    #[test]
    fn truncated_photo_is_rejected_or_yields_valid_jpeg(format in 0..3_usize, kept in any::<prop::sample::Index>()) {
        let format = [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::Gif][format];
        let mut bytes = encoded(&quadrants(16, 16), format);
        bytes.truncate(kept.index(bytes.len()));
        if let Ok(sanitized) = sanitize_photo(bytes) {
            prop_assert_eq!(image::load_from_memory(&sanitized.full).unwrap().width(), 16);
        }
    }
}
