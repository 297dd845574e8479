//! Twilio's phone number resource.

use serde::{Deserialize, Deserializer};

use crate::message::lenient;

/// A phone number on the account. A setting that Twilio reports as empty is `None`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct IncomingNumber {
    /// `PN…`.
    pub sid: String,
    /// In E.164 form.
    pub phone_number: String,
    pub capabilities: Capabilities,
    #[serde(deserialize_with = "unless_empty")]
    pub sms_url: Option<String>,
    #[serde(deserialize_with = "unless_empty")]
    pub sms_method: Option<String>,
    /// Overrides `sms_url`.
    #[serde(deserialize_with = "unless_empty")]
    pub sms_application_sid: Option<String>,
    #[serde(deserialize_with = "unless_empty")]
    pub voice_url: Option<String>,
    #[serde(deserialize_with = "unless_empty")]
    pub voice_method: Option<String>,
    /// Overrides `voice_url` and `status_callback`.
    #[serde(deserialize_with = "unless_empty")]
    pub voice_application_sid: Option<String>,
    /// Overrides all voice settings.
    #[serde(deserialize_with = "unless_empty")]
    pub trunk_sid: Option<String>,
    #[serde(deserialize_with = "unless_empty")]
    pub status_callback: Option<String>,
    /// Requested when `sms_url` fails.
    #[serde(deserialize_with = "unless_empty")]
    pub sms_fallback_url: Option<String>,
    #[serde(deserialize_with = "unless_empty")]
    pub voice_fallback_url: Option<String>,
    #[serde(deserialize_with = "unless_empty")]
    pub status_callback_method: Option<String>,
}

/// A capability that Twilio omits is `false`.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
pub struct Capabilities {
    #[serde(default, alias = "SMS")]
    pub sms: bool,
    #[serde(default)]
    pub voice: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NumberWebhook {
    IncomingText,
    IncomingCall,
    /// Requested when an incoming call has ended.
    CallStatus,
}

impl NumberWebhook {
    pub const ALL: [Self; 3] = [Self::IncomingText, Self::IncomingCall, Self::CallStatus];
}

impl IncomingNumber {
    /// The webhook's URL and HTTP method.
    pub fn webhook(&self, webhook: NumberWebhook) -> (Option<&str>, &str) {
        let (url, method) = match webhook {
            NumberWebhook::IncomingText => (&self.sms_url, &self.sms_method),
            NumberWebhook::IncomingCall => (&self.voice_url, &self.voice_method),
            NumberWebhook::CallStatus => (&self.status_callback, &self.status_callback_method),
        };
        (url.as_deref(), method.as_deref().unwrap_or("POST"))
    }

    /// The SID of the TwiML App or SIP trunk that Twilio uses instead of the webhook.
    pub fn overridden_by(&self, webhook: NumberWebhook) -> Option<&str> {
        match webhook {
            NumberWebhook::IncomingText => self.sms_application_sid.as_deref(),
            NumberWebhook::IncomingCall | NumberWebhook::CallStatus => {
                self.trunk_sid.as_deref().or(self.voice_application_sid.as_deref())
            }
        }
    }
}

pub(crate) fn unless_empty<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<String>, D::Error> {
    Ok(lenient::<D, String>(deserializer)?.filter(|text| !text.is_empty()))
}
