//! Bearer tokens for a customer's conversation, a link in an SMS, and the panel's sessions and accounts.
//!
//! A token is random bytes, shown once as base64url without padding (RFC 4648 §5) and stored only as its SHA-256.
//! A plain hash suffices: with 128 bits or more there is nothing to guess. `Debug` never shows a token.

use std::array::TryFromSliceError;
use std::fmt;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use rand::CryptoRng;
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

/// Deliberately has no detail, so that guessing reveals nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid token")]
pub struct TokenError;

/// A token's SHA-256, the only form that is stored.
///
/// `==` is for tests and map keys; use [`TokenHash::matches`] for access checks.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct TokenHash([u8; 32]);

impl TokenHash {
    /// Matches no token. Only a chat from the widget has one.
    pub const NONE: Self = Self([0; 32]);

    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Constant-time comparison.
    pub fn matches(&self, other: &Self) -> bool {
        self.0.ct_eq(&other.0).into()
    }
}

impl TryFrom<Vec<u8>> for TokenHash {
    type Error = TryFromSliceError;

    fn try_from(bytes: Vec<u8>) -> Result<Self, Self::Error> {
        bytes.as_slice().try_into().map(Self)
    }
}

impl fmt::Debug for TokenHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TokenHash(…)")
    }
}

macro_rules! tokens {
    ($($(#[$doc:meta])* $name:ident: $bytes:literal bytes, $chars:literal chars;)*) => {$(
        $(#[$doc])*
        #[derive(Clone)]
        pub struct $name([u8; $bytes]);

        impl $name {
            /// Length of the text form.
            pub const CHARS: usize = $chars;

            pub fn generate(rng: &mut impl CryptoRng) -> Self {
                let mut bytes = [0; $bytes];
                rng.fill_bytes(&mut bytes);
                Self(bytes)
            }

            /// Accepts only the canonical text form: exact length, no padding, no whitespace.
            pub fn parse(text: &str) -> Result<Self, TokenError> {
                if text.len() != Self::CHARS {
                    return Err(TokenError);
                }
                let mut bytes = [0; $bytes];
                match URL_SAFE_NO_PAD.decode_slice(text, &mut bytes) {
                    Ok($bytes) => Ok(Self(bytes)),
                    _ => Err(TokenError),
                }
            }

            /// The text form. Never log it.
            pub fn reveal(&self) -> String {
                URL_SAFE_NO_PAD.encode(self.0)
            }

            pub fn hash(&self) -> TokenHash {
                TokenHash(Sha256::digest(self.0).into())
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(concat!(stringify!($name), "(…)"))
            }
        }
    )*};
}

tokens! {
    /// Opens one conversation for the customer who began it.
    VisitorToken: 32 bytes, 43 chars;
    /// Opens one conversation for one recipient from the link in an SMS; short, because SMS space costs money.
    LinkToken: 16 bytes, 22 chars;
    /// An admin panel session, stored in a cookie.
    SessionToken: 32 bytes, 43 chars;
    /// Authenticates requests to the admin API.
    ApiSecret: 32 bytes, 43 chars;
    /// The secret part of the URL that contact forms post to.
    FormKey: 32 bytes, 43 chars;
    /// Creates an admin panel user or resets a password.
    InvitationToken: 32 bytes, 43 chars;
    /// Creates the first admin panel user; printed in the service log.
    SetupCode: 16 bytes, 22 chars;
}

impl LinkToken {
    /// Enough to tell texts apart, while the remaining 80 bits cannot be guessed.
    const REFERENCE_CHARS: usize = 8;

    /// A prefix of the token that identifies its text without granting access.
    pub fn reference(&self) -> String {
        self.reveal()[..Self::REFERENCE_CHARS].to_owned()
    }

    /// Replaces the token in a text with its reference.
    pub fn redact(&self, text: &str) -> String {
        text.replace(&self.reveal(), &format!("{}…", self.reference()))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use rand::SeedableRng;
    use rand::rngs::StdRng;

    use super::*;

    #[test]
    fn token_round_trips_through_text() {
        let token = VisitorToken::generate(&mut StdRng::seed_from_u64(1));
        let text = token.reveal();
        assert_eq!(text.len(), VisitorToken::CHARS);
        assert!(VisitorToken::parse(&text).unwrap().hash().matches(&token.hash()));
    }

    #[test]
    fn different_tokens_do_not_match() {
        let mut rng = StdRng::seed_from_u64(2);
        let one = LinkToken::generate(&mut rng);
        let two = LinkToken::generate(&mut rng);
        assert_eq!(one.reveal().len(), LinkToken::CHARS);
        assert!(!one.hash().matches(&two.hash()));
        assert!(TokenHash::from_bytes(*one.hash().as_bytes()).matches(&one.hash()));
    }

    #[test]
    fn redacted_text_keeps_only_reference() {
        let token = LinkToken::parse("abcDEF123abcDEF123abcA").unwrap();
        let hidden = token.redact("New chat https://x.example/r/abcDEF123abcDEF123abcA#limits");
        assert_eq!(hidden, "New chat https://x.example/r/abcDEF12…#limits");
        assert!(hidden.contains(&token.reference()));
    }

    #[test]
    fn hash_is_sha256_of_bytes() {
        let zeros = VisitorToken::parse(&"A".repeat(43)).unwrap();
        let expected = "66687aadf862bd776c8fc18b8e9f8e20089714856ee233b3902a591d0d5f2925";
        let hex: String = zeros.hash().as_bytes().iter().map(|byte| format!("{byte:02x}")).collect();
        assert_eq!(hex, expected);
    }

    #[test]
    fn non_canonical_text_is_rejected() {
        let good = "A".repeat(43);
        for broken in [
            String::new(),
            "A".repeat(42),
            "A".repeat(44),
            format!("{}=", &good[..42]),
            format!("{good}="),
            format!(" {}", &good[1..]),
            format!("{}+", &good[1..]),
            format!("{}/", &good[1..]),
            format!("{}B", &good[1..]), // the last character's low bits are not zero
            "é".repeat(21) + "A",
        ] {
            assert_eq!(VisitorToken::parse(&broken).err(), Some(TokenError), "{broken}");
        }
    }

    #[test]
    fn debug_output_is_redacted() {
        let token = SessionToken::generate(&mut StdRng::seed_from_u64(3));
        assert_eq!(format!("{token:?} {:?}", token.hash()), "SessionToken(…) TokenHash(…)");
    }

    proptest! {
        #[test]
        fn parsed_text_is_canonical(text in "[A-Za-z0-9_-]{43}|[A-Za-z0-9_-]{22}|\\PC{0,50}") {
            if let Ok(token) = VisitorToken::parse(&text) {
                prop_assert_eq!(token.reveal(), text.clone());
            }
            if let Ok(token) = LinkToken::parse(&text) {
                prop_assert_eq!(token.reveal(), text);
            }
        }
    }
}
