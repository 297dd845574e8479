//! Decides whether customer texts are enabled and which numbers are eligible.

use serde::{Deserialize, Serialize};
use url::Url;

use super::EmailAudience;
use crate::delivery::DeliveryReason;
use crate::phone::{Country, PhoneNumber, extract_number};
use crate::settings::{InvalidSetting, NotificationSettings};
use crate::team::recipient::Recipient;

const COUNTRIES_MAX: usize = 50;
const DAILY_CAP_SEGMENTS_MAX: u32 = 10_000;
const URL_CHARS_MAX: usize = 500;

/// Settings for offline replies, which are texted to customers who haven't seen a reply in the chat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct CustomerTexts {
    /// Whether offline replies are sent by text.
    pub enabled: bool,
    /// Countries that can be texted in addition to the business's own, as up to 50 ISO 3166 codes.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub countries: Vec<Country>,
    /// The daily limit on SMS segments sent to customers, up to 10,000. Staff texts are counted separately.
    pub daily_cap_segments: u32,
    /// The URL of the business's terms of service. US and Canadian carriers require this link wherever a
    /// phone number is collected.
    pub terms_url: Option<String>,
    /// The URL of the business's privacy policy. The same carrier requirement applies as for `terms_url`.
    pub privacy_url: Option<String>,
}

impl Default for CustomerTexts {
    fn default() -> Self {
        Self {
            enabled: true,
            countries: Vec::new(),
            // Half is enough to text 32 customers three times, at up to three segments each.
            daily_cap_segments: 600,
            terms_url: None,
            privacy_url: None,
        }
    }
}

impl CustomerTexts {
    /// Whether businesses in `country` must link their terms and privacy policy before texting customers.
    pub fn requires_terms_in(country: Country) -> bool {
        matches!(country.code(), "US" | "CA")
    }

    fn terms(&self) -> Option<(&str, &str)> {
        self.terms_url.as_deref().zip(self.privacy_url.as_deref())
    }

    pub(crate) fn validate(&self) -> Result<(), InvalidSetting> {
        let reject = |field, expected: String| Err(InvalidSetting { field, expected });
        if self.countries.len() > COUNTRIES_MAX {
            return reject("customer_texts/countries", format!("{COUNTRIES_MAX} countries or fewer"));
        }
        if self.daily_cap_segments > DAILY_CAP_SEGMENTS_MAX {
            return reject("customer_texts/daily_cap_segments", format!("at most {DAILY_CAP_SEGMENTS_MAX}"));
        }
        let pages = [
            ("customer_texts/terms_url", &self.terms_url),
            ("customer_texts/privacy_url", &self.privacy_url),
        ];
        match pages.into_iter().find(|(_, url)| url.as_deref().is_some_and(|url| !is_web_url(url))) {
            Some((field, _)) => reject(field, "a URL starting with https://".to_owned()),
            None => Ok(()),
        }
    }
}

pub(crate) fn is_web_url(address: &str) -> bool {
    address.len() <= URL_CHARS_MAX
        && !address.contains(char::is_control)
        && Url::parse(address).is_ok_and(|url| matches!(url.scheme(), "http" | "https"))
}

/// How the notifier can text customers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SenderKind {
    /// Only displays texts, for trying Deskbell out.
    Simulated,
    /// Can't receive replies, even STOP. An example is an alphanumeric sender ID.
    OneWay,
    /// Also receives texts.
    TwoWay,
}

crate::stable_names!(SenderKind { Simulated = "simulated", OneWay = "one_way", TwoWay = "two_way" });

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
        let lacks_terms = CustomerTexts::requires_terms_in(self.country()) && texts.terms().is_none();
        self.sender.is_some()
            && self.settings.enabled
            && texts.enabled
            && texts.daily_cap_segments > 0
            && !lacks_terms
    }

    /// The URLs of terms and privacy policy, if they must be shown under the phone number field.
    pub fn terms_to_show(&self) -> Option<(&str, &str)> {
        self.settings
            .customer_texts
            .terms()
            .filter(|_| self.texts_enabled() && CustomerTexts::requires_terms_in(self.country()))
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
        let others = &self.settings.customer_texts.countries;
        if !number.country().is_some_and(|theirs| theirs == country || others.contains(&theirs)) {
            return Err(DeliveryReason::Country);
        }
        if self.recipients.iter().any(|recipient| recipient.phone == number) {
            return Err(DeliveryReason::OwnNumber);
        }
        Ok(number)
    }
}
