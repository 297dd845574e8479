//! VAPID keys and tokens, which identify this server to push services (RFC 8292).

use std::time::Duration;

use base64::Engine as _;
use deskbell_domain::Timestamp;
use p256::SecretKey;
use p256::ecdsa::signature::Signer as _;
use p256::ecdsa::{Signature, SigningKey};
use p256::elliptic_curve::Generate as _;
use serde_json::json;

use crate::BASE64;
use crate::encrypt::uncompressed;

/// Apple allows a new token at most once an hour. Signatures are deterministic (RFC 6979), so tokens are
/// identical within one period.
const PERIOD: Duration = Duration::from_secs(6 * 3_600);

/// Returns a private key and the public key that browsers subscribe with.
pub fn generate_key() -> (Vec<u8>, Vec<u8>) {
    let key = SecretKey::generate();
    (key.to_bytes().to_vec(), uncompressed(&key.public_key()))
}

/// The `Authorization` header for the service at `origin`, valid for 6 to 12 hours.
pub(crate) fn authorization(key: &SecretKey, origin: &str, contact: &str, now: Timestamp) -> String {
    let expires = (now.as_unix_millis() / 1_000 / PERIOD.as_secs() + 2) * PERIOD.as_secs();
    let signed = signing_input(origin, expires, contact);
    let signature: Signature = SigningKey::from(key).sign(signed.as_bytes());
    let public = BASE64.encode(uncompressed(&key.public_key()));
    format!("vapid t={signed}.{}, k={public}", BASE64.encode(signature.to_bytes()))
}

fn signing_input(origin: &str, expires: u64, contact: &str) -> String {
    let claims = json!({ "aud": origin, "exp": expires, "sub": contact }).to_string();
    format!("{}.{}", BASE64.encode(r#"{"typ":"JWT","alg":"ES256"}"#), BASE64.encode(claims))
}

#[cfg(test)]
mod tests {
    use p256::ecdsa::VerifyingKey;
    use p256::ecdsa::signature::Verifier as _;

    use super::*;

    const ORIGIN: &str = "https://push.example.net";
    const CONTACT: &str = "mailto:push@example.com";

    #[test]
    fn signing_input_matches_rfc_8292_section_2_4() {
        let key = "BA1Hxzyi1RUM1b5wjxsn7nGxAszw2u61m164i3MrAIxHF6YK5h4SDYic-dRuU_RCPCfA5aq9ojSwk5Y2EmClBPs";
        let signature =
            "i3CYb7t4xfxCDquptFOepC9GAu_HLGkMlMuCGSK2rpiUfnK9ojFwDXb1JrErtmysazNjjvW2L9OkSSHzvoD1oA";
        let key = VerifyingKey::from_sec1_bytes(&BASE64.decode(key).unwrap()).unwrap();
        let signature = Signature::from_slice(&BASE64.decode(signature).unwrap()).unwrap();
        key.verify(signing_input(ORIGIN, 1_453_523_768, CONTACT).as_bytes(), &signature).unwrap();
    }

    #[test]
    fn token_is_reused_for_six_hours_and_valid_for_six_more() {
        let key = SecretKey::generate();
        let token =
            |hour: i64| authorization(&key, ORIGIN, CONTACT, Timestamp::from_micros(hour * 3_600_000_000));
        assert_eq!(token(6), token(11));
        assert_ne!(token(11), token(12));
        assert!(token(11).contains(&signing_input(ORIGIN, 18 * 3_600, CONTACT)));
    }
}
