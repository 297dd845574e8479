//! Right-to-left words inside left-to-right texts.

use unicode_bidi::{BidiClass, bidi_class};

/// The invisible left-to-right mark. Without it, a number or colon after an Arabic or Hebrew name is shown on the
/// wrong side of the name (Unicode Standard Annex 9).
pub(crate) const LEFT_TO_RIGHT: char = '\u{200e}';

/// Adds marks to a name or list of names, so that right-to-left names do not reorder what follows.
pub(crate) fn names_apart(text: &str) -> String {
    let mut apart = String::with_capacity(text.len());
    let (mut runs_left, mut is_quoted) = (false, false);
    for (at, c) in text.char_indices() {
        is_quoted ^= c == '"';
        // A comma inside a customer's quoted words is not a list separator, unless a number follows.
        if runs_left && c == ',' && (!is_quoted || is_number(&text[at + 1..])) {
            apart.push(LEFT_TO_RIGHT);
            runs_left = false;
        }
        runs_left = is_right_to_left(c).unwrap_or(runs_left);
        apart.push(c);
    }
    if runs_left {
        apart.push(LEFT_TO_RIGHT);
    }
    apart
}

fn is_number(text: &str) -> bool {
    text.trim_start().starts_with(|c: char| c.is_ascii_digit())
}

/// `None` for characters without a strong direction.
pub(crate) fn is_right_to_left(c: char) -> Option<bool> {
    match bidi_class(c) {
        BidiClass::R | BidiClass::AL => Some(true),
        BidiClass::L => Some(false),
        _ => None,
    }
}
