//! Right-to-left words inside left-to-right texts.

use unicode_bidi::{BidiClass, bidi_class};

/// The invisible left-to-right mark. Without it, a number or colon after an Arabic or Hebrew name is shown on the
/// wrong side of the name (Unicode Standard Annex 9).
pub(crate) const LEFT_TO_RIGHT: char = '\u{200e}';

/// Adds marks to a name or list of names, so that right-to-left names do not reorder what follows.
pub(crate) fn isolate_rtl_names(text: &str) -> String {
    let mut marked = String::with_capacity(text.len());
    let mut in_rtl_run = false;
    let mut is_quoted = false;
    for (at, c) in text.char_indices() {
        is_quoted ^= c == '"';
        // A comma inside a customer's quoted words is not a list separator, unless a number follows.
        if in_rtl_run && c == ',' && (!is_quoted || is_number(&text[at + 1..])) {
            marked.push(LEFT_TO_RIGHT);
            in_rtl_run = false;
        }
        in_rtl_run = is_right_to_left(c).unwrap_or(in_rtl_run);
        marked.push(c);
    }

    if in_rtl_run {
        marked.push(LEFT_TO_RIGHT);
    }
    marked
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
