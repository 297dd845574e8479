//! One versioned body for GET, PUT, and PATCH.

use std::fmt::Display;
use std::str::FromStr;

use deskbell_domain::business::widget_settings::{WidgetAppearance, WidgetPosition, WidgetSettings};
use deskbell_domain::settings::check_business_name;
use deskbell_http::{Patchable, Problem};
use deskbell_store::model::widget_settings::VersionedWidgetSettings;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

/// Chat widget settings.
#[derive(Deserialize, Serialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[schema(as = WidgetSettings)]
pub(crate) struct WidgetSettingsBody {
    /// The version of these settings. When updating, send the version you last retrieved. If the settings
    /// have changed since then, the request returns 409 and nothing is saved.
    #[validate(range(min = 0))]
    pub(crate) version: i64,
    /// The business name shown to customers and at the start of each text, 1 to 60 characters.
    business_name: String,
    /// Up to 50 origins that can embed the widget, in addition to those in `ALLOWED_ORIGINS`.
    #[schema(example = json!(["https://www.example.com"]))]
    allowed_origins: Vec<String>,
    /// The number customers can call in an emergency, formatted for display. If null, no number is shown.
    #[serde(default)]
    #[schema(example = "(415) 555-2671")]
    emergency_phone: Option<String>,
    widget: AppearanceBody,
}

impl Patchable for WidgetSettingsBody {
    const UNCHANGED_IF_OMITTED: &[&str] = &[];
}

/// The widget's appearance and behavior.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = WidgetAppearance)]
struct AppearanceBody {
    /// The accent color.
    #[schema(example = "#0f6b66")]
    colour: String,
    position: WidgetPosition,
    /// The greeting shown before the customer's first message, up to 200 characters. If null, the default
    /// greeting is used.
    #[serde(default)]
    greeting: Option<String>,
    /// The widget's language tag. If null, the widget uses the page's language.
    #[serde(default)]
    #[schema(example = "en")]
    locale: Option<String>,
    /// Whether to ask for the customer's name and phone number before their first message rather than after
    /// it. Defaults to `false`.
    #[serde(default)]
    contact_first: bool,
    /// The label next to the chat button, up to 40 characters. If null, no label is shown.
    #[serde(default)]
    #[schema(example = "Ask us anything")]
    label: Option<String>,
    /// Up to 50 paths where the chat button is hidden, on every website. Only the path of a full URL is kept. Each
    /// entry also matches its subpages, except `/`, which matches only the home page. Use `*` as a wildcard.
    #[serde(default)]
    #[schema(example = json!(["/checkout"]))]
    hidden_on: Vec<String>,
    /// Whether customers can send photos, PDFs, and voice messages. Defaults to `true`.
    #[serde(default = "default_files_allowed")]
    files_allowed: bool,
}

const fn default_files_allowed() -> bool {
    true
}

impl From<VersionedWidgetSettings> for WidgetSettingsBody {
    fn from(VersionedWidgetSettings { business_name, settings, version }: VersionedWidgetSettings) -> Self {
        let WidgetAppearance {
            colour,
            position,
            greeting,
            locale,
            contact_first,
            label,
            hidden_on,
            refuses_files,
        } = settings.widget;
        let hidden_on = hidden_on.into_iter().map(String::from).collect();

        Self {
            version,
            business_name,
            allowed_origins: settings.allowed_origins.into_iter().map(String::from).collect(),
            emergency_phone: settings.emergency_phone,
            widget: AppearanceBody {
                colour,
                position,
                greeting,
                locale,
                contact_first,
                label,
                hidden_on,
                files_allowed: !refuses_files,
            },
        }
    }
}

impl TryFrom<WidgetSettingsBody> for VersionedWidgetSettings {
    type Error = Problem;

    fn try_from(body: WidgetSettingsBody) -> Result<Self, Problem> {
        let business_name = body.business_name.trim().to_owned();
        check_business_name(&business_name).map_err(|error| field_error(error.field, &error.expected))?;

        let AppearanceBody {
            colour,
            position,
            greeting,
            locale,
            contact_first,
            label,
            hidden_on,
            files_allowed,
        } = body.widget;
        let trimmed = |text: Option<String>| text.map(|text| text.trim().to_owned());
        let settings = WidgetSettings {
            allowed_origins: parse_unique("allowed_origins", &body.allowed_origins)?,
            emergency_phone: trimmed(body.emergency_phone).filter(|text| !text.is_empty()),
            widget: WidgetAppearance {
                colour: colour.to_ascii_lowercase(),
                position,
                greeting: trimmed(greeting),
                locale,
                contact_first,
                label: trimmed(label).filter(|text| !text.is_empty()),
                hidden_on: parse_unique("widget/hidden_on", &hidden_on)?,
                refuses_files: !files_allowed,
            },
        };

        settings.validate().map_err(|error| field_error(error.field, &error.expected))?;
        Ok(Self { business_name, settings, version: body.version })
    }
}

fn field_error(field: &str, expected: &str) -> Problem {
    Problem::invalid_field(format!("/{field}"), format!("must be {expected}"))
}

/// Drops duplicates and keeps the order.
fn parse_unique<T: FromStr<Err: Display> + PartialEq>(
    field: &str,
    inputs: &[String],
) -> Result<Vec<T>, Problem> {
    let mut values = Vec::new();
    for (index, text) in inputs.iter().enumerate() {
        let value =
            text.parse().map_err(|error| field_error(&format!("{field}/{index}"), &format!("{error}")))?;
        if !values.contains(&value) {
            values.push(value);
        }
    }
    Ok(values)
}
