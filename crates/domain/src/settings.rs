//! The owner's notification settings, stored as one JSON document.

use std::collections::BTreeSet;

use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use url::Url;

use crate::business::business_hours::{BusinessHours, QuietHours};
use crate::business::local_time::{BusinessClock, LocalDay};
use crate::business::sms_prices::{Amount, Currency};
use crate::business::time_zone::NamedTimeZone;
use crate::notice_kinds::NoticeType;
use crate::phone::Country;
use crate::routing::on_call::Rotation;
use crate::routing::{Group, Routing};
use crate::team::recipient::Recipient;
use crate::time::Timestamp;
use crate::urgent_keywords::UrgentKeywords;

pub const CUSTOMER_REPLY_AFTER_S_MAX: u32 = 3_600;
pub const UNASSIGNED_AFTER_S: std::ops::RangeInclusive<u32> = 60..=86_400;
pub const DAILY_CAP_SEGMENTS_MAX: u32 = 100_000;
/// In characters.
pub const BUSINESS_NAME_MAX: usize = 60;
const COUNTRIES_MAX: usize = 50;
const CUSTOMER_CAP_SEGMENTS_MAX: u32 = 10_000;
const URL_CHARS_MAX: usize = 500;

/// Twilio's list price in USD for a segment within the United States, without carrier fees.
const LIST_PRICE: Amount = Amount::from_millionths(8_300);

/// Unknown fields are ignored, because an earlier release may have stored them.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NotificationSettings {
    /// The main on/off switch for notifications.
    pub enabled: bool,
    /// The prefix of every text.
    pub business_name: String,
    /// `None` falls back to the business hours' time zone, then the country's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<NamedTimeZone>,
    /// For phone numbers without a country code; `None` uses the installation's default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub country: Option<Country>,
    pub types: BTreeSet<NoticeType>,
    /// How long a customer's reply may stay unread before recipients are notified.
    #[serde(default = "customer_reply_after_s")]
    pub customer_reply_after_s: u32,
    /// How long a customer may wait for a reply before the first reminder.
    pub unassigned_after_s: u32,
    /// Stored only if customized, so other installations pick up new defaults on upgrade.
    #[serde(default, skip_serializing_if = "UrgentKeywords::is_default")]
    pub urgent_words: UrgentKeywords,
    #[serde(default)]
    pub other_scripts: OtherScripts,
    pub visitor_may_mark_urgent: bool,
    /// Ignored by urgent notices.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quiet_hours: Option<QuietHours>,
    /// `None` means always open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub opening_hours: Option<BusinessHours>,
    /// Per day in the business's time zone.
    pub daily_cap_segments: u32,
    #[serde(default)]
    pub customer_texts: CustomerTexts,
    /// Whether US and Canadian customers must check a box to get texts. On for new installations.
    #[serde(default)]
    pub require_text_consent: bool,
    /// Whether to email replies to customers who can't be texted.
    #[serde(default = "on")]
    pub mail_customers: bool,
    /// Whether customers who text the business get an automatic acknowledgment.
    #[serde(default = "on")]
    pub acknowledge_texts: bool,
    /// Whether an admin has answered setup's questions about hours. "Always open" looks the same as no answer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub hours_confirmed: bool,
    /// `None` hides costs.
    #[serde(default = "list_price")]
    pub price_per_segment: Option<Amount>,
    #[serde(default = "list_currency")]
    pub currency: Currency,
    #[serde(default, skip_serializing_if = "Routing::is_default")]
    pub routing: Routing,
}

const fn on() -> bool {
    true
}

const fn customer_reply_after_s() -> u32 {
    30
}

fn list_price() -> Option<Amount> {
    Some(LIST_PRICE)
}

fn list_currency() -> Currency {
    Currency::USD
}

impl Default for NotificationSettings {
    fn default() -> Self {
        Self {
            enabled: true,
            business_name: "Deskbell".to_owned(),
            time_zone: None,
            country: None,
            types: NoticeType::ALL.into_iter().collect(),
            customer_reply_after_s: customer_reply_after_s(),
            unassigned_after_s: 300,
            urgent_words: UrgentKeywords::default(),
            other_scripts: OtherScripts::default(),
            visitor_may_mark_urgent: true,
            quiet_hours: None,
            opening_hours: None,
            daily_cap_segments: 500,
            customer_texts: CustomerTexts::default(),
            require_text_consent: false,
            mail_customers: true,
            acknowledge_texts: true,
            hours_confirmed: false,
            price_per_segment: list_price(),
            currency: list_currency(),
            routing: Routing::default(),
        }
    }
}

/// How text notifications handle non-Latin scripts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum OtherScripts {
    /// Send the original text in up to three segments, or four for an urgent chat.
    #[default]
    AsWritten,
    /// Send only the name of the script, in one segment.
    Named,
}

/// Settings for offline replies, which are texted to customers who haven't seen a reply in the chat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct CustomerTexts {
    /// Whether customers can be texted. In the US and Canada, the widget and calls don't ask for consent until
    /// `terms_url` and `privacy_url` are both set.
    pub enabled: bool,
    /// Countries that can be texted in addition to the business's own, as up to 50 ISO 3166 codes.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub countries: Vec<Country>,
    /// The daily limit on SMS segments sent to customers, up to 10,000. Half is reserved for replies. Staff texts
    /// are counted separately.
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

    pub(crate) fn terms(&self) -> Option<(&str, &str)> {
        self.terms_url.as_deref().zip(self.privacy_url.as_deref())
    }

    fn validate(&self) -> Result<(), InvalidSetting> {
        let reject = |field, expected: String| Err(InvalidSetting { field, expected });
        if self.countries.len() > COUNTRIES_MAX {
            return reject("customer_texts/countries", format!("{COUNTRIES_MAX} countries or fewer"));
        }
        if self.daily_cap_segments > CUSTOMER_CAP_SEGMENTS_MAX {
            return reject(
                "customer_texts/daily_cap_segments",
                format!("at most {CUSTOMER_CAP_SEGMENTS_MAX}"),
            );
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

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {expected}")]
pub struct InvalidSetting {
    pub field: &'static str,
    pub expected: String,
}

pub fn check_business_name(name: &str) -> Result<(), InvalidSetting> {
    let name = name.trim();
    if (1..=BUSINESS_NAME_MAX).contains(&name.chars().count()) && !name.chars().any(char::is_control) {
        return Ok(());
    }
    let expected = format!("1 to {BUSINESS_NAME_MAX} characters on one line");
    Err(InvalidSetting { field: "business_name", expected })
}

impl NotificationSettings {
    pub fn validate(&self) -> Result<(), InvalidSetting> {
        let reject = |field, expected: String| Err(InvalidSetting { field, expected });
        check_business_name(&self.business_name)?;
        if self.customer_reply_after_s > CUSTOMER_REPLY_AFTER_S_MAX {
            return reject("customer_reply_after_s", format!("at most {CUSTOMER_REPLY_AFTER_S_MAX} seconds"));
        }
        if !UNASSIGNED_AFTER_S.contains(&self.unassigned_after_s) {
            let min = UNASSIGNED_AFTER_S.start();
            let max = UNASSIGNED_AFTER_S.end();
            return reject("unassigned_after_s", format!("{min} to {max} seconds"));
        }
        if self.daily_cap_segments > DAILY_CAP_SEGMENTS_MAX {
            return reject("daily_cap_segments", format!("at most {DAILY_CAP_SEGMENTS_MAX}"));
        }
        self.customer_texts.validate()
    }

    /// `default_country` applies if the settings have none.
    pub fn clock(&self, default_country: Country, now: Timestamp) -> BusinessClock {
        BusinessClock::new(self.local_time_zone(), self.country.unwrap_or(default_country), now)
    }

    /// `None` if no one is on call for the group.
    pub fn rotation<'a>(&self, group: &Group, recipients: &'a [Recipient]) -> Option<Rotation<'a>> {
        Rotation::new(group, recipients, self.local_time_zone(), self.opening_hours.is_some())
    }

    pub fn day_at(&self, at: Timestamp) -> LocalDay {
        LocalDay::at(at, &self.local_time_zone())
    }

    pub fn known_time_zone(&self) -> Option<NamedTimeZone> {
        let from_hours = || self.opening_hours.as_ref()?.time_zone().parse().ok();
        let from_country = || NamedTimeZone::for_country(self.country?);
        self.time_zone.clone().or_else(from_hours).or_else(from_country)
    }

    /// Falls back to UTC.
    pub fn local_time_zone(&self) -> TimeZone {
        self.known_time_zone().map_or(TimeZone::UTC, TimeZone::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn defaults_are_valid_and_round_trip_through_json() {
        let settings = NotificationSettings::default();
        settings.validate().unwrap();
        let json = serde_json::to_string(&settings).unwrap();
        assert_eq!(serde_json::from_str::<NotificationSettings>(&json).unwrap(), settings);
    }

    #[test]
    fn settings_from_earlier_releases_deserialize() {
        let mut stored = serde_json::to_value(NotificationSettings::default()).unwrap();
        let fields = stored.as_object_mut().unwrap();
        fields.remove("price_per_segment");
        fields.remove("currency");
        fields.insert("retired".to_owned(), true.into());
        let read: NotificationSettings = serde_json::from_value(stored.clone()).unwrap();
        assert_eq!(read, NotificationSettings::default());
        stored["price_per_segment"] = serde_json::Value::Null;
        let read: NotificationSettings = serde_json::from_value(stored).unwrap();
        assert_eq!(read.price_per_segment, None, "explicit null hides costs");
    }

    #[test]
    fn validation_error_names_field() {
        let with = |change: fn(&mut NotificationSettings)| {
            let mut settings = NotificationSettings::default();
            change(&mut settings);
            settings.validate().unwrap_err().field
        };
        assert_eq!(with(|s| s.business_name = " ".into()), "business_name");
        assert_eq!(with(|s| s.business_name = "a\nb".into()), "business_name");
        assert_eq!(with(|s| s.customer_reply_after_s = 3_601), "customer_reply_after_s");
        assert_eq!(with(|s| s.unassigned_after_s = 59), "unassigned_after_s");
        assert_eq!(with(|s| s.daily_cap_segments = 100_001), "daily_cap_segments");
    }

    #[test]
    fn time_zone_falls_back_to_hours_then_country_then_utc() {
        let mut settings = NotificationSettings::default();
        assert_eq!(settings.local_time_zone(), TimeZone::UTC);
        settings.country = Some("GB".parse().unwrap());
        assert_eq!(settings.local_time_zone().iana_name(), Some("Europe/London"));
        let hours =
            r#"{"time_zone": "Europe/Berlin", "weekly": {"monday": [{"from": "08:00", "to": "12:00"}]}}"#;
        settings.opening_hours = Some(serde_json::from_str(hours).unwrap());
        assert_eq!(settings.local_time_zone().iana_name(), Some("Europe/Berlin"));
        settings.time_zone = Some("America/Denver".parse().unwrap());
        assert_eq!(settings.local_time_zone().iana_name(), Some("America/Denver"));
    }
}
