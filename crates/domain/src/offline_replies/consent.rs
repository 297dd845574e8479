//! A customer's consent to texts, as recorded with their chat.

use super::OfflineReplyPolicy;
use super::consent_rules::ConsentRecord;
use crate::delivery::DeliveryReason;
use crate::phone::extract_number;
use crate::settings::CustomerTexts;

/// What a customer was shown or told, and how they responded. The names are stored as proof, so new wording
/// needs a new name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum TextConsent {
    /// Entered a number above the short notice.
    ShortNotice,
    /// Entered a number above the carriers' disclosures.
    CarrierNotice,
    Checkbox,
    /// Left the checkbox empty.
    CheckboxDeclined,
    /// Pressed 1 during a call.
    CallKey,
    /// Called without pressing 1.
    CallDeclined,
    /// Called with an emergency, and so wasn't asked, within 30 days of texting the business.
    CallAfterText,
    /// Told a teammate, who recorded it.
    Staff,
    /// Texted the business. Recorded when staff replace the number, so that they can put it back.
    TextedFirst,
    /// Checked the box in a contact form.
    Form,
}

crate::stable_names!(TextConsent {
    ShortNotice = "short-2",
    CarrierNotice = "carriers-1",
    Checkbox = "checkbox-2",
    CheckboxDeclined = "checkbox-declined",
    CallKey = "call-2",
    CallDeclined = "call-declined",
    CallAfterText = "call-after-text",
    Staff = "staff-2",
    TextedFirst = "texted-first",
    Form = "form-1",
});

impl TextConsent {
    /// The records that forbid texts.
    pub const DECLINED: [Self; 2] = [Self::CheckboxDeclined, Self::CallDeclined];
    pub const BY_CALL: [Self; 3] = [Self::CallKey, Self::CallDeclined, Self::CallAfterText];

    /// Consent that was given to earlier wording still counts.
    pub fn from_stored(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|consent| consent.stored_names().any(|stored| stored == name))
    }

    /// The current name, and that of the earlier wording if there is one.
    pub fn stored_names(self) -> impl Iterator<Item = &'static str> {
        let earlier = match self {
            Self::Checkbox => Some("checkbox-1"),
            Self::CallKey => Some("call-1"),
            Self::Staff => Some("staff-1"),
            _ => None,
        };
        std::iter::once(self.as_str()).chain(earlier)
    }

    pub const fn from_checkbox(is_checked: bool) -> Self {
        if is_checked { Self::Checkbox } else { Self::CheckboxDeclined }
    }

    pub const fn is_declined(self) -> bool {
        matches!(self, Self::CheckboxDeclined | Self::CallDeclined)
    }
}

impl OfflineReplyPolicy<'_> {
    /// Whether consent takes a checkbox, even if there's none to show yet because customers can't be texted.
    pub fn requires_opt_in(&self) -> bool {
        self.settings.require_text_consent && CustomerTexts::requires_terms_in(self.country())
    }

    /// Whether the widget must show a consent checkbox.
    pub fn requires_checkbox(&self) -> bool {
        self.requires_opt_in() && self.terms_to_show().is_some()
    }

    /// The notice that a client without a checkbox shows under the phone number field.
    pub fn consent_notice(&self) -> Option<TextConsent> {
        if !self.asks_for_consent() {
            return None;
        }

        let has_terms = self.terms_to_show().is_some();
        Some(if has_terms { TextConsent::CarrierNotice } else { TextConsent::ShortNotice })
    }

    /// Why a chat's consent record forbids texts to its number, `phone`.
    pub fn consent_refusal(&self, phone: Option<&str>, consent: ConsentRecord<'_>) -> Option<DeliveryReason> {
        if consent.unasked_phone.is_some() {
            return Some(DeliveryReason::NoConsent);
        }
        if !self.lacks_terms() {
            return consent.is_declined().then_some(DeliveryReason::NoConsent);
        }

        // No one was shown a notice, so entering a number isn't consent.
        let number = |typed: Option<&str>| extract_number(typed?, self.country());
        let has_agreed = consent.choice.is_some() && number(consent.phone) == number(phone);
        let may_text = !consent.is_declined() && (consent.is_confirmed || has_agreed);
        (!may_text).then_some(DeliveryReason::TermsMissing)
    }

    /// [`Self::consent_refusal`], as a suppression that applies in that chat.
    pub fn consent_suppression(
        &self,
        phone: Option<&str>,
        consent: ConsentRecord<'_>,
    ) -> Option<(String, DeliveryReason)> {
        let reason = self.consent_refusal(phone, consent)?;
        let number = self.textable_number(phone).ok()?;
        Some((number.as_e164().to_owned(), reason))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consent_to_earlier_wording_still_counts() {
        let stored = ["checkbox-1", "call-1", "staff-1", "staff-2"].map(TextConsent::from_stored);
        let expected = [TextConsent::Checkbox, TextConsent::CallKey, TextConsent::Staff, TextConsent::Staff];
        assert_eq!(stored, expected.map(Some));
    }
}
