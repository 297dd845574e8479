use deskbell_domain::settings::NotificationSettings;
use serde::Serialize;
use utoipa::ToSchema;

/// An amount of money.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Cost {
    /// The amount, as a decimal string.
    #[schema(example = "0.0083")]
    amount: String,
    #[schema(example = "USD")]
    currency: String,
}

impl Cost {
    /// None when no price is set.
    pub(crate) fn for_segments(segments: u64, settings: &NotificationSettings) -> Option<Self> {
        let price = settings.price_per_segment?;
        Some(Self {
            amount: price.times(segments).to_string(),
            currency: settings.currency.as_str().to_owned(),
        })
    }
}
