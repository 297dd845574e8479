//! Chooses an offline reply's channel: text if the customer's number is eligible, otherwise email.

use super::Texting;
use crate::conversations::Via;
use crate::conversations::body::mailable;
use crate::delivery::DeliveryReason;

/// Who a notifier with a mail server can email.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MailAudience {
    /// Staff only, because customer links wouldn't work.
    Recipients,
    Everybody,
}

crate::stable_names!(MailAudience { Recipients = "mail_to_recipients", Everybody = "mail_to_everybody" });

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Destination {
    pub via: Via,
    /// An E.164 number or email address.
    pub address: String,
}

impl Texting<'_> {
    pub fn mails(&self) -> bool {
        self.mail == Some(MailAudience::Everybody) && self.settings.enabled && self.settings.mail_customers
    }

    /// The normalized address the customer entered, or why it can't be emailed.
    pub fn mailbox(&self, typed: Option<&str>) -> Result<String, DeliveryReason> {
        mailable(typed.filter(|_| self.mails()).ok_or(DeliveryReason::MailOff)?)
            .ok_or(DeliveryReason::BadAddress)
    }

    /// The customer's usable number and address, for suppression lookups.
    pub fn addresses(&self, phone: Option<&str>, email: Option<&str>) -> Vec<String> {
        self.number(phone)
            .map(|number| number.as_e164().to_owned())
            .into_iter()
            .chain(self.mailbox(email))
            .collect()
    }

    /// `suppressed` lists numbers and addresses that must not be contacted, with reasons. The error refers to
    /// the number, or to the address if the customer left no number.
    pub fn destination(
        &self,
        phone: Option<&str>,
        email: Option<&str>,
        silenced: &[(String, DeliveryReason)],
    ) -> Result<Destination, DeliveryReason> {
        let unless_silenced =
            |via, address: String| match silenced.iter().find(|(known, _)| *known == address) {
                Some((_, reason)) => Err(*reason),
                None => Ok(Destination { via, address }),
            };
        let text =
            self.number(phone).and_then(|number| unless_silenced(Via::Text, number.as_e164().to_owned()));
        let mail = self.mailbox(email).and_then(|address| unless_silenced(Via::Mail, address));
        match (&text, &mail) {
            (Err(DeliveryReason::NoNumber), _) if email.is_none() => text,
            (Err(_), Ok(_)) | (Err(DeliveryReason::NoNumber), _) => mail,
            _ => text,
        }
    }
}
