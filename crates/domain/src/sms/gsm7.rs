//! The GSM 7-bit default alphabet and its extension table (3GPP TS 23.038 §6.2.1).

/// The septets needed for `c`: 1 in the default alphabet, 2 in the extension table (escape plus character),
/// or `None` if it's in neither.
///
/// Matches the provider's counting: the backtick and lowercase `ç` are in neither, and form feed is an
/// extension.
pub const fn septets(c: char) -> Option<u32> {
    match c {
        '\n' | '\r' | ' '..='Z' | 'a'..='z' | '_' => Some(1),
        '\u{c}' | '[' | '\\' | ']' | '^' | '{' | '|' | '}' | '~' | '€' => Some(2),
        '¡' | '£' | '¤' | '¥' | '§' | '¿' => Some(1),
        'Ä' | 'Å' | 'Æ' | 'Ç' | 'É' | 'Ñ' | 'Ö' | 'Ø' | 'Ü' => Some(1),
        'ß' | 'à' | 'ä' | 'å' | 'æ' | 'è' | 'é' | 'ì' | 'ñ' | 'ò' | 'ö' | 'ø' | 'ù' | 'ü' => {
            Some(1)
        }
        'Γ' | 'Δ' | 'Θ' | 'Λ' | 'Ξ' | 'Π' | 'Σ' | 'Φ' | 'Ψ' | 'Ω' => Some(1),
        _ => None,
    }
}

pub fn is_gsm7(text: &str) -> bool {
    text.chars().all(|c| septets(c).is_some())
}

/// Septets of a whole text; characters outside the alphabet count as 0.
pub(crate) fn cost(text: &str) -> u32 {
    text.chars().filter_map(septets).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn alphabet_has_127_basic_and_10_extension_characters() {
        let all = || ('\0'..=char::MAX).filter_map(septets);
        // 128 codes minus the escape character.
        assert_eq!(all().filter(|&cost| cost == 1).count(), 127);
        assert_eq!(all().filter(|&cost| cost == 2).count(), 10);
    }

    #[test]
    fn lookalike_characters_are_not_gsm7() {
        for c in ['`', 'ç', 'ê', 'í', '\t', '\u{a0}', '\u{2019}', '…', '–', '\0', 'Α', 'ẞ'] {
            assert_eq!(septets(c), None, "{c:?}");
        }
    }
}
