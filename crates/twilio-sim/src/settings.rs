//! Startup settings, and behavior that tests can change at runtime.

use std::net::{Ipv4Addr, SocketAddr};

use anyhow::{Context as _, bail};
use secrecy::SecretString;
use serde::Deserialize;
use url::Url;

use crate::account::{Account, NumberWebhooks};

#[derive(Clone, Debug)]
pub struct SimSettings {
    pub bind: SocketAddr,
    /// Allows listening on, and posting webhooks to, non-loopback addresses.
    pub allow_non_loopback: bool,
    /// If unset, any well-formed account SID is accepted.
    pub account_sid: Option<String>,
    pub auth_token: SecretString,
    /// Webhooks go to this scheme, host and port but are signed for their original URL, as behind a reverse proxy.
    pub callback_target: Option<Url>,
    pub account: Account,
    pub behavior: Behavior,
}

impl Default for SimSettings {
    fn default() -> Self {
        Self {
            bind: (Ipv4Addr::LOCALHOST, 0).into(),
            allow_non_loopback: false,
            account_sid: None,
            auth_token: "sim-auth-token".into(),
            callback_target: None,
            account: Account::default(),
            behavior: Behavior::default(),
        }
    }
}

impl SimSettings {
    /// Reads the `TWILIO_SIM_…` variables. An empty one counts as unset; an unknown one is an error.
    pub fn from_variables(variables: impl IntoIterator<Item = (String, String)>) -> anyhow::Result<Self> {
        let mut settings = Self { bind: (Ipv4Addr::LOCALHOST, 8090).into(), ..Self::default() };
        for (key, value) in variables {
            let value = value.trim();
            if let Some(name) = key.strip_prefix("TWILIO_SIM_").filter(|_| !value.is_empty()) {
                settings.set(name, value).with_context(|| format!("invalid setting {key}"))?;
            }
        }
        Ok(settings)
    }

    fn set(&mut self, name: &str, value: &str) -> anyhow::Result<()> {
        match name {
            "BIND" => self.bind = value.parse()?,
            "ALLOW_NON_LOOPBACK" => self.allow_non_loopback = value.parse()?,
            "AUTH_TOKEN" => self.auth_token = value.into(),
            "CALLBACK_TARGET" => self.callback_target = Some(value.parse()?),
            "INBOUND_URL" => {
                let url = String::from(value.parse::<Url>()?);
                self.account.default_webhooks = match url.strip_suffix("/twilio/inbound") {
                    Some(base_url) => NumberWebhooks::for_deskbell(base_url),
                    None => NumberWebhooks { sms_url: Some(url), ..NumberWebhooks::default() },
                };
            }
            "NEW_ACCOUNT" if value.parse()? => self.account = Account::unconfigured(),
            "NEW_ACCOUNT" => {}
            _ => bail!("unknown setting"),
        }
        Ok(())
    }
}

#[derive(Clone, Debug)]
pub struct Behavior {
    /// Delays API responses. A message is accepted before the delay.
    pub latency_ms: u64,
    /// Time between a message's status changes.
    pub step_ms: u64,
    pub callbacks: CallbackMode,
    /// The delay of [`CallbackMode::Late`].
    pub late_ms: u64,
    /// How long a new outbound message or call is missing from lists.
    pub list_visibility_delay_ms: u64,
    /// Simulates Twilio's Advanced Opt-Out: keywords such as STOP arrive with `OptOutType`.
    pub advanced_opt_out: bool,
}

impl Default for Behavior {
    fn default() -> Self {
        Self {
            latency_ms: 0,
            step_ms: 200,
            callbacks: CallbackMode::Normal,
            late_ms: 5_000,
            list_visibility_delay_ms: 0,
            advanced_opt_out: false,
        }
    }
}

/// How status callbacks are delivered. `Lost`, `Duplicated`, and `Forged` also affect calls' webhooks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CallbackMode {
    Normal,
    /// The first callback arrives before the response to the create request.
    Early,
    Late,
    Lost,
    Duplicated,
    /// Callbacks arrive in reverse order.
    Reordered,
    /// Each callback is preceded by a `failed` callback with an invalid signature.
    Forged,
}

/// Overrides for messages to one number.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RecipientRule {
    pub callbacks: Option<CallbackMode>,
    pub outcome: Option<Outcome>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Outcome {
    /// The statuses after `queued`, such as `["sent", "undelivered"]`.
    pub statuses: Vec<String>,
    /// Reported with `failed` and `undelivered`.
    pub error_code: Option<u32>,
}

impl Default for Outcome {
    fn default() -> Self {
        Self { statuses: vec!["sent".to_owned(), "delivered".to_owned()], error_code: None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn from_variables_skips_empty_and_reports_invalid() {
        let read = |key: &str, value: &str| SimSettings::from_variables([(key.to_owned(), value.to_owned())]);
        assert_eq!(read("TWILIO_SIM_BIND", "127.0.0.1:9").unwrap().bind.port(), 9);
        assert_eq!(read("TWILIO_SIM_BIND", "").unwrap().bind.port(), 8090);
        assert!(read("TWILIO_ACCOUNT_SID", "not ours").is_ok());
        for key in ["TWILIO_SIM_BIND", "TWILIO_SIM_COLOUR"] {
            assert!(read(key, "blue").unwrap_err().to_string().contains(key));
        }
    }
}
