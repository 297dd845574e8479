//! One versioned body for both GET and PUT.

use std::collections::BTreeSet;

use deskbell_domain::company::money::{Amount, AmountError, Currency, CurrencyError};
use deskbell_domain::company::opening_hours::{OpeningHours, QuietHours};
use deskbell_domain::company::time_zone::NamedTimeZone;
use deskbell_domain::conversations::urgency::UrgentWords;
use deskbell_domain::notices::kind::NoticeType;
use deskbell_domain::notices::wording::OtherScripts;
use deskbell_domain::phone::Country;
use deskbell_domain::reaching::CustomerTexts;
use deskbell_domain::settings::NotificationSettings;
use deskbell_http::Problem;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

/// Who is told what, when, and for how much.
#[derive(Deserialize, Serialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[schema(as = NotificationSettings)]
pub(crate) struct SettingsBody {
    /// Counts changes. Write back the one you have read: if somebody was faster, nothing is changed.
    #[validate(range(min = 0))]
    pub(crate) version: i64,
    /// Whether anybody is texted at all.
    enabled: bool,
    /// The company's name, as texts begin with it; 1 to 60 characters.
    business_name: String,
    /// Where the company is, as an IANA name: in this zone texts and the pages that they open say times. Absent: where the
    /// opening hours are, or else the country.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "America/New_York")]
    time_zone: Option<NamedTimeZone>,
    /// The zone in which times are said, wherever it is known from; absent: it is not, and they are said in UTC. What is written
    /// here is passed over.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "America/New_York")]
    local_time_zone: Option<NamedTimeZone>,
    /// The country (ISO 3166, two letters) of telephone numbers that are written without one. Absent: `DEFAULT_COUNTRY`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "US")]
    country: Option<Country>,
    /// The types that are switched on.
    types: BTreeSet<NoticeType>,
    /// Seconds in which a customer's further message can be read, until people are told of it; at most 3,600, and 30 if
    /// absent. Whoever answered last from their phone is told at once.
    #[serde(default = "customer_reply_after_s")]
    #[schema(example = 30)]
    customer_reply_after_s: u32,
    /// Seconds until an unanswered conversation counts as unassigned; 60 to 86,400.
    unassigned_after_s: u32,
    /// Words that make a message urgent, by language. While they are those of `default-urgent-words`, a new release brings
    /// its own.
    #[schema(value_type = std::collections::HashMap<String, Vec<String>>, example = json!({"en": ["burst pipe"], "es": ["fuga de gas"]}))]
    urgent_words: UrgentWords,
    /// What texts say of words that are not in the Latin script: `as_written`, which may take two segments, or `named` ("New
    /// chat in Arabic"), which takes one. `as_written` if absent.
    #[serde(default)]
    other_scripts: OtherScripts,
    /// Whether a visitor may mark a message as urgent.
    visitor_may_mark_urgent: bool,
    /// When nobody wants to be woken; urgent notices pass. Absent: never.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    quiet_hours: Option<QuietHours>,
    /// When the company is open. Absent: always.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    opening_hours: Option<OpeningHours>,
    /// Most segments sent in a day (UTC); at most 100,000.
    daily_cap_segments: u32,
    /// Texts to customers who have not seen an answer. Absent: they stay as they are.
    #[schema(nullable = false)]
    pub(crate) customer_texts: Option<CustomerTexts>,
    /// Whether customers whom no text reaches get the answer by mail. Absent: it stays as it is.
    #[schema(nullable = false)]
    pub(crate) mail_customers: Option<bool>,
    /// Whether somebody who texts the company is told "We have it", once a day. Absent: it stays as it is.
    #[schema(nullable = false)]
    pub(crate) acknowledge_texts: Option<bool>,
    /// Whether no customer is texted until terms and privacy policy are given, as in the United States and Canada. What is written
    /// here is passed over.
    #[serde(default)]
    needs_text_terms: bool,
    /// What a segment costs, from 0 to 1,000 with at most 6 digits behind the point; null: costs are not shown. At first
    /// what Twilio lists for a text within the United States, without the carriers' fees.
    #[serde(default)]
    #[schema(example = "0.0083")]
    price_per_segment: Option<String>,
    /// The currency of that price (ISO 4217); `USD` if absent.
    #[serde(default = "usd")]
    #[schema(example = "USD")]
    currency: String,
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
            mail_customers: Some(settings.mail_customers),
            acknowledge_texts: Some(settings.acknowledge_texts),
            needs_text_terms: CustomerTexts::need_terms_in(settings.country.unwrap_or(default_country)),
            price_per_segment: settings.price_per_segment.map(String::from),
            currency: settings.currency.into(),
        }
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
            mail_customers: body.mail_customers.unwrap_or(true),
            acknowledge_texts: body.acknowledge_texts.unwrap_or(true),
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
