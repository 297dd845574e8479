//! Reads the account's phone numbers and sets their webhooks.

use serde::Deserialize;

use super::{Client, ReadError, path_segment, read_response};
use crate::number::{IncomingNumber, NumberWebhook};

const PAGE_SIZE: &str = "200";
const PAGES_MAX: usize = 5;

#[derive(Deserialize)]
struct NumberPage {
    incoming_phone_numbers: Vec<IncomingNumber>,
    next_page_uri: Option<String>,
}

impl Client {
    /// Lists the account's first thousand numbers.
    pub async fn list_numbers(&self) -> Result<Vec<IncomingNumber>, ReadError> {
        let mut url = self.account_url("/IncomingPhoneNumbers.json");
        url.query_pairs_mut().append_pair("PageSize", PAGE_SIZE);
        let mut numbers = Vec::new();
        for _ in 0..PAGES_MAX {
            let page: NumberPage = self.read(url).await?;
            numbers.extend(page.incoming_phone_numbers);
            match page.next_page_uri.filter(|uri| !uri.is_empty()) {
                Some(uri) => url = read_response::next_page(&self.settings.base_url, &uri)?,
                None => break,
            }
        }
        Ok(numbers)
    }

    /// Looks up an E.164 number; `None` if the account does not have it.
    pub async fn find_number(&self, number: &str) -> Result<Option<IncomingNumber>, ReadError> {
        let mut url = self.account_url("/IncomingPhoneNumbers.json");
        url.query_pairs_mut().append_pair("PhoneNumber", number);
        let numbers: NumberPage = self.read(url).await?;
        Ok(numbers.incoming_phone_numbers.into_iter().next())
    }

    /// An empty `url` removes the webhook.
    pub async fn set_webhook(
        &self,
        number_sid: &str,
        webhook: NumberWebhook,
        url: &str,
        method: &str,
    ) -> Result<(), ReadError> {
        let (url_field, method_field) = match webhook {
            NumberWebhook::IncomingText => ("SmsUrl", "SmsMethod"),
            NumberWebhook::IncomingCall => ("VoiceUrl", "VoiceMethod"),
            NumberWebhook::CallStatus => ("StatusCallback", "StatusCallbackMethod"),
        };
        let resource = self.account_url(&format!("/IncomingPhoneNumbers/{}.json", path_segment(number_sid)));
        self.update(resource, &[(url_field, url), (method_field, method)]).await
    }
}
