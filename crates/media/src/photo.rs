//! Converts an image to two upright JPEGs without metadata: full size and thumbnail.

#[cfg(any(test, feature = "heic"))]
mod heic;

use std::io::Cursor;

use image::codecs::jpeg::JpegEncoder;
use image::metadata::Orientation;
use image::{DynamicImage, ImageDecoder as _, ImageEncoder as _, ImageError, ImageReader, RgbImage};

use crate::{MediaRejection, SanitizedFile};

pub const SUPPORTS_HEIC: bool = cfg!(feature = "heic");

/// Limits the decoded image to 33 megapixels in RGB.
const PIXEL_BYTES_MAX: u64 = 100_000_000;
/// JPEG's maximum. Panoramas and full-page screenshots fit.
const SIDE_MAX: u32 = 65_535;
/// The longest side in pixels, and the JPEG quality.
const FULL: (u32, u8) = (2_048, 82);
const THUMBNAIL: (u32, u8) = (480, 70);
const PROFILE_BYTES_MAX: usize = 4_096;

struct Decoded {
    pixels: DynamicImage,
    orientation: Orientation,
    profile: Option<Vec<u8>>,
}

pub fn sanitize_photo(bytes: Vec<u8>) -> Result<SanitizedFile, MediaRejection> {
    let Decoded { pixels, orientation, profile } = decode(&bytes)?;
    drop(bytes);
    // Shrink first, because rotating makes a copy.
    let mut pixels = DynamicImage::from(flatten_on_white(shrink_to_fit(pixels, FULL.0)));
    pixels.apply_orientation(orientation);
    Ok(SanitizedFile {
        media_type: "image/jpeg",
        size: Some((pixels.width(), pixels.height())),
        full: encode_jpeg(&pixels, FULL.1, profile.clone())?,
        thumbnail: encode_jpeg(&shrink_to_fit(pixels, THUMBNAIL.0), THUMBNAIL.1, profile)?,
        duration_ms: None,
    })
}

/// Decodes only the first frame of an animation.
fn decode(bytes: &[u8]) -> Result<Decoded, MediaRejection> {
    #[cfg(feature = "heic")]
    if crate::Format::identify(bytes) == Some(crate::Format::HEIC) {
        return heic::decode(bytes);
    }
    let format = image::guess_format(bytes)?;
    let mut decoder = ImageReader::with_format(Cursor::new(bytes), format).into_decoder()?;
    let (width, height) = decoder.dimensions();
    if width.max(height) > SIDE_MAX || decoder.total_bytes() > PIXEL_BYTES_MAX {
        return Err(MediaRejection::TooManyPixels);
    }
    let orientation = decoder.orientation().unwrap_or(Orientation::NoTransforms);
    let profile = decoder.icc_profile().unwrap_or_default().filter(|profile| is_usable_profile(profile));
    Ok(Decoded { pixels: DynamicImage::from_decoder(decoder)?, orientation, profile })
}

/// A grayscale or CMYK profile wouldn't match the RGB output.
fn is_usable_profile(profile: &[u8]) -> bool {
    profile.len() <= PROFILE_BYTES_MAX && profile.get(16..20) == Some(b"RGB ")
}

/// `thumbnail` allocates only its result; `resize` would use 16 bytes per pixel.
fn shrink_to_fit(pixels: DynamicImage, side: u32) -> DynamicImage {
    if pixels.width().max(pixels.height()) <= side { pixels } else { pixels.thumbnail(side, side) }
}

fn flatten_on_white(pixels: DynamicImage) -> RgbImage {
    if !pixels.color().has_alpha() {
        return pixels.into_rgb8();
    }
    let pixels = pixels.into_rgba8();
    RgbImage::from_fn(pixels.width(), pixels.height(), |x, y| {
        let [red, green, blue, alpha] = pixels.get_pixel(x, y).0;
        let lighten = |value: u8| 255 - (u16::from(255 - value) * u16::from(alpha) / 255) as u8;
        [red, green, blue].map(lighten).into()
    })
}

fn encode_jpeg(pixels: &DynamicImage, quality: u8, profile: Option<Vec<u8>>) -> Result<Vec<u8>, ImageError> {
    let mut bytes = Vec::new();
    let mut encoder = JpegEncoder::new_with_quality(&mut bytes, quality);
    if let Some(profile) = profile {
        encoder.set_icc_profile(profile).map_err(ImageError::Unsupported)?;
    }
    encoder.write_image(pixels.as_bytes(), pixels.width(), pixels.height(), pixels.color().into())?;
    Ok(bytes)
}

impl From<ImageError> for MediaRejection {
    fn from(error: ImageError) -> Self {
        // The JPEG decoder reports a failed allocation only in its message.
        let is_out_of_memory = error.to_string().contains("not allocate");
        if is_out_of_memory || matches!(error, ImageError::Limits(_)) {
            Self::TooManyPixels
        } else {
            Self::Unreadable
        }
    }
}
