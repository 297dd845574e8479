use serde::Deserialize;

/// A phone number on the account.
#[derive(Clone, Debug, Deserialize)]
pub struct IncomingNumber {
    /// The webhook for inbound SMS; empty if there is none.
    #[serde(default)]
    pub sms_url: Option<String>,
    #[serde(default)]
    pub capabilities: Capabilities,
}

/// A capability that Twilio omits is `false`.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
pub struct Capabilities {
    #[serde(default, alias = "SMS")]
    pub sms: bool,
    #[serde(default)]
    pub voice: bool,
}
