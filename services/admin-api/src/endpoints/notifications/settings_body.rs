//! One versioned body for GET and PUT. A PATCH is merged into it.

use std::collections::BTreeSet;

use deskbell_domain::business::business_hours::{BusinessHours, QuietHours};
use deskbell_domain::business::sms_prices::{Amount, AmountError, Currency, CurrencyError};
use deskbell_domain::business::time_zone::NamedTimeZone;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::{CustomerTexts, NotificationSettings, OtherScripts};
use deskbell_domain::urgent_keywords::UrgentKeywords;
use deskbell_http::{Patchable, Problem};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

/// The business's notification types, schedules, and limits.
#[derive(Deserialize, Serialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[schema(as = NotificationSettings)]
pub(crate) struct SettingsBody {
    /// The version of these settings. When updating, send the version you last retrieved. If the settings
    /// have changed since then, the request returns 409 and nothing is saved.
    #[validate(range(min = 0))]
    pub(crate) version: i64,
    /// The main switch. If `false`, your team gets no chat notifications on any channel, customers get no texts or
    /// emails, and incoming calls ring no one. Tests and some system alerts are still sent.
    enabled: bool,
    /// The business name shown at the start of each text, 1 to 60 characters.
    business_name: String,
    /// The business's IANA time zone, used for times in texts, shift changes, daily limits, and holding customer
    /// texts overnight. Defaults to that of the business hours, then to that of `country` if it has one main zone.
    /// The US and Canada don't.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "America/New_York")]
    time_zone: Option<NamedTimeZone>,
    /// The time zone in effect after defaults are applied. If there's none, times are shown in UTC.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(read_only, value_type = Option<String>, example = "America/New_York")]
    local_time_zone: Option<NamedTimeZone>,
    /// The two-letter ISO 3166 country for phone numbers entered without a country code. Defaults to
    /// `DEFAULT_COUNTRY`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "US")]
    country: Option<Country>,
    /// The enabled notification types.
    types: BTreeSet<NoticeType>,
    /// How long a customer's reply can stay unread before whoever handles the chat is notified, in seconds, up to
    /// 3,600. Defaults to 30. Someone who replied from their phone in the last 30 minutes is notified immediately.
    #[serde(default = "customer_reply_after_s")]
    #[schema(example = 30)]
    customer_reply_after_s: u32,
    /// How long a customer waits for a reply before the first `unassigned_chat` reminder, from 60 to 86,400
    /// seconds.
    unassigned_after_s: u32,
    /// Keywords that mark a message as urgent, by language. Each list replaces the built-in one, so include the
    /// keywords that you want to keep. While they match `GET /api/v1/notifications/default-urgent-keywords`, each
    /// release updates them.
    #[schema(value_type = std::collections::HashMap<String, Vec<String>>, example = json!({"en": ["burst pipe"], "es": ["fuga de gas"]}))]
    urgent_words: UrgentKeywords,
    /// How texts show messages in non-Latin scripts. `as_written` (the default) quotes the message in up to three
    /// segments, or four if it's urgent. `named` uses a description such as "New chat in Arabic", which takes one.
    #[serde(default)]
    other_scripts: OtherScripts,
    /// Whether customers can mark a message as urgent.
    visitor_may_mark_urgent: bool,
    /// The business's quiet hours. Urgent notifications are still sent. Null means no quiet hours.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    quiet_hours: Option<QuietHours>,
    /// The business hours. Null means always open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    opening_hours: Option<BusinessHours>,
    /// The daily limit on SMS segments sent to recipients, up to 100,000. Resets at midnight in the business's time
    /// zone. Unless it's 0, emergencies are texted even over the limit, in up to 432 more segments per recipient.
    daily_cap_segments: u32,
    /// Settings for texting replies to customers who haven't seen them. Unchanged if omitted.
    #[schema(nullable = false)]
    pub(crate) customer_texts: Option<CustomerTexts>,
    /// Whether the chat widget shows a checkbox that customers must check to get texts. It applies only if
    /// `needs_text_terms` is true. Unchanged if omitted.
    #[schema(nullable = false)]
    pub(crate) require_text_consent: Option<bool>,
    /// Whether to email replies to customers who can't be reached by text. Unchanged if omitted.
    #[schema(nullable = false)]
    pub(crate) mail_customers: Option<bool>,
    /// Whether customers who text the business get an automatic confirmation, at most once a day. Unchanged
    /// if omitted.
    #[schema(nullable = false)]
    pub(crate) acknowledge_texts: Option<bool>,
    /// Whether setup's Hours step is complete, so that it no longer suggests hours. Unchanged if omitted.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(crate) hours_confirmed: Option<bool>,
    /// Whether you must provide terms and a privacy policy before texting customers, as in the United States
    /// and Canada.
    #[serde(default)]
    #[schema(read_only)]
    needs_text_terms: bool,
    /// The price per SMS segment, from 0 to 1,000 with up to 6 decimal places. Set to null to hide costs. The
    /// initial value is Twilio's list price for a US text, excluding carrier fees.
    #[serde(default)]
    #[schema(example = "0.0083")]
    price_per_segment: Option<String>,
    /// The ISO 4217 currency of `price_per_segment`. Defaults to `USD`.
    #[serde(default = "usd")]
    #[schema(example = "USD")]
    currency: String,
}

impl Patchable for SettingsBody {
    const UNCHANGED_IF_OMITTED: &[&str] =
        &["customer_texts", "require_text_consent", "mail_customers", "acknowledge_texts", "hours_confirmed"];
}

fn customer_reply_after_s() -> u32 {
    NotificationSettings::default().customer_reply_after_s
}

fn usd() -> String {
    Currency::USD.into()
}

impl SettingsBody {
    pub(crate) fn new(settings: NotificationSettings, version: i64, default_country: Country) -> Self {
        let local_time_zone = settings.known_time_zone();
        Self {
            version,
            enabled: settings.enabled,
            business_name: settings.business_name,
            time_zone: settings.time_zone,
            local_time_zone,
            country: settings.country,
            types: settings.types,
            customer_reply_after_s: settings.customer_reply_after_s,
            unassigned_after_s: settings.unassigned_after_s,
            urgent_words: settings.urgent_words,
            other_scripts: settings.other_scripts,
            visitor_may_mark_urgent: settings.visitor_may_mark_urgent,
            quiet_hours: settings.quiet_hours,
            opening_hours: settings.opening_hours,
            daily_cap_segments: settings.daily_cap_segments,
            customer_texts: Some(settings.customer_texts),
            require_text_consent: Some(settings.require_text_consent),
            mail_customers: Some(settings.mail_customers),
            acknowledge_texts: Some(settings.acknowledge_texts),
            hours_confirmed: settings.hours_confirmed.then_some(true),
            needs_text_terms: CustomerTexts::requires_terms_in(settings.country.unwrap_or(default_country)),
            price_per_segment: settings.price_per_segment.map(String::from),
            currency: settings.currency.into(),
        }
    }

    /// A computed field may be sent back as it is, but changing it would have no effect.
    pub(super) fn check_read_only_fields(&self, current: &Self) -> Result<(), Problem> {
        // An outdated copy differs through no fault of its sender, and is rejected as a conflict.
        if self.version != current.version {
            return Ok(());
        }

        if self.local_time_zone != current.local_time_zone {
            return Err(Problem::invalid_field("/local_time_zone", "is read-only. Set time_zone instead"));
        }
        if self.needs_text_terms != current.needs_text_terms {
            return Err(Problem::invalid_field("/needs_text_terms", "is read-only. It depends on country"));
        }
        Ok(())
    }
}

impl TryFrom<SettingsBody> for NotificationSettings {
    type Error = Problem;

    fn try_from(body: SettingsBody) -> Result<Self, Problem> {
        let settings = Self {
            enabled: body.enabled,
            business_name: body.business_name.trim().to_owned(),
            time_zone: body.time_zone,
            country: body.country,
            types: body.types,
            customer_reply_after_s: body.customer_reply_after_s,
            unassigned_after_s: body.unassigned_after_s,
            urgent_words: body.urgent_words,
            other_scripts: body.other_scripts,
            visitor_may_mark_urgent: body.visitor_may_mark_urgent,
            quiet_hours: body.quiet_hours,
            opening_hours: body.opening_hours,
            daily_cap_segments: body.daily_cap_segments,
            customer_texts: body.customer_texts.unwrap_or_default(),
            require_text_consent: body.require_text_consent.unwrap_or_default(),
            mail_customers: body.mail_customers.unwrap_or(true),
            acknowledge_texts: body.acknowledge_texts.unwrap_or(true),
            hours_confirmed: body.hours_confirmed.unwrap_or_default(),
            price_per_segment: body.price_per_segment.as_deref().map(price).transpose()?,
            currency: body.currency.parse().map_err(|error: CurrencyError| {
                Problem::invalid_field("/currency", format!("must be {error}"))
            })?,
            routing: deskbell_domain::routing::Routing::default(),
        };

        match settings.validate() {
            Ok(()) => Ok(settings),
            Err(error) => Err(Problem::invalid_field(
                format!("/{}", error.field),
                format!("must be {}", error.expected),
            )),
        }
    }
}

fn price(text: &str) -> Result<Amount, Problem> {
    text.trim().parse().map_err(|error: AmountError| {
        Problem::invalid_field("/price_per_segment", format!("must be {error}"))
    })
}
