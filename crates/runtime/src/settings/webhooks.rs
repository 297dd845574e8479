use serde::de::Error as _;
use serde::{Deserialize, Deserializer};
use url::{Host, Url};

use super::deserializers;
use super::validation::{Section, Validator};

/// `[outgoing]`: webhooks, and an email server saved in the admin panel.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OutgoingSettings {
    /// Hosts that may be on a private network and use plain HTTP.
    #[serde(deserialize_with = "hosts")]
    pub private_hosts: Vec<Host>,
}

impl Section for OutgoingSettings {
    fn check(&self, _: &mut Validator<'_>) {}
}

/// Also accepts a URL or `host:port`, keeping only the host.
fn hosts<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Host>, D::Error> {
    let host = |text: &str| {
        let url = Url::parse(&format!("http://{}", text.rsplit("://").next()?)).ok()?;
        let is_network = text.rsplit_once('/').is_some_and(|(_, bits)| bits.parse::<u8>().is_ok())
            && !text.contains("://");
        let is_one_host = !is_network && !text.contains('*');
        is_one_host.then_some(url.host()?.to_owned())
    };
    let reject = |text: &str| {
        D::Error::custom(format!("expected individual hosts such as n8n.lan or 10.0.0.7, not {text:?}"))
    };
    let listed = deserializers::list(deserializer)?;
    listed
        .iter()
        .flat_map(|text| text.split_whitespace())
        .map(|text| host(text).ok_or_else(|| reject(text)))
        .collect()
}
