//! Generates test photos with phone-style EXIF metadata.

use image::codecs::jpeg::JpegEncoder;
use image::{ExtendedColorType, ImageEncoder as _};
use rand::RngExt as _;

/// The location embedded in the photo's metadata, which must never be stored.
pub const PHOTO_LOCATION: &str = "GPS 37.7749 N 122.4194 W";

/// Returns a noisy JPEG (about 0.25 bytes per pixel) with an EXIF orientation of 90° clockwise.
pub fn photo(width: u32, height: u32) -> Vec<u8> {
    let mut rng = rand::rng();
    let pixel = |index: u32| {
        [(index % width * 200 / width) as u8, (index / width * 200 / height) as u8, 99]
            .map(|value| value + rng.random_range(0..24))
    };
    let pixels: Vec<u8> = (0..width * height).flat_map(pixel).collect();

    let exif_orientation = b"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
    let mut bytes = Vec::new();
    let mut encoder = JpegEncoder::new_with_quality(&mut bytes, 85);
    encoder
        .set_exif_metadata([exif_orientation, PHOTO_LOCATION.as_bytes()].concat())
        .expect("JPEG supports EXIF");
    encoder
        .write_image(&pixels, width, height, ExtendedColorType::Rgb8)
        .expect("the buffer matches the dimensions");
    bytes
}
