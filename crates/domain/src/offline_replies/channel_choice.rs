//! Chooses an offline reply's channel: text if the customer's number is eligible, otherwise email.

use super::{EmailAudience, OfflineReplyPolicy};
use crate::conversations::Via;
use crate::conversations::message_input::normalize_email;
use crate::delivery::DeliveryReason;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Destination {
    pub via: Via,
    /// An E.164 number or email address.
    pub address: String,
}

impl OfflineReplyPolicy<'_> {
    pub fn emails_enabled(&self) -> bool {
        self.email == Some(EmailAudience::Everyone) && self.settings.enabled && self.settings.mail_customers
    }

    /// The normalized address the customer entered, or why it can't be emailed.
    pub fn email_address(&self, typed: Option<&str>) -> Result<String, DeliveryReason> {
        if !self.emails_enabled() {
            return Err(DeliveryReason::MailOff);
        }

        let typed = typed.ok_or(DeliveryReason::MailOff)?;
        normalize_email(typed).ok_or(DeliveryReason::BadAddress)
    }

    /// The customer's usable number and address, for suppression lookups.
    pub fn addresses(&self, phone: Option<&str>, email: Option<&str>) -> Vec<String> {
        self.textable_number(phone)
            .map(|number| number.as_e164().to_owned())
            .into_iter()
            .chain(self.email_address(email))
            .collect()
    }

    /// `suppressed` lists numbers and addresses that must not be contacted, with reasons. The error refers to
    /// the number, or to the address if the customer left no number.
    pub fn destination(
        &self,
        phone: Option<&str>,
        email: Option<&str>,
        suppressed: &[(String, DeliveryReason)],
    ) -> Result<Destination, DeliveryReason> {
        let unless_suppressed =
            |via, address: String| match suppressed.iter().find(|(known, _)| *known == address) {
                Some((_, reason)) => Err(*reason),
                None => Ok(Destination { via, address }),
            };

        let by_text = self
            .textable_number(phone)
            .and_then(|number| unless_suppressed(Via::Text, number.as_e164().to_owned()));
        let by_email = self.email_address(email).and_then(|address| unless_suppressed(Via::Mail, address));

        match (&by_text, &by_email) {
            (Err(DeliveryReason::NoNumber), _) if email.is_none() => by_text,
            (Err(_), Ok(_)) | (Err(DeliveryReason::NoNumber), _) => by_email,
            _ => by_text,
        }
    }
}
