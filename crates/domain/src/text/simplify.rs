//! Normalizes text for comparison: lowercase, no accents, one space around and between words.

use unicode_normalization::char::{canonical_combining_class, decompose_compatible};

/// In bytes. More than any message needs, unless it consists of ligatures that expand to whole words.
pub(crate) const SIMPLIFIED_MAX: usize = 16_384;

/// Each of these Arabic blessings expands to several words, and up to 18 characters.
pub(crate) const PHRASE_LIGATURES: [char; 2] = ['\u{fdfa}', '\u{fdfb}'];

/// Folds a text to search in. It begins and ends with a space, so that the spaces of a pattern are word boundaries.
pub(crate) fn simplify(text: &str) -> String {
    let mut simplified = Simplified::with_capacity(text.len());
    for c in text.chars() {
        if simplified.0.len() > SIMPLIFIED_MAX {
            break;
        }
        if c.is_ascii() {
            simplified.push(c.to_ascii_lowercase());
        } else if PHRASE_LIGATURES.contains(&c) {
            simplified.push(' ');
        } else {
            simplify_char(c, &mut simplified);
        }
    }
    simplified.finish()
}

/// Compatibility decomposition (Unicode Standard Annex 15) splits off accents and unifies the forms of a letter.
/// Working per character is enough, because the order of accents does not matter here.
fn simplify_char(c: char, simplified: &mut Simplified) {
    c.to_lowercase().for_each(|c| {
        decompose_compatible(c, |part| {
            if canonical_combining_class(part) == 0 {
                part.to_lowercase().for_each(|c| simplified.push(c));
            }
        });
    });
}

/// Folds a word or phrase to search for; `None` if it has no letters or digits.
///
/// Chinese, Japanese, Thai, Lao, Khmer, and Burmese don't separate words with spaces, so they match anywhere.
pub(crate) fn simplify_phrase(phrase: &str) -> Option<String> {
    let simplified = simplify(phrase);
    match simplified.trim() {
        "" => None,
        bare if bare.chars().any(is_unspaced_script) => Some(bare.to_owned()),
        _ => Some(simplified),
    }
}

fn is_unspaced_script(c: char) -> bool {
    matches!(c,
        '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}'
        | '\u{3040}'..='\u{30ff}' | '\u{3400}'..='\u{4dbf}' | '\u{4e00}'..='\u{9fff}' | '\u{20000}'..='\u{3ffff}')
}

struct Simplified(String);

impl Simplified {
    fn with_capacity(bytes: usize) -> Self {
        let mut text = String::with_capacity(bytes + 2);
        text.push(' ');
        Self(text)
    }

    fn push(&mut self, c: char) {
        match c {
            'ß' => self.0.push_str("ss"),
            'œ' => self.0.push_str("oe"),
            'æ' => self.0.push_str("ae"),
            c if c.is_alphanumeric() => self.0.push(c),
            _ if !self.0.ends_with(' ') => self.0.push(' '),
            _ => {}
        }
    }

    fn finish(mut self) -> String {
        if !self.0.ends_with(' ') {
            self.0.push(' ');
        }
        self.0
    }
}
