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

/// Undoes what copying from a web page adds: invisible marks, no-break spaces, and padding.
pub fn clean_pasted(pasted: &str) -> String {
    let visible = pasted.chars().filter(|&c| !is_invisible(c) && !matches!(c, '\u{200c}' | '\u{200d}'));
    let plain: String = visible.map(|c| if c.is_whitespace() { ' ' } else { c }).collect();
    plain.trim().to_owned()
}

fn ascii_digit(c: char) -> Option<char> {
    if c.is_ascii() || !c.is_numeric() {
        return None;
    }
    let mut digits = deunicode::deunicode_char(c)?.chars();
    digits.next().filter(|digit| digit.is_ascii_digit() && digits.next().is_none())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pasted_password_equals_the_typed_one() {
        assert_eq!(clean_pasted("\u{feff} abcd\u{a0}é$\u{200b}gh\u{202f}ijkl\n\u{200d}"), "abcd é$gh ijkl");
    }
}
