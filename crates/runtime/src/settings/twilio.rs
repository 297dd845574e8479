//! The Twilio account. Which of these are needed together is decided in `sms_provider`.

use std::time::Duration;

use secrecy::SecretString;
use serde::Deserialize;
use url::Url;

use super::deserializers;
use super::validation::{Section, Validator};

const SID_LENGTH: usize = 34;

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TwilioSettings {
    /// The account: `AC` and 32 hexadecimal digits.
    pub account_sid: Option<String>,
    /// Callbacks are signed with this token, so it is needed even with an API key.
    pub auth_token: Option<SecretString>,
    /// The SMS sender: a number, a short code, or the business's name. See [`SmsSender`](super::sms_provider::SmsSender).
    pub phone_number: Option<String>,
    /// Additional numbers, so that each chat gets its own thread on a recipient's phone.
    #[serde(deserialize_with = "deserializers::list")]
    pub chat_numbers: Vec<String>,
    /// The caller ID, if different from `phone_number`.
    pub call_number: Option<String>,
    /// A Messaging Service to send through instead of one number: `MG` and 32 hexadecimal digits.
    pub messaging_service_sid: Option<String>,
    /// An API key to send with instead of the token: `SK` and 32 hexadecimal digits.
    pub api_key_sid: Option<String>,
    pub api_key_secret: Option<SecretString>,
    /// Overridden to use a mock.
    #[serde(deserialize_with = "deserializers::url")]
    pub api_base_url: Url,
    /// For a whole request. Must be shorter than `notifier.lease_ms`.
    pub request_timeout_ms: u64,
}

impl TwilioSettings {
    pub fn request_timeout(&self) -> Duration {
        Duration::from_millis(self.request_timeout_ms)
    }
}

impl Section for TwilioSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check_sid(check, "account_sid", "AC", self.account_sid.as_deref());
        check_sid(check, "messaging_service_sid", "MG", self.messaging_service_sid.as_deref());
        check_sid(check, "api_key_sid", "SK", self.api_key_sid.as_deref());
        check.base_url("api_base_url", &self.api_base_url);
        check.positive("request_timeout_ms", self.request_timeout_ms);
    }
}

fn check_sid(check: &mut Validator<'_>, key: &str, prefix: &str, value: Option<&str>) {
    let Some(value) = value else { return };
    let digits = value.strip_prefix(prefix).unwrap_or_default();
    let is_valid = value.len() == SID_LENGTH && digits.bytes().all(|byte| byte.is_ascii_hexdigit());
    check.expect(
        key,
        is_valid && !digits.is_empty(),
        format!(
            "expected {prefix} followed by 32 hexadecimal digits, as shown in the Twilio Console. To try \
             Deskbell without an account, leave all TWILIO_ settings empty"
        ),
    );
}
