//! Decodes HEIC, the default photo format on many phones. Images are tiled, so each tile is shrunk before the
//! next is decoded.

use heic_rs::context::Context;
use heic_rs::{MatrixCoefficients, Mirror, Nclx, PixelLayout, Range, Rotation, Transform};
use image::metadata::Orientation;
use image::{DynamicImage, RgbImage, imageops};

use super::{Decoded, FULL, SIDE_MAX};
use crate::MediaRejection;

/// Bounds decoding time. Phone cameras produce up to 50 megapixels.
const PIXELS_MAX: u64 = 64_000_000;
/// A tile uses up to nine bytes per pixel, and the downscaled image up to 50 MB.
const TILE_PIXELS_MAX: u64 = 5_000_000;

pub(super) fn decode(bytes: &[u8]) -> Result<Decoded, MediaRejection> {
    let file = Context::open(bytes)?;
    let id = file.meta.primary;
    let props = file.props(file.meta.primary)?;
    let (columns, tiles) = file.grid(id)?.map_or((1, vec![id]), |(grid, tiles)| (grid.columns, tiles));
    let (width, height) = file.coded_size(id, &props)?;
    if width.max(height) > SIDE_MAX || u64::from(width) * u64::from(height) > PIXELS_MAX {
        return Err(MediaRejection::TooManyPixels);
    }

    // Phones' tile sizes divide evenly by a power of two, which avoids seams.
    let scale = 1 << (width.max(height) / FULL.0).clamp(1, 16).ilog2();
    let mut pixels = RgbImage::new(width.div_ceil(scale), height.div_ceil(scale));
    for (index, id) in (0_u32..).zip(tiles) {
        let tile = decode_tile(&file, id, props.nclx)?;
        let [x, y] = [(index % columns, tile.width()), (index / columns, tile.height())]
            .map(|(index, side)| i64::from(index) * i64::from(side) / i64::from(scale));
        let tile = DynamicImage::from(tile);
        let tile = tile.thumbnail_exact(tile.width().div_ceil(scale), tile.height().div_ceil(scale));
        imageops::replace(&mut pixels, &tile.into_rgb8(), x, y);
    }

    if let Some(crop) = props.clap() {
        let rect = heic_rs::transform::crop_rect(width, height, crop)?;
        let [x, y, width, height] = <[u32; 4]>::from(rect).map(|length| length / scale);
        pixels = imageops::crop_imm(&pixels, x, y, width.max(1), height.max(1)).to_image();
    }

    let mut pixels = super::shrink_to_fit(pixels.into(), FULL.0);
    for transform in &props.transforms {
        pixels.apply_orientation(match transform {
            Transform::Crop(_) | Transform::Rotate(Rotation::None) => Orientation::NoTransforms,
            Transform::Rotate(Rotation::Ccw90) => Orientation::Rotate270,
            Transform::Rotate(Rotation::Ccw180) => Orientation::Rotate180,
            Transform::Rotate(Rotation::Ccw270) => Orientation::Rotate90,
            Transform::Mirror(Mirror::LeftRight) => Orientation::FlipHorizontal,
            Transform::Mirror(Mirror::TopBottom) => Orientation::FlipVertical,
        });
    }

    Ok(Decoded {
        pixels,
        orientation: Orientation::NoTransforms,
        profile: file.icc(&props).filter(|profile| super::is_usable_profile(profile)).map(<[u8]>::to_vec),
    })
}

fn decode_tile(file: &Context<'_>, id: u32, colors: Option<Nclx>) -> Result<RgbImage, MediaRejection> {
    let props = file.props(id)?;
    let data = file.item_data(id)?;
    let codec = props.hvcc.as_ref().ok_or(MediaRejection::Unreadable)?;
    let frame = heic_rs::hevc::decode_still(&codec.parameter_sets(), &codec.split_nals(&data)?)?;
    // iPhones omit the color information and use JPEG's defaults.
    let jpeg_colors =
        Nclx { matrix: MatrixCoefficients::Bt601, matrix_code: 6, range: Range::Full, ..Nclx::default() };
    let colors = colors.or(props.nclx).unwrap_or(jpeg_colors);
    let tile = heic_rs::color::convert(&frame, None, colors, PixelLayout::Rgb8, TILE_PIXELS_MAX, None)?;
    RgbImage::from_raw(tile.width, tile.height, tile.data).ok_or(MediaRejection::Unreadable)
}

impl From<heic_rs::Error> for MediaRejection {
    fn from(_: heic_rs::Error) -> Self {
        Self::Unreadable
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// From libheif: 64 × 128 pixels, red and green above blue and yellow, tagged to rotate counterclockwise.
    const ROTATED: &[u8] = include_bytes!("../../tests/turned.heic");

    #[test]
    fn applies_rotation() {
        let pixels = decode(ROTATED).unwrap().pixels.into_rgb8();
        assert_eq!(pixels.dimensions(), (128, 64));
        let corners = [(20, 16), (100, 16), (20, 48), (100, 48)]
            .map(|(x, y)| pixels.get_pixel(x, y).0.map(|value| value / 16));
        assert_eq!(corners, [[0, 15, 0], [15, 15, 0], [15, 0, 0], [0, 0, 15]]);
    }
}
