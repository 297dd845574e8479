//! A Web Push client (RFC 8030): encrypts the payload, signs the request and classifies the response. Never
//! retries.

mod client;
mod encrypt;
mod services;
mod vapid;

pub use client::{Answer, Client, Message};
pub use encrypt::device_keys;
pub use services::{Services, service_name};
pub use vapid::generate_key;

/// The encoding for keys, tokens and topics.
pub const BASE64: base64::engine::GeneralPurpose = base64::engine::general_purpose::URL_SAFE_NO_PAD;
