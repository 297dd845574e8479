//! Spells out emoji and symbols: `Tue 🚫 Wed ✔️` becomes `Tue (no entry sign) Wed (check mark)`.
//!
//! A text can't show them without losing over half of its room, and dropping them can reverse a message's meaning.

use unicode_segmentation::UnicodeSegmentation as _;

use super::transliterate::is_dropped_symbol;

/// `deunicode` names most symbols. For these, its name is jargon, or a look-alike such as `=` for `≠`.
const OWN_NAMES: [(&str, &str); 16] = [
    ("👍", "thumbs up"),
    ("👎", "thumbs down"),
    ("👌", "OK"),
    ("🆘", "SOS"),
    ("✅✔✓☑", "check mark"),
    ("❌❎✖✗✘☒", "X"),
    ("❗❕", "!"),
    ("❓❔", "?"),
    ("⭐★", "star"),
    ("➕", "plus"),
    ("≠", "not equal to"),
    ("⌀", "diameter"),
    ("→⇒", "arrow right"),
    ("←⇐", "arrow left"),
    ("↑⬆", "arrow up"),
    ("↓⬇", "arrow down"),
];

/// A run of the same symbol is named once, and a combined emoji is named after its first part.
pub(crate) fn name_symbols(text: &str) -> String {
    let mut named = String::with_capacity(text.len());
    let mut previous_name = None;

    for grapheme in text.graphemes(true) {
        let name = grapheme.chars().next().and_then(name_of);
        match name {
            Some(_) if name == previous_name => {}
            Some(name) if named.is_empty() || named.ends_with([' ', '"']) => named.extend(["(", name, ")"]),
            Some(name) => named.extend([" (", name, ")"]),
            None if previous_name.is_some() && grapheme.starts_with(char::is_alphanumeric) => {
                named.extend([" ", grapheme]);
            }
            None => named.push_str(grapheme),
        }
        previous_name = name;
    }
    named
}

/// `None` for ordinary characters, and for decorations that have no name, such as bullets and flags.
fn name_of(symbol: char) -> Option<&'static str> {
    if !is_dropped_symbol(symbol) {
        return None;
    }
    if let Some((_, name)) = OWN_NAMES.iter().find(|(symbols, _)| symbols.contains(symbol)) {
        return Some(name);
    }

    let name = deunicode::deunicode_char(symbol)?.trim();
    let is_word = name.chars().filter(char::is_ascii_alphanumeric).count() > 1;
    is_word.then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sms::transliterate::normalize_line;

    #[test]
    fn symbols_that_carry_meaning_are_named() {
        for (message, expected) in [
            ("Tue 🚫 Wed ✔️", "Tue (no entry sign) Wed (check mark)"),
            ("🆘", "(SOS)"),
            ("Mon✗Tue✓, thanks", "Mon (X) Tue (check mark), thanks"),
            ("🚽💦💦💦", "(toilet) (sweat drops)"),
            ("👍🏽", "(thumbs up)"),
            ("🤷‍♂️", "(shrug)"),
            ("Quote ≠ invoice", "Quote (not equal to) invoice"),
            ("● Sink ─ tub 🇺🇸", "Sink tub"),
            ("Unit ② – 5 °C, 1️⃣", &normalize_line("Unit ② – 5 °C, 1️⃣", 160)),
        ] {
            assert_eq!(normalize_line(&name_symbols(message), 160), expected);
        }
    }
}
