//! Cleans up text typed or pasted into single-line fields.

/// Zero-width characters other than joiners: direction marks, soft hyphens and the like. Common in pasted text.
pub(crate) fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}')
        || matches!(c, '\u{2060}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

/// Converts digits of any script to ASCII and drops invisible marks.
pub fn normalize_digits(typed: &str) -> String {
    typed.chars().filter(|&c| !is_invisible(c)).map(|c| ascii_digit(c).unwrap_or(c)).collect()
}

fn ascii_digit(c: char) -> Option<char> {
    if c.is_ascii() || !c.is_numeric() {
        return None;
    }
    let mut digits = deunicode::deunicode_char(c)?.chars();
    digits.next().filter(|digit| digit.is_ascii_digit() && digits.next().is_none())
}
