//! Words and tags that several rules need in each language.

use super::simplify::simplify;

pub(crate) const YES: [&str; 11] = ["y", "yes", "yep", "yup", "yeah", "si", "oui", "ja", "sim", "نعم", "اجل"];

pub fn is_yes(text: &str) -> bool {
    YES.contains(&simplify(text).trim())
}

/// The primary subtag, such as `pt` in `pt-BR`.
pub(crate) fn language(locale: &str) -> String {
    locale.split('-').next().unwrap_or(locale).to_ascii_lowercase()
}
