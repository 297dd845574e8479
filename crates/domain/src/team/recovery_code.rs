//! Single-use codes that replace a lost phone. They are kept on paper and typed by hand.
//!
//! 16 characters of Crockford's Base32 hold 80 bits, too many to guess, so a plain SHA-256 is stored.

use std::fmt;

use rand::CryptoRng;
use sha2::{Digest, Sha256};

use crate::team::bearer_token::{TokenError, TokenHash};

/// The number of codes per user.
pub const RECOVERY_CODES: usize = 10;

const CHARS: usize = 16;
const GROUP: usize = 4;
/// Crockford's Base32, which omits i, l, o, and u.
const ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";

/// `Debug` never shows the code.
#[derive(Clone, PartialEq, Eq)]
pub struct RecoveryCode([u8; CHARS]);

impl RecoveryCode {
    pub fn generate(rng: &mut impl CryptoRng) -> Self {
        let mut chars = [0; CHARS];
        rng.fill_bytes(&mut chars);
        Self(chars.map(|byte| ALPHABET[usize::from(byte % 32)]))
    }

    /// Ignores case, hyphens and spaces, and reads `o` as 0, `i` and `l` as 1.
    pub fn parse(text: &str) -> Result<Self, TokenError> {
        let mut chars = [0; CHARS];
        let mut filled = 0;
        for letter in text.chars().filter(|letter| !matches!(letter, '-' | ' ')) {
            let letter = match letter.to_ascii_lowercase() {
                'o' => '0',
                'i' | 'l' => '1',
                other => other,
            };
            let byte = u8::try_from(letter).ok().filter(|byte| ALPHABET.contains(byte)).ok_or(TokenError)?;
            *chars.get_mut(filled).ok_or(TokenError)? = byte;
            filled += 1;
        }

        if filled < CHARS {
            return Err(TokenError);
        }
        Ok(Self(chars))
    }

    /// The text form, in groups of four. Never log it.
    pub fn reveal(&self) -> String {
        let groups: Vec<String> =
            self.0.chunks(GROUP).map(|group| group.iter().copied().map(char::from).collect()).collect();
        groups.join("-")
    }

    pub fn hash(&self) -> TokenHash {
        TokenHash::from_bytes(Sha256::digest(self.0).into())
    }
}

impl fmt::Debug for RecoveryCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RecoveryCode(…)")
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use rand::SeedableRng as _;
    use rand::rngs::StdRng;

    use super::*;

    #[test]
    fn parse_ignores_case_and_separators() {
        let code = RecoveryCode::generate(&mut StdRng::seed_from_u64(1));
        let text = code.reveal();
        assert_eq!(text.len(), CHARS + 3);
        for typed in [text.clone(), text.to_uppercase(), text.replace('-', " "), text.replace('-', "")] {
            assert_eq!(RecoveryCode::parse(&typed).unwrap().hash(), code.hash(), "{typed}");
        }
        assert_eq!(format!("{code:?}"), "RecoveryCode(…)");
    }

    #[test]
    fn lookalike_letters_parse_as_digits() {
        assert_eq!(RecoveryCode::parse("OIl0-oiL1-0000-1111"), RecoveryCode::parse("0110-0111-0000-1111"));
    }

    #[test]
    fn malformed_codes_are_rejected() {
        for wrong in ["", "123456", "0000-0000-0000-000", "0000-0000-0000-0000-0", "0000-0000-0000-000u", "é"]
        {
            assert!(RecoveryCode::parse(wrong).is_err(), "{wrong}");
        }
    }

    proptest! {
        #[test]
        fn parse_never_panics(text in "\\PC{0,40}") {
            if let Ok(code) = RecoveryCode::parse(&text) {
                prop_assert_eq!(RecoveryCode::parse(&code.reveal()).ok(), Some(code));
            }
        }
    }
}
