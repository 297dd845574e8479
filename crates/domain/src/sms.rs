//! SMS encoding rules: character sets and segments (3GPP TS 23.038).

pub(crate) mod bidi;
pub(crate) mod disable_links;
pub mod gsm7;
pub(crate) mod segments;
pub(crate) mod symbol_names;
pub(crate) mod transliterate;

pub(crate) use bidi::LEFT_TO_RIGHT;
pub use segments::{Encoding, SegmentCount, count};
