//! A browser's keys, and the encryption of payloads for it (RFC 8291).

use std::ops::Range;

use base64::Engine as _;
use p256::PublicKey;
use p256::elliptic_curve::sec1::ToSec1Point as _;

use crate::BASE64;

/// Payloads are padded to this length so that their size reveals nothing.
const PADDED_LENGTH: usize = 2_048;
/// The largest message that every push service must accept.
const RECORD_SIZE: u32 = 4_096;
/// Where the header has the record size, after the salt (RFC 8188, section 2.1).
const RECORD_SIZE_FIELD: Range<usize> = 16..20;

/// Decodes a browser subscription's `p256dh` and `auth`; `None` if either is invalid.
pub fn parse_device_keys(p256dh: &str, auth: &str) -> Option<(Vec<u8>, Vec<u8>)> {
    let decode = |text: &str| BASE64.decode(text.trim_end_matches('=')).ok();
    let key = PublicKey::from_sec1_bytes(&decode(p256dh)?).ok()?;
    Some((uncompressed(&key), decode(auth).filter(|auth| auth.len() == 16)?))
}

pub(crate) fn uncompressed(key: &PublicKey) -> Vec<u8> {
    key.to_sec1_point(false).as_bytes().to_vec()
}

/// `None` if a key is invalid.
pub(crate) fn encrypt(json: &[u8], p256dh: &[u8], auth: &[u8]) -> Option<Vec<u8>> {
    let device_key = PublicKey::from_sec1_bytes(p256dh).ok()?;

    // The library adds no padding, and JSON may end in spaces.
    let mut padded = json.to_vec();
    padded.resize(json.len().max(PADDED_LENGTH), b' ');

    let mut message = web_push_native::encrypt(padded, &device_key, auth.try_into().ok()?).ok()?;

    // The library declares the record's exact size, but RFC 8291 (section 4) requires a greater one, and some
    // receivers check. The field isn't an input to the encryption.
    message[RECORD_SIZE_FIELD].copy_from_slice(&RECORD_SIZE.to_be_bytes());
    Some(message)
}

#[cfg(test)]
mod tests {
    use p256::elliptic_curve::Generate as _;

    use super::*;

    #[test]
    fn invalid_device_keys_are_rejected() {
        let key = uncompressed(&p256::SecretKey::generate().public_key());
        let auth = BASE64.encode([7; 16]);
        let padded_auth = format!("{auth}==");
        assert_eq!(parse_device_keys(&BASE64.encode(&key), &padded_auth), Some((key.clone(), vec![7; 16])));

        let off_the_curve = BASE64.encode([4; 65]);
        assert_eq!(parse_device_keys(&off_the_curve, &auth), None);
        assert_eq!(parse_device_keys(&BASE64.encode(&key), "BTBZ"), None);
    }
}
