//! Push clients: Web Push (RFC 8030) for browsers, and Expo for the native app. Neither retries.

mod allowlist;
mod client;
mod encrypt;
mod expo;
mod vapid;

pub use allowlist::{ServiceAllowlist, service_name};
pub use client::{Client, Message, PushOutcome};
pub use encrypt::parse_device_keys;
pub use expo::{ExpoClient, ExpoMessage, Urgency, is_expo_token};
pub use vapid::generate_key;

/// The encoding for keys, tokens and topics.
pub const BASE64: base64::engine::GeneralPurpose = base64::engine::general_purpose::URL_SAFE_NO_PAD;
