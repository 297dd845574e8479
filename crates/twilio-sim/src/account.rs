//! The account's configuration: its numbers' webhooks, its Messaging Service, and its carrier registration.

use std::collections::BTreeMap;

use serde::Deserialize;

pub(crate) const DEMO_SMS_URL: &str = "https://demo.twilio.com/welcome/sms/reply/";
pub(crate) const DEMO_VOICE_URL: &str = "https://demo.twilio.com/welcome/voice/";

#[derive(Clone, Debug, Default)]
pub struct Account {
    /// The webhooks of numbers that haven't been updated.
    pub default_webhooks: NumberWebhooks,
    /// The account owns any number that a client looks up. All of them are in its one Messaging Service.
    pub numbers: BTreeMap<String, NumberWebhooks>,
    /// A number that lookups no longer find.
    pub released_number: Option<String>,
    /// Whether the Messaging Service has no webhook and doesn't defer to its numbers.
    pub discards_texts: bool,
    pub is_trial: bool,
    pub registration: Registration,
    pub management_api: ManagementApi,
    /// How many requests have changed a number or the service.
    pub updates: usize,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NumberWebhooks {
    pub sms_url: Option<String>,
    pub voice_url: Option<String>,
    pub status_callback: Option<String>,
}

impl NumberWebhooks {
    /// The three webhooks that Deskbell serves under `base_url`.
    pub fn for_deskbell(base_url: &str) -> Self {
        let url = |path| Some(format!("{base_url}/twilio/{path}"));
        Self { sms_url: url("inbound"), voice_url: url("voice"), status_callback: url("voice/status") }
    }
}

/// The status of the A2P 10DLC campaign and of toll-free verifications.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Registration {
    NotRegistered,
    InReview,
    Rejected,
    #[default]
    Approved,
}

/// How requests about numbers, services, and registration are handled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ManagementApi {
    #[default]
    Available,
    /// Reads succeed, and updates are forbidden.
    ReadOnly,
    Forbidden,
    Hanging,
}

impl Account {
    /// An account whose owner has bought a number and submitted a campaign, but configured nothing.
    pub fn unconfigured() -> Self {
        let sms_url = Some(DEMO_SMS_URL.to_owned());
        let voice_url = Some(DEMO_VOICE_URL.to_owned());
        Self {
            default_webhooks: NumberWebhooks { sms_url, voice_url, status_callback: None },
            discards_texts: true,
            registration: Registration::InReview,
            ..Self::default()
        }
    }

    pub fn webhooks(&self, number: &str) -> &NumberWebhooks {
        self.numbers.get(number).unwrap_or(&self.default_webhooks)
    }
}
