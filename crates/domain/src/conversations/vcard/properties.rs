//! Reads the properties of a vCard 2.1, 3.0, or 4.0 file, skipping malformed lines.

use vcard::tree::line::VcardLine;
use vcard::tree::value::cursor::VcardValueCursor;

/// Enough for the text that follows an embedded photo.
const BYTES_MAX: usize = 256 * 1_024;
const PROPERTIES_MAX: usize = 500;
const KNOWN_NAMES: [&str; 12] =
    ["ADR", "EMAIL", "END", "FN", "GEO", "LABEL", "N", "NOTE", "ORG", "PHOTO", "TEL", "URL"];

/// Returns uppercase names with their decoded values.
pub(super) fn read(file: &[u8]) -> Vec<(String, String)> {
    let file = repair_line_breaks(&file[..file.len().min(BYTES_MAX)]);
    let (mut rest, mut properties) = (&file[..], Vec::new());
    for _ in 0..PROPERTIES_MAX {
        if let Ok((mut line, tail)) = VcardLine::take(rest) {
            properties.push((
                line.bare_name().to_ascii_uppercase(),
                VcardValueCursor { line: &mut line }.charset(),
            ));
            rest = tail;
        } else if let Some(tail) = rest.splitn(2, |byte| *byte == b'\n').nth(1) {
            rest = tail;
        } else {
            break;
        }
    }
    properties
}

/// Accepts any line ending, and adds the blank line that must follow a quoted-printable value that ends in `=`.
fn repair_line_breaks(file: &[u8]) -> Vec<u8> {
    let mut repaired = Vec::with_capacity(file.len());
    let lines = file.split(|byte| *byte == b'\n');
    for line in lines.flat_map(|line| line.strip_suffix(b"\r").unwrap_or(line).split(|byte| *byte == b'\r')) {
        let starts_property =
            |name: &&str| matches!(line.strip_prefix(name.as_bytes()), Some([b':' | b';', ..]));
        if repaired.ends_with(b"=\n") && KNOWN_NAMES.iter().any(starts_property) {
            repaired.push(b'\n');
        }
        repaired.extend_from_slice(line);
        repaired.push(b'\n');
    }
    repaired
}
