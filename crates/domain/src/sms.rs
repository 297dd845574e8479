//! SMS encoding rules: character sets and segments (3GPP TS 23.038).

pub(crate) mod bidi;
pub(crate) mod disable_links;
pub mod gsm7;
pub(crate) mod segments;
pub(crate) mod symbol_names;
pub(crate) mod transliterate;

pub(crate) use bidi::LEFT_TO_RIGHT;
pub use segments::{Encoding, SegmentCount, count};

/// The forms in which a name or quote may appear in a sent text: as written, and transliterated.
pub fn sent_forms(text: &str) -> [String; 2] {
    let septets_max = segments::GSM7_SINGLE as usize;
    [transliterate::normalize_line, transliterate::to_gsm7]
        .map(|convert| disable_links::unlink(&convert(text, septets_max)))
}
