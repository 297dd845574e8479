//! Reads the properties of a vCard 2.1, 3.0, or 4.0 file, skipping malformed lines.

use vcard::tree::line::VcardLine;
use vcard::tree::value::cursor::VcardValueCursor;

/// Enough for the text that follows an embedded photo.
const BYTES_MAX: usize = 256 * 1_024;
/// More than a summary shows, in any encoding.
const PROPERTY_BYTES_MAX: usize = 4_000;
const PROPERTIES_MAX: usize = 500;
const KNOWN_NAMES: [&str; 12] =
    ["ADR", "EMAIL", "END", "FN", "GEO", "LABEL", "N", "NOTE", "ORG", "PHOTO", "TEL", "URL"];

/// Returns uppercase names with their decoded values.
pub(super) fn read(file: &[u8]) -> Vec<(String, String)> {
    let decode = |mut property: Vec<u8>| {
        // A quoted-printable value that ends in `=` needs a blank line after it.
        property.extend(b"\n\n");
        let (mut line, _) = VcardLine::take(&property).ok()?;
        Some((line.bare_name().to_ascii_uppercase(), VcardValueCursor { line: &mut line }.charset()))
    };
    split(&file[..file.len().min(BYTES_MAX)]).take(PROPERTIES_MAX).filter_map(decode).collect()
}

/// Each property with its continuation lines, so that the parser sees every line only once. Accepts any line ending.
fn split(file: &[u8]) -> impl Iterator<Item = Vec<u8>> {
    let mut lines = file
        .split(|byte| *byte == b'\n')
        .flat_map(|line| line.strip_suffix(b"\r").unwrap_or(line).split(|byte| *byte == b'\r'))
        .peekable();
    std::iter::from_fn(move || {
        let mut last = lines.find(|line| !line.is_empty())?;
        let mut property = last.to_vec();
        let is_quoted_printable =
            String::from_utf8_lossy(last).to_ascii_uppercase().contains("QUOTED-PRINTABLE");

        while let Some(line) = lines.next_if(|line| {
            let is_folded = matches!(line, [b' ' | b'\t', ..]);
            is_folded || (is_quoted_printable && last.ends_with(b"=") && !starts_property(line))
        }) {
            property.push(b'\n');
            property.extend(line);
            last = line;
        }

        property.truncate(PROPERTY_BYTES_MAX);
        Some(property)
    })
}

fn starts_property(line: &[u8]) -> bool {
    KNOWN_NAMES.iter().any(|name| matches!(line.strip_prefix(name.as_bytes()), Some([b':' | b';', ..])))
}
