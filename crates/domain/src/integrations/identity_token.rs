//! Verifies a customer's identity from a JWT (RFC 7519) that the website signs with HS256.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use serde_json::Value;
use sha2::Sha256;

use super::secrets::Secrets;
use crate::conversations::message_input::{ContactEmail, ContactPhone, CustomerName};
use crate::time::Timestamp;

const TOKEN_MAX: usize = 4_096;
const ID_MAX: usize = 200;
const LIFETIME_MAX_S: f64 = 86_400.0;
/// How far the website's clock may be ahead.
const SKEW_S: f64 = 300.0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerifiedCustomer {
    /// The customer's ID on the website.
    pub id: String,
    pub name: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
}

/// Messages are written for the website's developer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IdentityTokenError {
    #[error("create a secret first in Settings > Integrations > Identity verification")]
    NoSecret,
    #[error("expected a JWT of at most 4,096 characters")]
    Malformed,
    #[error("the token must be signed with HS256")]
    Algorithm,
    #[error("invalid signature; use the secret exactly as shown in the admin panel, without decoding it")]
    Signature,
    #[error("the token needs a sub claim of up to 200 characters")]
    Subject,
    #[error("the token needs an exp claim, in Unix seconds, no more than 24 hours in the future")]
    Lifetime,
    #[error("the token has expired or isn't valid yet; generate a new one on each page load")]
    Expired,
}

pub fn verify(
    token: &str,
    secrets: &Secrets,
    now: Timestamp,
) -> Result<VerifiedCustomer, IdentityTokenError> {
    secrets.current.as_ref().ok_or(IdentityTokenError::NoSecret)?;

    let bytes = |part: &str| URL_SAFE_NO_PAD.decode(part.trim_end_matches('=')).ok();
    let json = |part: &str| serde_json::from_slice::<Value>(&bytes(part)?).ok();
    let decode = || {
        let (signed, signature) =
            Some(token.trim()).filter(|token| token.len() <= TOKEN_MAX)?.rsplit_once('.')?;
        let (header, claims) = signed.split_once('.')?;
        Some((signed, bytes(signature)?, json(header)?, json(claims)?))
    };
    let (signed, signature, header, claims) = decode().ok_or(IdentityTokenError::Malformed)?;
    if header["alg"] != "HS256" {
        return Err(IdentityTokenError::Algorithm);
    }

    let is_signed_with = |secret: &str| {
        let mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes());
        mac.is_ok_and(|mac| mac.chain_update(signed).verify_slice(&signature).is_ok())
    };
    if !secrets.valid(now).any(is_signed_with) {
        return Err(IdentityTokenError::Signature);
    }

    parse_claims(&claims, now)
}

fn parse_claims(claims: &Value, now: Timestamp) -> Result<VerifiedCustomer, IdentityTokenError> {
    let seconds_until =
        |claim: &str| Some(claims[claim].as_f64()? - now.since(Timestamp::default()).as_secs_f64());
    let expires_in = seconds_until("exp")
        .filter(|expires_in| *expires_in <= LIFETIME_MAX_S + SKEW_S)
        .ok_or(IdentityTokenError::Lifetime)?;
    if expires_in <= 0.0 || seconds_until("nbf").is_some_and(|seconds_until| seconds_until > SKEW_S) {
        return Err(IdentityTokenError::Expired);
    }

    let text = |claim: &str| match &claims[claim] {
        Value::Number(number) => number.to_string(),
        other => other.as_str().unwrap_or_default().to_owned(),
    };
    let id = text("sub");
    if id.trim().is_empty() || id.chars().count() > ID_MAX || id.contains(char::is_control) {
        return Err(IdentityTokenError::Subject);
    }

    Ok(VerifiedCustomer {
        id,
        name: CustomerName::new(&text("name")).map(CustomerName::into_string),
        email: ContactEmail::new(&text("email")).map(ContactEmail::into_string),
        phone: ContactPhone::new(&text("phone")).map(ContactPhone::into_string),
    })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use proptest::prelude::*;
    use serde_json::json;

    use super::*;
    use crate::notices::recipients::tests::NOW;

    const SECONDS: u64 = NOW.as_unix_millis() / 1_000;

    fn token(alg: &str, claims: &Value, secrets: &Secrets) -> String {
        let part = |json: &Value| URL_SAFE_NO_PAD.encode(json.to_string());
        let signed = format!("{}.{}", part(&json!({ "alg": alg })), part(claims));
        let mac = Hmac::<Sha256>::new_from_slice(secrets.current.as_ref().unwrap().as_bytes()).unwrap();
        format!("{signed}.{}", URL_SAFE_NO_PAD.encode(mac.chain_update(&signed).finalize().into_bytes()))
    }

    fn rotate(secrets: Secrets) -> Secrets {
        secrets.rotate("", &mut rand::rng(), NOW)
    }

    #[test]
    fn accepts_only_valid_unexpired_tokens() {
        let secrets = rotate(Secrets::default());
        let others = rotate(Secrets::default());
        let ada = json!({ "sub": 42, "name": " Ada ", "exp": SECONDS + 86_400 });
        let verified = verify(&token("HS256", &ada, &secrets), &secrets, NOW).unwrap();
        assert_eq!((&*verified.id, verified.name.as_deref(), verified.email), ("42", Some("Ada"), None));
        let signed = |claims| token("HS256", &claims, &secrets);
        for (token, error) in [
            (token("none", &ada, &secrets), IdentityTokenError::Algorithm),
            (token("HS256", &ada, &others), IdentityTokenError::Signature),
            (format!("{}.", signed(ada.clone()).rsplit_once('.').unwrap().0), IdentityTokenError::Signature),
            ("a.b".to_owned(), IdentityTokenError::Malformed),
            (signed(json!({ "sub": "1" })), IdentityTokenError::Lifetime),
            (signed(json!({ "sub": "1", "exp": SECONDS * 1_000 })), IdentityTokenError::Lifetime),
            (signed(json!({ "sub": "1", "exp": SECONDS + 25 * 3_600 })), IdentityTokenError::Lifetime),
            (signed(json!({ "sub": "1", "exp": SECONDS - 1 })), IdentityTokenError::Expired),
            (
                signed(json!({ "sub": "1", "exp": SECONDS + 900, "nbf": SECONDS + 600 })),
                IdentityTokenError::Expired,
            ),
            (signed(json!({ "sub": " ", "exp": SECONDS + 60 })), IdentityTokenError::Subject),
        ] {
            assert_eq!(verify(&token, &secrets, NOW), Err(error), "{token}");
        }
    }

    #[test]
    fn previous_secret_is_valid_for_one_day() {
        let first = rotate(Secrets::default());
        let second = rotate(first.clone());
        let hours = |hours: u64| NOW.plus(Duration::from_secs(hours * 3_600));
        let old = token("HS256", &json!({ "sub": "1", "exp": SECONDS + 30 * 3_600 }), &first);
        assert!(verify(&old, &second, hours(23)).is_ok());
        assert_eq!(verify(&old, &second, hours(24)), Err(IdentityTokenError::Signature));
        assert_eq!(verify(&old, &rotate(second), hours(23)), Err(IdentityTokenError::Signature));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn tampered_token_is_rejected(name in ".{0,30}", at in any::<prop::sample::Index>(), edit in "[a-zA-Z0-9._é-]{0,3}") {
            let secrets = rotate(Secrets::default());
            let original = token("HS256", &json!({ "sub": 7, "name": name, "exp": SECONDS + 60 }), &secrets);
            let mut edited = original.clone();
            let at = at.index(original.len());
            edited.replace_range(at..=at, &edit);
            prop_assert!(verify(&original, &secrets, NOW).is_ok());
            prop_assert_eq!(verify(&edited, &secrets, NOW).is_ok(), edited == original);
        }
    }
}
