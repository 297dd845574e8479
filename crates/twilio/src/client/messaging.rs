//! Twilio's Messaging API: Messaging Services and carrier registration.

use serde::Deserialize;
use url::Url;

use super::{Client, ReadError, path_segment};
use crate::number::unless_empty;
use crate::registration::{Campaign, Registration, Verification};

/// Only the first page of each list is read.
const SERVICES_MAX: usize = 20;
const NUMBERS_MAX: usize = 400;

#[derive(Clone, Debug, Default, Deserialize)]
pub struct MessagingService {
    /// `MG…`.
    pub sid: String,
    /// If this is unset and the service doesn't defer to its numbers, Twilio discards incoming texts.
    #[serde(default, deserialize_with = "unless_empty")]
    pub inbound_request_url: Option<String>,
    /// `GET` or `POST`.
    pub inbound_method: Option<String>,
    /// Whether each number's own webhook overrides `inbound_request_url`.
    pub use_inbound_webhook_on_number: Option<bool>,
}

/// The first page of a list.
#[derive(Clone, Debug, Default)]
pub struct Page<T> {
    pub items: Vec<T>,
    pub has_more: bool,
}

#[derive(Deserialize)]
struct ListResponse<T> {
    #[serde(alias = "services", alias = "phone_numbers", alias = "compliance", alias = "verifications")]
    items: Vec<T>,
    #[serde(default)]
    meta: Meta,
}

#[derive(Default, Deserialize)]
struct Meta {
    next_page_url: Option<String>,
}

#[derive(Deserialize)]
struct ServiceNumber {
    phone_number: String,
}

impl Client {
    pub async fn list_services(&self) -> Result<Page<MessagingService>, ReadError> {
        self.list("/Services", "PageSize", &SERVICES_MAX.to_string()).await
    }

    /// Returns [`ReadError::Api`] with status 404 for an unknown SID.
    pub async fn fetch_service(&self, sid: &str) -> Result<MessagingService, ReadError> {
        self.read(self.messaging_url(&service_path(sid))).await
    }

    /// The service's senders, in E.164 form.
    pub async fn list_service_numbers(&self, sid: &str) -> Result<Page<String>, ReadError> {
        let path = format!("{}/PhoneNumbers", service_path(sid));
        let Page::<ServiceNumber> { items, has_more } =
            self.list(&path, "PageSize", &NUMBERS_MAX.to_string()).await?;
        Ok(Page { items: items.into_iter().map(|number| number.phone_number).collect(), has_more })
    }

    /// Makes the service pass incoming texts to each number's own webhook.
    pub async fn defer_to_number_webhooks(&self, sid: &str) -> Result<(), ReadError> {
        self.update(self.messaging_url(&service_path(sid)), &[("UseInboundWebhookOnNumber", "true")]).await
    }

    /// The status of the service's US A2P 10DLC campaign.
    pub async fn campaign_status(&self, service_sid: &str) -> Result<Registration, ReadError> {
        let path = format!("{}/Compliance/Usa2p", service_path(service_sid));
        let campaigns: Page<Campaign> = self.list(&path, "PageSize", "20").await?;
        Ok(Registration::best_of(campaigns.items))
    }

    pub async fn toll_free_status(&self, number_sid: &str) -> Result<Registration, ReadError> {
        let verifications: Page<Verification> =
            self.list("/Tollfree/Verifications", "TollfreePhoneNumberSid", number_sid).await?;
        Ok(Registration::best_of(verifications.items))
    }

    async fn list<T: serde::de::DeserializeOwned>(
        &self,
        path: &str,
        name: &str,
        value: &str,
    ) -> Result<Page<T>, ReadError> {
        let mut url = self.messaging_url(path);
        url.query_pairs_mut().append_pair(name, value);
        let ListResponse { items, meta } = self.read(url).await?;
        Ok(Page { items, has_more: meta.next_page_url.is_some() })
    }

    fn messaging_url(&self, rest: &str) -> Url {
        messaging_url(&self.settings.base_url, rest)
    }
}

fn service_path(sid: &str) -> String {
    format!("/Services/{}", path_segment(sid))
}

/// Twilio serves this API from its own host in each region. The simulator serves both from one.
fn messaging_url(base: &Url, rest: &str) -> Url {
    let mut url = base.clone();
    let twilio_host = base.host_str().filter(|host| host.ends_with(".twilio.com"));
    if let Some(domain) = twilio_host.and_then(|host| host.strip_prefix("api.")) {
        url.set_host(Some(&format!("messaging.{domain}"))).expect("only a label of a valid host changed");
    }
    url.set_path(&format!("{}/v1{rest}", base.path().trim_end_matches('/')));
    url.set_query(None);
    url
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messaging_host_follows_region_and_keeps_other_hosts() {
        for (base, expected) in [
            ("https://api.twilio.com", "https://messaging.twilio.com/v1/Services"),
            ("https://api.dublin.ie1.twilio.com/", "https://messaging.dublin.ie1.twilio.com/v1/Services"),
            ("https://api.example.com/twilio/", "https://api.example.com/twilio/v1/Services"),
        ] {
            assert_eq!(messaging_url(&base.parse().unwrap(), "/Services").as_str(), expected);
        }
    }
}
