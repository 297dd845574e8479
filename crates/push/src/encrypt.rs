//! Web Push payload encryption (RFC 8291), as a single RFC 8188 record.

use aes_gcm::aead::Aead as _;
use aes_gcm::{Aes128Gcm, KeyInit as _};
use base64::Engine as _;
use hkdf::Hkdf;
use p256::elliptic_curve::sec1::ToSec1Point as _;
use p256::{PublicKey, SecretKey};
use sha2::Sha256;

use crate::BASE64;

const RECORD_SIZE: u32 = 4_096;
/// Separates the last record's content from its zero padding.
const LAST_RECORD_DELIMITER: u8 = 2;

/// Decodes a browser subscription's `p256dh` and `auth`; `None` if either is invalid.
pub fn parse_device_keys(p256dh: &str, auth: &str) -> Option<(Vec<u8>, Vec<u8>)> {
    let decode = |text: &str| BASE64.decode(text.trim_end_matches('=')).ok();
    let key = PublicKey::from_sec1_bytes(&decode(p256dh)?).ok()?;
    Some((uncompressed(&key), decode(auth).filter(|auth| auth.len() == 16)?))
}

pub(crate) fn uncompressed(key: &PublicKey) -> Vec<u8> {
    key.to_sec1_point(false).as_bytes().to_vec()
}

/// `ephemeral` and `salt` must be fresh for each message. `None` if `p256dh` is invalid.
pub(crate) fn encrypt(
    content: &[u8],
    padded_length: usize,
    p256dh: &[u8],
    auth: &[u8],
    ephemeral: &SecretKey,
    salt: [u8; 16],
) -> Option<Vec<u8>> {
    let shared = ephemeral.diffie_hellman(&PublicKey::from_sec1_bytes(p256dh).ok()?);
    let ephemeral = uncompressed(&ephemeral.public_key());
    let secret: [u8; 32] =
        derive(auth, shared.raw_secret_bytes(), &[b"WebPush: info\0", p256dh, &ephemeral].concat());
    Some(encrypt_record(content, padded_length, &secret, salt, &ephemeral))
}

fn encrypt_record(
    content: &[u8],
    padded_length: usize,
    secret: &[u8],
    salt: [u8; 16],
    key_id: &[u8],
) -> Vec<u8> {
    let key: [u8; 16] = derive(&salt, secret, b"Content-Encoding: aes128gcm\0");
    let nonce: [u8; 12] = derive(&salt, secret, b"Content-Encoding: nonce\0");
    let mut plain = [content, &[LAST_RECORD_DELIMITER]].concat();
    plain.resize(plain.len().max(padded_length), 0);
    let sealed =
        Aes128Gcm::new(&key.into()).encrypt(&nonce.into(), &*plain).expect("the push payload is small");
    let key_id_length = u8::try_from(key_id.len()).expect("a key has 65 bytes");
    [&salt[..], &RECORD_SIZE.to_be_bytes(), &[key_id_length], key_id, &sealed].concat()
}

fn derive<const BYTES: usize>(salt: &[u8], secret: &[u8], purpose: &[u8]) -> [u8; BYTES] {
    let mut derived = [0; BYTES];
    Hkdf::<Sha256>::new(Some(salt), secret).expand(purpose, &mut derived).expect("one block is enough");
    derived
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes(text: &str) -> Vec<u8> {
        BASE64.decode(text).unwrap()
    }

    #[test]
    fn matches_rfc_8188_section_3_1() {
        let salt = bytes("I1BsxtFttlv3u_Oo94xnmw").try_into().unwrap();
        assert_eq!(
            BASE64.encode(encrypt_record(b"I am the walrus", 0, &bytes("yqdlZ-tYemfogSmv7Ws5PQ"), salt, &[])),
            "I1BsxtFttlv3u_Oo94xnmwAAEAAA-NAVub2qFgBEuQKRapoZu-IxkIva3MEB1PD-ly8Thjg"
        );
    }

    #[test]
    fn matches_rfc_8291_appendix_a() {
        let device =
            "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
        let (p256dh, auth) = parse_device_keys(device, "BTBZMqHH6r4Tts7J_aSIgg==").unwrap();
        let ephemeral = SecretKey::from_slice(&bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")).unwrap();
        let salt = bytes("DGv6ra1nlYgDCS1FRnbzlw").try_into().unwrap();
        let content = b"When I grow up, I want to be a watermelon";
        assert_eq!(
            BASE64.encode(encrypt(content, 0, &p256dh, &auth, &ephemeral, salt).unwrap()),
            "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl\
             7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN"
        );
        assert_eq!(
            parse_device_keys(&device.replace("BCVx", "BCVy"), "BTBZMqHH6r4Tts7J_aSIgg"),
            None,
            "off the curve"
        );
        assert_eq!(parse_device_keys(device, "BTBZ"), None);
    }
}
