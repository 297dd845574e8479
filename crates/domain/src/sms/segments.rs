//! Counts the segments an SMS is billed as. Tested against vectors from Twilio's calculator.
//!
//! One known difference: the calculator uses Unicode 10 grapheme clusters. It splits newer emoji sequences and
//! Indic conjuncts at the end of a UCS-2 segment; they are kept whole here, so this count may be higher by one.
//! GSM-7 is not affected.

use serde::Serialize;
use unicode_segmentation::UnicodeSegmentation;

use super::gsm7;

/// Septets in a single-segment message, and in each part of a longer one, whose header takes six octets
/// (3GPP TS 23.040 §9.2.3.24.1).
pub(crate) const GSM7_SINGLE: u32 = 160;
pub(crate) const GSM7_PART: u32 = 153;
const UCS2_SINGLE: u32 = 70;
const UCS2_PART: u32 = 67;

/// The character encoding of an SMS message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray), schema(as = SmsEncoding))]
pub enum Encoding {
    /// Seven bits per character. Used when every character is in the GSM-7 alphabet.
    #[serde(rename = "GSM-7")]
    Gsm7,
    /// UTF-16. Used when any character is outside GSM-7, which cuts segment capacity by more than half.
    #[serde(rename = "UCS-2")]
    Ucs2,
}

impl Encoding {
    /// Units per segment in a text of that many segments.
    pub const fn max_in_segment(self, segments: u32) -> u32 {
        match (self, segments) {
            (Self::Gsm7, 0 | 1) => GSM7_SINGLE,
            (Self::Gsm7, _) => GSM7_PART,
            (Self::Ucs2, 0 | 1) => UCS2_SINGLE,
            (Self::Ucs2, _) => UCS2_PART,
        }
    }

    /// In septets for GSM-7, in UTF-16 code units for UCS-2.
    pub(crate) fn cost(self, text: &str) -> u32 {
        match self {
            Self::Gsm7 => gsm7::cost(text),
            Self::Ucs2 => u32::try_from(text.encode_utf16().count()).unwrap_or(u32::MAX),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SegmentCount {
    pub encoding: Encoding,
    /// 1 for an empty text, which the provider rejects.
    pub segments: u32,
    /// Septets in GSM-7, UTF-16 code units in UCS-2.
    pub units: u32,
}

/// Counts the segments of a text. Extension characters, surrogate pairs and whole grapheme clusters are not split
/// over the end of a segment, so a segment may stay partly empty.
pub fn count(text: &str) -> SegmentCount {
    if gsm7::is_gsm7(text) {
        let costs = text.chars().filter_map(gsm7::septets);
        tally(Encoding::Gsm7, costs, GSM7_SINGLE, GSM7_PART)
    } else {
        let clusters = text.graphemes(true).flat_map(separate_line_ends);
        let costs = clusters.map(|cluster| u32::try_from(cluster.encode_utf16().count()).unwrap_or(u32::MAX));
        tally(Encoding::Ucs2, costs, UCS2_SINGLE, UCS2_PART)
    }
}

/// CR LF is one grapheme cluster by Unicode, two characters to an SMS.
fn separate_line_ends(cluster: &str) -> impl Iterator<Item = &str> {
    let (first, second) = if cluster == "\r\n" { cluster.split_at(1) } else { (cluster, "") };
    [first, second].into_iter().filter(|part| !part.is_empty())
}

/// Fills segments one indivisible piece after the other.
///
/// The first segment is larger until a second one is needed: then it needs a header as well, and what no longer fits
/// moves to the second.
fn tally(
    encoding: Encoding,
    costs: impl Iterator<Item = u32>,
    single_capacity: u32,
    multipart_capacity: u32,
) -> SegmentCount {
    let mut segments = 1_u32;
    let mut units = 0_u32;
    let mut used = 0_u32;
    let mut units_kept_in_first = 0;

    for cost in costs {
        units = units.saturating_add(cost);
        let room = if segments == 1 { single_capacity } else { multipart_capacity };
        if used.saturating_add(cost) <= room {
            used += cost;
        } else {
            let moved = if segments == 1 { used - units_kept_in_first } else { 0 };
            segments = segments.saturating_add(1);
            used = moved.saturating_add(cost);
        }
        if segments == 1 && used <= multipart_capacity {
            units_kept_in_first = used;
        }
    }

    SegmentCount { encoding, segments, units }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde::Deserialize;

    use super::*;

    #[derive(Deserialize)]
    struct Fixture {
        vectors: Vec<Vector>,
    }

    #[derive(Deserialize)]
    struct Vector {
        name: String,
        text: String,
        encoding: String,
        segments: u32,
        units: u32,
    }

    #[test]
    fn counts_match_twilio_calculator_vectors() {
        let fixture: Fixture =
            serde_json::from_str(include_str!("../../tests/fixtures/segments.json")).unwrap();
        assert!(fixture.vectors.len() >= 50, "the fixture is complete");
        for vector in fixture.vectors {
            let encoding = if vector.encoding == "GSM-7" { Encoding::Gsm7 } else { Encoding::Ucs2 };
            let expected = SegmentCount { encoding, segments: vector.segments, units: vector.units };
            assert_eq!(count(&vector.text), expected, "{}", vector.name);
        }
    }

    #[test]
    fn oversized_grapheme_cluster_is_not_split() {
        let cluster = format!("e{}", "\u{301}".repeat(99));
        assert_eq!(count(&cluster), SegmentCount { encoding: Encoding::Ucs2, segments: 2, units: 100 });
    }

    proptest! {
        #[test]
        fn segment_count_is_within_bounds_for_unit_count(text in "[a-zé€\\[]{0,700}") {
            let SegmentCount { encoding, segments, units } = count(&text);
            prop_assert_eq!(encoding, Encoding::Gsm7);
            let min = if units <= GSM7_SINGLE { 1 } else { units.div_ceil(GSM7_PART) };
            let max = if units <= GSM7_SINGLE { 1 } else { units.div_ceil(GSM7_PART - 1) };
            prop_assert!((min..=max).contains(&segments));
        }

        #[test]
        fn counting_never_panics(text in "(?s).{0,400}") {
            let counted = count(&text);
            prop_assert!(counted.segments >= 1);
            prop_assert!(counted.units as usize >= text.chars().count());
        }
    }
}
