//! Reads the account's phone numbers and sets their webhooks.

use serde::Deserialize;

use super::{Client, ReadError, path_segment};
use crate::number::{IncomingNumber, NumberWebhook};

#[derive(Deserialize)]
struct NumberPage {
    incoming_phone_numbers: Vec<IncomingNumber>,
}

impl Client {
    /// Looks up an E.164 number; `None` if the account does not have it.
    pub async fn find_number(&self, number: &str) -> Result<Option<IncomingNumber>, ReadError> {
        let mut url = self.account_url("/IncomingPhoneNumbers.json");
        url.query_pairs_mut().append_pair("PhoneNumber", number);
        let numbers: NumberPage = self.read(url).await?;
        Ok(numbers.incoming_phone_numbers.into_iter().next())
    }

    /// Sets the webhook's URL, and its method to POST.
    pub async fn set_webhook(
        &self,
        number_sid: &str,
        webhook: NumberWebhook,
        url: &str,
    ) -> Result<(), ReadError> {
        let (url_field, method_field) = match webhook {
            NumberWebhook::IncomingText => ("SmsUrl", "SmsMethod"),
            NumberWebhook::IncomingCall => ("VoiceUrl", "VoiceMethod"),
            NumberWebhook::CallStatus => ("StatusCallback", "StatusCallbackMethod"),
        };
        let resource = self.account_url(&format!("/IncomingPhoneNumbers/{}.json", path_segment(number_sid)));
        self.update(resource, &[(url_field, url), (method_field, "POST")]).await
    }
}
