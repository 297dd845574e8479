//! Web Push (RFC 8030): encrypts an alert for a device, signs the request, and says what the answer means. It retries nothing.

mod client;
mod encrypt;
mod services;
mod vapid;

pub use client::{Answer, Client, Message};
pub use encrypt::device_keys;
pub use services::{Services, service_name};
pub use vapid::generate_key;

/// How keys, tokens and topics are written.
pub const BASE64: base64::engine::GeneralPurpose = base64::engine::general_purpose::URL_SAFE_NO_PAD;
