//! Chooses an answer's channel: a text if the customer's number may get one, otherwise a mail.

use super::Texting;
use crate::conversations::Via;
use crate::conversations::body::mailable;
use crate::delivery::DeliveryReason;

/// Whom a notifier with a mail server can write to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MailAudience {
    /// Not customers: their links would not work.
    Recipients,
    Everybody,
}

crate::stable_names!(MailAudience { Recipients = "mail_to_recipients", Everybody = "mail_to_everybody" });

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Destination {
    pub via: Via,
    /// E.164, or a mail address.
    pub address: String,
}

impl Texting<'_> {
    pub fn mails(&self) -> bool {
        self.mail == Some(MailAudience::Everybody) && self.settings.enabled && self.settings.mail_customers
    }

    /// The address to mail, from what the customer typed, or why there is none.
    pub fn mailbox(&self, typed: Option<&str>) -> Result<String, DeliveryReason> {
        mailable(typed.filter(|_| self.mails()).ok_or(DeliveryReason::MailOff)?)
            .ok_or(DeliveryReason::BadAddress)
    }

    /// The customer's usable number and address, to look up whether they are silenced.
    pub fn addresses(&self, phone: Option<&str>, email: Option<&str>) -> Vec<String> {
        self.number(phone)
            .map(|number| number.as_e164().to_owned())
            .into_iter()
            .chain(self.mailbox(email))
            .collect()
    }

    /// `silenced` lists the numbers and addresses that get nothing, each with its reason. The error is about the
    /// number, or about the address if the customer left no number.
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
