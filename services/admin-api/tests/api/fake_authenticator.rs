//! A fake WebAuthn level 3 authenticator: P-256, "none" attestation, configurable flags.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use p256::ecdsa::signature::Signer as _;
use p256::ecdsa::{Signature, SigningKey};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

pub(crate) const PRESENT: u8 = 0x01;
pub(crate) const VERIFIED: u8 = 0x04;
const WITH_KEY: u8 = 0x40;

#[derive(Clone)]
pub(crate) struct Authenticator {
    key: SigningKey,
    credential_id: Vec<u8>,
    pub(crate) user_handle: String,
    pub(crate) counter: u32,
    pub(crate) flags: u8,
    pub(crate) origin: String,
}

impl Authenticator {
    pub(crate) fn new() -> Self {
        let mut secret = [0_u8; 32];
        rand::Rng::fill_bytes(&mut rand::rng(), &mut secret);
        Self {
            key: SigningKey::from_slice(&secret).unwrap(),
            credential_id: secret.iter().map(|byte| byte ^ 0x5a).take(16).collect(),
            user_handle: String::new(),
            counter: 0,
            flags: PRESENT | VERIFIED,
            origin: "http://panel.example".to_owned(),
        }
    }

    /// Simulates `navigator.credentials.create()`.
    pub(crate) fn create(&mut self, options: &Value) -> Value {
        self.user_handle = options["user"]["id"].as_str().unwrap().to_owned();
        let data = self.client_data("webauthn.create", options);
        let mut attested = self.authenticator_data(options["rp"]["id"].as_str().unwrap(), WITH_KEY);
        attested.extend([0; 16]);
        attested.extend(u16::try_from(self.credential_id.len()).unwrap().to_be_bytes());
        attested.extend(&self.credential_id);
        attested.extend(self.cose_key());
        json!({
            "id": base64(&self.credential_id),
            "rawId": base64(&self.credential_id),
            "type": "public-key",
            "authenticatorAttachment": "platform",
            "clientExtensionResults": { "credProps": { "rk": true } },
            "response": {
                "clientDataJSON": base64(data.as_bytes()),
                "attestationObject": base64(&attestation(&attested)),
                "transports": ["internal", "hybrid", "smart-card"],
                "publicKeyAlgorithm": -7,
            },
        })
    }

    /// Simulates `navigator.credentials.get()`.
    pub(crate) fn get(&mut self, options: &Value) -> Value {
        self.counter += 1;
        let data = self.client_data("webauthn.get", options);
        let authenticator = self.authenticator_data(options["rpId"].as_str().unwrap(), 0);
        let mut signed = authenticator.clone();
        signed.extend(Sha256::digest(data.as_bytes()));
        let signature: Signature = self.key.sign(&signed);
        json!({
            "id": base64(&self.credential_id),
            "rawId": base64(&self.credential_id),
            "type": "public-key",
            "authenticatorAttachment": "platform",
            "clientExtensionResults": {},
            "response": {
                "clientDataJSON": base64(data.as_bytes()),
                "authenticatorData": base64(&authenticator),
                "signature": base64(signature.to_der().as_bytes()),
                "userHandle": self.user_handle,
            },
        })
    }

    fn client_data(&self, kind: &str, options: &Value) -> String {
        json!({ "type": kind, "challenge": options["challenge"], "origin": self.origin, "crossOrigin": false })
            .to_string()
    }

    fn authenticator_data(&self, relying_party: &str, flags: u8) -> Vec<u8> {
        let mut data = Sha256::digest(relying_party.as_bytes()).to_vec();
        data.push(self.flags | flags);
        data.extend(self.counter.to_be_bytes());
        data
    }

    /// RFC 9053 §7.1.1, as CBOR: EC2, ES256, P-256, x, y.
    fn cose_key(&self) -> Vec<u8> {
        let point = self.key.verifying_key().to_sec1_point(false);
        let mut key = vec![0xa5, 0x01, 0x02, 0x03, 0x26, 0x20, 0x01, 0x21, 0x58, 0x20];
        key.extend(point.x().unwrap());
        key.extend([0x22, 0x58, 0x20]);
        key.extend(point.y().unwrap());
        key
    }
}

/// `{"fmt": "none", "attStmt": {}, "authData": …}` as CBOR.
fn attestation(data: &[u8]) -> Vec<u8> {
    let mut object = vec![0xa3];
    object.extend(b"\x63fmt\x64none\x67attStmt\xa0\x68authData\x59");
    object.extend(u16::try_from(data.len()).unwrap().to_be_bytes());
    object.extend(data);
    object
}

fn base64(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}
