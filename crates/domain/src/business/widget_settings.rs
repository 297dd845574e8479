//! The widget's settings: which websites may embed it, and how it looks.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use url::Url;

use super::hidden_pages::PagePattern;
use crate::phone::{Country, PhoneNumber, extract_number};

pub const ORIGINS_MAX: usize = 50;
/// In characters.
pub const GREETING_MAX: usize = 200;
const LABEL_CHARS_MAX: usize = 40;
const HIDDEN_ON_MAX: usize = 50;
/// Leaves room for a note after the number, such as staffed hours.
const PHONE_CHARS_MAX: usize = 100;
const ORIGIN_CHARS_MAX: usize = 255;
const LOCALE_CHARS_MAX: usize = 35;

/// An origin as browsers serialize it: scheme, host, and any non-default port. In an allowlist,
/// `https://*.example.com` matches every subdomain of `example.com`, but not `example.com` itself.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct WebOrigin(String);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a URL without a path, such as https://www.example.com, or https://*.example.com for all subdomains")]
pub struct WebOriginError;

impl WebOrigin {
    pub fn from_page_url(address: &str) -> Result<Self, WebOriginError> {
        // Room for any host. International ones take quadratic time to parse.
        let address = &address[..address.floor_char_boundary(512)];
        Self::from_url(&Url::parse(address).map_err(|_| WebOriginError)?)
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    fn from_url(url: &Url) -> Result<Self, WebOriginError> {
        // A URL's host may contain quotes and the like, which would be unsafe in HTML or a header.
        let is_name = |c: char| c.is_ascii_alphanumeric() || ".-_:[]".contains(c);
        let is_site = matches!(url.scheme(), "http" | "https")
            && url.host_str().is_some_and(|host| host.chars().all(is_name));
        let origin = url.origin().ascii_serialization();
        if is_site && origin.len() <= ORIGIN_CHARS_MAX { Ok(Self(origin)) } else { Err(WebOriginError) }
    }
}

/// Rejects a path: it would suggest a restriction to certain pages, and browsers only send the origin.
impl FromStr for WebOrigin {
    type Err = WebOriginError;

    fn from_str(text: &str) -> Result<Self, WebOriginError> {
        if let Some((scheme, parent)) = text.split_once("://*.") {
            let parent: Self = format!("{scheme}://{parent}").parse()?;
            // Rejects wildcards over a top-level domain, such as `*.com`.
            let is_domain = parent.0.contains('.') && !parent.0.contains('*');
            return if is_domain {
                Ok(Self(parent.0.replacen("://", "://*.", 1)))
            } else {
                Err(WebOriginError)
            };
        }

        let url = Url::parse(text.trim()).map_err(|_| WebOriginError)?;
        let is_bare = url.path() == "/"
            && url.query().is_none()
            && url.fragment().is_none()
            && url.username().is_empty()
            && url.password().is_none();
        if is_bare { Self::from_url(&url) } else { Err(WebOriginError) }
    }
}

impl fmt::Display for WebOrigin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl TryFrom<String> for WebOrigin {
    type Error = WebOriginError;

    fn try_from(text: String) -> Result<Self, WebOriginError> {
        text.parse()
    }
}

impl From<WebOrigin> for String {
    fn from(origin: WebOrigin) -> Self {
        origin.0
    }
}

/// Stored as one JSON document. Unknown fields are ignored, because an earlier release may have stored them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WidgetSettings {
    /// Websites that may embed the widget, in addition to `ALLOWED_ORIGINS`.
    #[serde(default)]
    pub allowed_origins: Vec<WebOrigin>,
    /// Free text with the number that customers call in an emergency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub emergency_phone: Option<String>,
    #[serde(default)]
    pub widget: WidgetAppearance,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WidgetAppearance {
    /// The accent color, as `#rrggbb`.
    pub colour: String,
    pub position: WidgetPosition,
    /// Shown before the customer has written; `None` uses the widget's default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub greeting: Option<String>,
    /// `None` uses the page's language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub locale: Option<String>,
    /// Whether to ask for the customer's name and number before their first message instead of after.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub contact_first: bool,
    /// Short text next to the launcher.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// Pages where the launcher is hidden.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hidden_on: Vec<PagePattern>,
    /// Whether customer attachments are disabled.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub refuses_files: bool,
}

/// The chat widget's position on the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum WidgetPosition {
    /// Bottom left.
    Left,
    /// Bottom right.
    Right,
    /// Bottom right, or bottom left in right-to-left languages.
    End,
}

crate::stable_names!(WidgetPosition { Left = "left", Right = "right", End = "end" });

impl Default for WidgetAppearance {
    fn default() -> Self {
        Self {
            colour: "#0f6b66".to_owned(),
            position: WidgetPosition::End,
            greeting: None,
            locale: None,
            contact_first: false,
            label: None,
            hidden_on: Vec::new(),
            refuses_files: false,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {expected}")]
pub struct WidgetSettingsError {
    /// The field's slash-separated path.
    pub field: &'static str,
    pub expected: String,
}

impl WidgetSettings {
    /// The emergency number as people in `country` write it. A foreign number, or one with words, stays as typed.
    pub fn emergency_phone_text(&self, country: Country) -> Option<String> {
        let typed = self.emergency_phone.as_ref()?;
        match PhoneNumber::parse(typed, country) {
            Ok(number) if number.country() == Some(country) => Some(number.national()),
            _ => Some(typed.clone()),
        }
    }

    pub fn validate(&self) -> Result<(), WidgetSettingsError> {
        let reject = |field, expected: String| Err(WidgetSettingsError { field, expected });
        if self.allowed_origins.len() > ORIGINS_MAX {
            return reject("allowed_origins", format!("{ORIGINS_MAX} websites or fewer"));
        }
        // The country is stored elsewhere, but is not needed to check that the text contains a number.
        if self.emergency_phone.as_ref().is_some_and(|text| !is_phone(text)) {
            let expected = format!("a phone number customers can call, up to {PHONE_CHARS_MAX} characters");
            return reject("emergency_phone", expected);
        }

        let WidgetAppearance { colour: color, greeting, locale, label, hidden_on, .. } = &self.widget;
        if !is_color(color) {
            return reject("widget/colour", "a hex color in #rrggbb format".to_owned());
        }

        let is_greeting = |text: &String| {
            !text.trim().is_empty()
                && text.chars().count() <= GREETING_MAX
                && !text.chars().any(|c| c.is_control() && c != '\n')
        };
        if greeting.as_ref().is_some_and(|text| !is_greeting(text)) {
            return reject("widget/greeting", format!("1 to {GREETING_MAX} characters"));
        }
        if locale.as_ref().is_some_and(|tag| !is_language_tag(tag)) {
            return reject("widget/locale", "a language tag such as en or pt-BR".to_owned());
        }

        let is_label =
            |text: &str| text.chars().count() <= LABEL_CHARS_MAX && !text.chars().any(char::is_control);
        if label.as_deref().is_some_and(|text| !is_label(text)) {
            return reject("widget/label", format!("a single line of up to {LABEL_CHARS_MAX} characters"));
        }
        if hidden_on.len() > HIDDEN_ON_MAX {
            return reject("widget/hidden_on", format!("{HIDDEN_ON_MAX} pages or fewer"));
        }

        Ok(())
    }
}

fn is_phone(text: &str) -> bool {
    text.chars().count() <= PHONE_CHARS_MAX
        && !text.chars().any(char::is_control)
        && extract_number(text, Country::default()).is_some()
}

fn is_color(text: &str) -> bool {
    text.strip_prefix('#')
        .is_some_and(|digits| digits.len() == 6 && digits.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

/// Checks the shape only (RFC 5646).
fn is_language_tag(tag: &str) -> bool {
    let mut parts = tag.split('-');
    let is_language =
        |part: &str| (2..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphabetic());
    let is_part =
        |part: &str| (1..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
    tag.len() <= LOCALE_CHARS_MAX && parts.next().is_some_and(is_language) && parts.all(is_part)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn emergency_number_is_shown_as_people_write_it() {
        for (typed, country, shown) in [
            ("+14155552671", "US", "(415) 555-2671"),
            ("4155552671", "US", "(415) 555-2671"),
            ("+493012345678", "DE", "030 12345678"),
            ("+49 30 12345678", "US", "+49 30 12345678"),
            ("4155552671 ext. 2", "US", "4155552671 ext. 2"),
            ("24/7 415 555 2671", "US", "24/7 415 555 2671"),
        ] {
            let site =
                WidgetSettings { emergency_phone: Some(typed.to_owned()), ..WidgetSettings::default() };
            assert_eq!(site.emergency_phone_text(country.parse().unwrap()).as_deref(), Some(shown));
        }
    }

    #[test]
    fn origin_is_normalized_to_browser_form() {
        for (input, origin) in [
            ("https://www.example.com", "https://www.example.com"),
            (" HTTPS://WWW.Example.com:443/ ", "https://www.example.com"),
            ("http://localhost:3000", "http://localhost:3000"),
            ("https://bücher.example", "https://xn--bcher-kva.example"),
            ("https://*.Example.com/", "https://*.example.com"),
        ] {
            assert_eq!(input.parse::<WebOrigin>().unwrap().as_str(), origin, "{input}");
        }
        for invalid in [
            "",
            "*",
            "null",
            "www.example.com",
            "https://",
            "https://example.com/shop",
            "https://example.com?a",
            "https://a@example.com",
            "javascript:alert(1)",
            "file:///etc",
            "ftp://example.com",
            "https://*.com",
            "https://*",
            "https://www.*.example.com",
            "https://*.*.example.com",
            "https://*example.com",
        ] {
            assert_eq!(invalid.parse::<WebOrigin>(), Err(WebOriginError), "{invalid:?}");
        }
        assert_eq!(
            WebOrigin::from_page_url("https://example.com/shop?a=1#b").unwrap().as_str(),
            "https://example.com"
        );
        assert_eq!(WebOrigin::from_page_url("about:blank"), Err(WebOriginError));
        assert_eq!(
            WebOrigin::from_page_url("https://*.example.com"),
            Err(WebOriginError),
            "a wildcard isn't a page URL"
        );
    }

    #[test]
    fn validation_error_names_field() {
        let with = |change: fn(&mut WidgetSettings)| {
            let mut settings = WidgetSettings::default();
            change(&mut settings);
            settings.validate().map_err(|error| error.field)
        };
        assert_eq!(with(|_| ()), Ok(()));
        assert_eq!(with(|s| s.widget.greeting = Some("¡Hola!\nWe answer fast.".into())), Ok(()));
        assert_eq!(with(|s| s.widget.locale = Some("pt-BR".into())), Ok(()));
        let origin: WebOrigin = "https://example.com".parse().unwrap();
        let mut many = WidgetSettings { allowed_origins: vec![origin; 51], ..WidgetSettings::default() };
        assert_eq!(many.validate().unwrap_err().field, "allowed_origins");
        many.allowed_origins.pop();
        assert_eq!(many.validate(), Ok(()));
        for color in ["", "red", "#fff", "#12345g", "#0f6b66;"] {
            let mut settings = WidgetSettings::default();
            settings.widget.colour = color.to_owned();
            assert_eq!(settings.validate().unwrap_err().field, "widget/colour", "{color}");
        }
        for (phone, expected_result) in [
            ("(415) 555-2671", Ok(())),
            ("0800 123 456 (day and night)", Ok(())),
            ("(415) 555-2671, day and night, ask for Dana", Ok(())),
            ("call me", Err("emergency_phone")),
            ("911", Err("emergency_phone")),
            ("415 555 2671\n", Err("emergency_phone")),
        ] {
            let settings =
                WidgetSettings { emergency_phone: Some(phone.to_owned()), ..WidgetSettings::default() };
            assert_eq!(settings.validate().map_err(|error| error.field), expected_result, "{phone}");
        }
        assert_eq!(with(|s| s.widget.greeting = Some(" ".into())), Err("widget/greeting"));
        assert_eq!(with(|s| s.widget.greeting = Some("x".repeat(201))), Err("widget/greeting"));
        assert_eq!(with(|s| s.widget.label = Some("x".repeat(41))), Err("widget/label"));
        assert_eq!(with(|s| s.widget.label = Some("a\nb".into())), Err("widget/label"));
        assert_eq!(with(|s| s.widget.hidden_on = vec!["/a".parse().unwrap(); 51]), Err("widget/hidden_on"));
        for locale in ["", "e", "en_US", "en-", "-en", "\"><script>"] {
            let mut settings = WidgetSettings::default();
            settings.widget.locale = Some(locale.to_owned());
            assert_eq!(settings.validate().unwrap_err().field, "widget/locale", "{locale}");
        }
    }

    #[test]
    fn unknown_fields_are_ignored() {
        let stored = serde_json::json!({ "allowed_origins": ["https://example.com"], "new": 1 });
        let settings: WidgetSettings = serde_json::from_value(stored).unwrap();
        assert_eq!((settings.allowed_origins.len(), settings.widget), (1, WidgetAppearance::default()));
    }

    proptest! {
        #[test]
        fn parsed_origin_round_trips_and_is_html_safe(text in "(?s)(https?://)?.{0,40}") {
            if let Ok(origin) = text.parse::<WebOrigin>() {
                prop_assert_eq!(origin.as_str().parse::<WebOrigin>(), Ok(origin.clone()));
                prop_assert!(!origin.as_str().contains(['"', '<', '>', ' ', '\'']), "{}", origin);
            }
        }
    }
}
