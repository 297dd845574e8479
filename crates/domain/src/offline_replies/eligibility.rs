//! Decides whether customer texts are enabled and which numbers are eligible.

use crate::delivery::DeliveryReason;
use crate::phone::{Country, PhoneNumber, extract_number};
use crate::settings::{CustomerTexts, NotificationSettings};
use crate::team::recipient::Recipient;

/// How the notifier can text customers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum SenderKind {
    /// Only displays texts, for trying Deskbell out.
    Simulated,
    /// Can't receive replies, even STOP. An example is an alphanumeric sender ID.
    OneWay,
    /// Also receives texts.
    TwoWay,
}

crate::stable_names!(SenderKind { Simulated = "simulated", OneWay = "one_way", TwoWay = "two_way" });

/// Who a notifier with a mail server can email.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum EmailAudience {
    /// Staff only, because customer links wouldn't work.
    Recipients,
    Everyone,
}

crate::stable_names!(EmailAudience { Recipients = "mail_to_recipients", Everyone = "mail_to_everybody" });

/// The inputs that decide whether a customer is texted or emailed, apart from opt-outs and limits.
#[derive(Clone, Copy, Debug)]
pub struct OfflineReplyPolicy<'a> {
    pub settings: &'a NotificationSettings,
    /// Applies if the settings have no country.
    pub default_country: Country,
    /// None while no notifier can text customers.
    pub sender: Option<SenderKind>,
    /// None while no notifier has a mail server.
    pub email: Option<EmailAudience>,
    /// Staff numbers are never texted as customers, since texts from them are treated as staff replies.
    pub recipients: &'a [Recipient],
}

impl OfflineReplyPolicy<'_> {
    pub fn country(&self) -> Country {
        self.settings.country.unwrap_or(self.default_country)
    }

    pub fn texts_enabled(&self) -> bool {
        let texts = &self.settings.customer_texts;
        self.sender.is_some() && self.settings.enabled && texts.enabled && texts.daily_cap_segments > 0
    }

    /// Whether carriers require the URLs of terms and a privacy policy, and the business hasn't entered them.
    pub fn lacks_terms(&self) -> bool {
        CustomerTexts::requires_terms_in(self.country()) && self.settings.customer_texts.terms().is_none()
    }

    /// Whether the widget and calls may offer texts.
    pub fn asks_for_consent(&self) -> bool {
        self.texts_enabled() && !self.lacks_terms()
    }

    /// The URLs of terms and privacy policy, if they must be shown under the phone number field.
    pub fn terms_to_show(&self) -> Option<(&str, &str)> {
        let must_show = self.texts_enabled() && CustomerTexts::requires_terms_in(self.country());
        if must_show { self.settings.customer_texts.terms() } else { None }
    }

    /// The number to text, from input such as "(415) 555-0101, after five", or why there is none.
    pub fn textable_number(&self, typed: Option<&str>) -> Result<PhoneNumber, DeliveryReason> {
        let country = self.country();
        let first = typed.and_then(|typed| extract_number(typed, country)).ok_or(DeliveryReason::NoNumber)?;
        if !self.texts_enabled() {
            return Err(DeliveryReason::CustomerTextsOff);
        }

        let number = PhoneNumber::parse(&first, country).ok().filter(PhoneNumber::may_be_mobile);
        let number = number.ok_or(DeliveryReason::NotTextable)?;

        let mut allowed = self.settings.customer_texts.countries.iter().chain([&country]);
        if !allowed.any(|country| number.may_be_in(*country)) {
            return Err(DeliveryReason::Country);
        }
        if self.recipients.iter().any(|recipient| recipient.phone == number) {
            return Err(DeliveryReason::OwnNumber);
        }

        Ok(number)
    }
}
