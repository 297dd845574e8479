//! Safety advice for gas, carbon monoxide and fire. It doesn't depend on who is notified or who has the chat.

use std::time::Duration;

use super::{AutoReply, AutoReplyContext, AutoReplyKind, AutoReplyRules};
use crate::phone::Country;
use crate::time::Timestamp;
use crate::urgent_keywords::is_hazard;

pub const SAFETY_ADVICE_COOLDOWN: Duration = Duration::from_secs(12 * 3_600);

/// Fire emergency numbers and the countries that use them.
const EMERGENCY_NUMBERS: [(&str, &str); 10] = [
    ("911", "US CA MX PR AR CR DO EC JO PA PH UY"),
    (
        "112",
        "AT BE BG CH CY CZ DE DK EE ES FI FR GR HR HU IE IN IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK TR",
    ),
    ("999", "GB HK MY QA BH"),
    ("000", "AU"),
    ("111", "NZ"),
    ("193", "BR"),
    ("119", "JP KR"),
    ("995", "SG"),
    ("997", "AE"),
    ("998", "SA"),
];

pub(super) fn emergency_number(country: Country) -> Option<&'static str> {
    EMERGENCY_NUMBERS
        .iter()
        .find(|(_, countries)| countries.contains(country.code()))
        .map(|(number, _)| *number)
}

impl AutoReplyRules {
    /// Returns advice if `messages` mention a hazard, unless `advised_at` is within the cooldown.
    pub fn safety_advice(
        &self,
        messages: &[String],
        locale: Option<&str>,
        advised_at: Option<Timestamp>,
        now: Timestamp,
    ) -> Option<AutoReply> {
        let is_due =
            self.replies.safety.on && advised_at.is_none_or(|at| now.since(at) >= SAFETY_ADVICE_COOLDOWN);
        if !is_due || !messages.iter().any(|message| is_hazard(message)) {
            return None;
        }

        let context = AutoReplyContext { locale: locale.map(str::to_owned), ..AutoReplyContext::default() };
        let text = self.render(AutoReplyKind::Safety, &context, now)?;
        Some(AutoReply { kind: AutoReplyKind::Safety, at: now, text })
    }
}
