//! A Web Push client (RFC 8030): encrypts the payload, signs the request and classifies the response. Never
//! retries.

mod allowlist;
mod client;
mod encrypt;
mod vapid;

pub use allowlist::{ServiceAllowlist, service_name};
pub use client::{Client, Message, PushOutcome};
pub use encrypt::parse_device_keys;
pub use vapid::generate_key;

/// The encoding for keys, tokens and topics.
pub const BASE64: base64::engine::GeneralPurpose = base64::engine::general_purpose::URL_SAFE_NO_PAD;
