//! Simulates a Web Push service and its devices: validates each request and decrypts it with the device's
//! private key.

use aes_gcm::aead::Aead as _;
use aes_gcm::{Aes128Gcm, KeyInit as _};
use base64::Engine as _;
pub(crate) use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use bytes::Bytes;
use hkdf::Hkdf;
use hyper::header::{HeaderValue, RETRY_AFTER};
use hyper::{Request, StatusCode};
use p256::ecdsa::signature::Verifier as _;
use p256::ecdsa::{Signature, VerifyingKey};
use p256::elliptic_curve::sec1::ToSec1Point as _;
use p256::{PublicKey, SecretKey};
use serde::Serialize;
use serde_json::{Value, json};
use sha2::Sha256;

use crate::server::{Reply, reply};
use crate::state::{Sim, State};

pub(crate) const ROOT: &str = "/push/";
const BODY_MAX: usize = 4_096;

pub(crate) struct Device {
    key: SecretKey,
    auth: [u8; 16],
    server_key: Vec<u8>,
    pub status: Option<u16>,
    pub pushes: Vec<Push>,
}

/// A push notification delivered to a device.
#[derive(Clone, Debug, Serialize)]
pub struct Push {
    pub ttl: u64,
    /// The encrypted body length.
    pub bytes: usize,
    pub content: Value,
}

pub(crate) fn subscribe(sim: &Sim, server_key: &[u8]) -> (usize, Value) {
    let (secret, auth): ([u8; 31], [u8; 16]) = rand::random();
    let key = SecretKey::from_slice(&secret).expect("a 31-byte scalar is a valid key");
    let keys = json!({ "p256dh": BASE64.encode(key.public_key().to_sec1_point(false)), "auth": BASE64.encode(auth) });
    let devices = &mut sim.state().devices;
    devices.push(Device {
        key,
        auth,
        server_key: server_key.to_vec(),
        status: Some(201),
        pushes: Vec::new(),
    });
    let number = devices.len() - 1;
    (number, json!({ "endpoint": format!("{}{ROOT}{number}", sim.url), "keys": keys }))
}

/// `path` starts with the device index.
pub(crate) fn find_device<'a>(state: &'a mut State, path: &str) -> Option<&'a mut Device> {
    state.devices.get_mut(path.split('/').next()?.parse::<usize>().ok()?)
}

pub(crate) async fn handle(sim: &Sim, number: &str, request: &Request<Bytes>) -> Reply {
    let result = find_device(&mut sim.state(), number)
        .map_or(Err((404, "")), |device| device.receive(request, &sim.url));
    let (status, body) = match result {
        Ok(Some(status)) => (status, ""),
        Ok(None) => std::future::pending().await,
        Err(rejection) => rejection,
    };
    let mut reply =
        reply(StatusCode::from_u16(status).unwrap_or(StatusCode::BAD_REQUEST), "text/plain", body);
    if status == 429 {
        reply.headers_mut().insert(RETRY_AFTER, HeaderValue::from_static("2"));
    }
    reply
}

impl Device {
    fn receive(
        &mut self,
        request: &Request<Bytes>,
        origin: &str,
    ) -> Result<Option<u16>, (u16, &'static str)> {
        let header =
            |name| request.headers().get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
        let (key, claims) = verify_vapid(header("authorization")).ok_or((401, "no valid token"))?;

        let contact = claims["sub"].as_str().unwrap_or_default();
        let is_topic = header("topic").len() <= 32 && !header("topic").contains(['+', '/', '=', ' ']);
        let rules = [
            (key == self.server_key, (403, "subscribed with another key")),
            (claims["aud"] == origin && claims["exp"].is_u64(), (403, "wrong claims")),
            (contact.contains('.') && !contact.contains("localhost"), (403, "no public contact")),
            (header("content-encoding") == "aes128gcm" && is_topic, (400, "wrong headers")),
            (request.body().len() <= BODY_MAX, (413, "")),
        ];
        for (is_valid, rejection) in rules {
            if !is_valid {
                return Err(rejection);
            }
        }

        let ttl = header("ttl").parse().map_err(|_| (400, "no TTL"))?;
        let content = self.decrypt(request.body()).ok_or((400, "the device can't decrypt the payload"))?;
        if self.status == Some(201) {
            self.pushes.push(Push { ttl, bytes: request.body().len(), content });
        }
        Ok(self.status)
    }

    fn decrypt(&self, body: &[u8]) -> Option<Value> {
        let salt = body.get(..16)?;
        let record_size = u32::from_be_bytes(body.get(16..20)?.try_into().ok()?);
        let sender = body.get(21..86)?;
        let sealed = body.get(86..)?;
        // RFC 8291 (section 4) requires a size greater than that of the only record.
        if usize::try_from(record_size).ok()? <= sealed.len() {
            return None;
        }

        let shared = self.key.diffie_hellman(&PublicKey::from_sec1_bytes(sender).ok()?);
        let own = self.key.public_key().to_sec1_point(false);
        let mut secret = [0; 32];
        let mut key = [0; 16];
        let mut nonce = [0; 12];
        let info = [b"WebPush: info\0", own.as_bytes(), sender];
        shared.extract::<Sha256>(Some(&self.auth)).expand_multi_info(&info, &mut secret).ok()?;
        let record = Hkdf::<Sha256>::new(Some(salt), &secret);
        record.expand(b"Content-Encoding: aes128gcm\0", &mut key).ok()?;
        record.expand(b"Content-Encoding: nonce\0", &mut nonce).ok()?;

        let mut plain = Aes128Gcm::new(&key.into()).decrypt(&nonce.into(), sealed).ok()?;
        while plain.pop_if(|byte| *byte == 0).is_some() {}
        serde_json::from_slice(plain.strip_suffix(&[2])?).ok()
    }
}

/// Returns the token's public key and claims if its signature is valid.
fn verify_vapid(authorization: &str) -> Option<(Vec<u8>, Value)> {
    let (token, key) = authorization.strip_prefix("vapid t=")?.split_once(", k=")?;
    let (signed, signature) = token.rsplit_once('.')?;
    let key = BASE64.decode(key).ok()?;
    let signature = Signature::from_slice(&BASE64.decode(signature).ok()?).ok()?;
    VerifyingKey::from_sec1_bytes(&key).ok()?.verify(signed.as_bytes(), &signature).ok()?;
    Some((key, serde_json::from_slice(&BASE64.decode(signed.split_once('.')?.1).ok()?).ok()?))
}
