//! Whether a message, text, or call is urgent, and why.

use serde::Deserialize;

use super::offer::{accepts_offer, had_recent_reply, is_acceptance, is_away, says_it_cannot_wait};
use crate::conversations::MessageUrgency;
use crate::conversations::recovery::URGENT_AGE_MAX;
use crate::phone_auto_replies::own_words;
use crate::priority::Priority;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;
use crate::urgent_keywords::is_hazard;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Urgency {
    MarkedByVisitor,
    /// The message contains an urgent keyword.
    Keyword,
    MarkedWithKeyword,
    /// The message contains an urgent keyword, and reports gas, carbon monoxide, or fire.
    Hazard,
    /// The customer marked it, and it reports a hazard.
    MarkedHazard,
}

impl Urgency {
    /// The urgency of a message that reports no hazard.
    pub(crate) const fn from_signals(has_keyword: bool, is_marked: bool) -> Option<Self> {
        match (has_keyword, is_marked) {
            (true, true) => Some(Self::MarkedWithKeyword),
            (true, false) => Some(Self::Keyword),
            (false, true) => Some(Self::MarkedByVisitor),
            (false, false) => None,
        }
    }

    pub(crate) const fn hazard(is_marked: bool) -> Self {
        if is_marked { Self::MarkedHazard } else { Self::Hazard }
    }

    pub const fn is_hazard(self) -> bool {
        matches!(self, Self::Hazard | Self::MarkedHazard)
    }

    pub const fn priority(self) -> Priority {
        Priority::urgent(self.is_hazard())
    }
}

impl From<Urgency> for MessageUrgency {
    fn from(urgency: Urgency) -> Self {
        match urgency {
            Urgency::Keyword | Urgency::Hazard => Self::Guessed,
            Urgency::MarkedByVisitor | Urgency::MarkedWithKeyword | Urgency::MarkedHazard => Self::Certain,
        }
    }
}

pub fn detect_urgency(text: &str, is_marked: bool, settings: &NotificationSettings) -> Option<Urgency> {
    classify(
        text,
        settings.urgent_words.matches(text).is_some(),
        settings.visitor_may_mark_urgent && is_marked,
    )
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum EmergencyKey {
    Offered,
    Pressed,
}

crate::stable_names!(EmergencyKey { Offered = "offered", Pressed = "pressed" });

/// A customer's text or voicemail.
#[derive(Clone, Copy, Debug)]
pub struct PhoneMessage<'a> {
    pub body: &'a str,
    pub received_at: Timestamp,
    /// `None` unless it's a call that offered the key.
    pub emergency_key: Option<EmergencyKey>,
    /// Whether our latest text to the customer is a recent emergency offer.
    pub follows_offer: bool,
    /// Whether the chat was recently marked not urgent.
    pub was_lowered: bool,
    /// When a teammate last replied.
    pub replied_at: Option<Timestamp>,
}

impl PhoneMessage<'_> {
    pub fn urgency(&self, settings: &NotificationSettings, now: Timestamp) -> Option<Urgency> {
        if now.since(self.received_at) > URGENT_AGE_MAX {
            return None;
        }
        let words = own_words(self.body, &settings.business_name);
        if let Some(key) = self.emergency_key {
            return detect_call_urgency(&words, key, settings);
        }

        let may_answer_reply = self.replied_at.is_some_and(|at| had_recent_reply(at, self.received_at));
        let allows_longer_yes = is_away(settings, self.received_at) && !may_answer_reply;
        let has_accepted = self.follows_offer && accepts_offer(&words, allows_longer_yes);
        let raises_again = self.was_lowered && says_it_cannot_wait(&words);
        detect_urgency(&words, is_acceptance(&words) || has_accepted || raises_again, settings)
    }
}

/// For a call that offered the emergency key. A person can press it, so the word "urgent" isn't enough.
pub fn detect_call_urgency(
    speech: &str,
    key: EmergencyKey,
    settings: &NotificationSettings,
) -> Option<Urgency> {
    classify(
        speech,
        settings.urgent_words.matches_beyond_urgent(speech).is_some(),
        key == EmergencyKey::Pressed,
    )
}

fn classify(text: &str, has_keyword: bool, is_marked: bool) -> Option<Urgency> {
    let urgency = Urgency::from_signals(has_keyword, is_marked)?;
    Some(if is_hazard(text) { Urgency::hazard(is_marked) } else { urgency })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn saying_urgent_is_not_enough_on_a_call_that_offered_the_key() {
        let detect =
            |speech| detect_call_urgency(speech, EmergencyKey::Offered, &NotificationSettings::default());
        for speech in [
            "This is an urgent message about your listing",
            "We urgently need to reach you",
            "Un mensaje urgente",
            "Un message urgent",
            "Eine dringende Nachricht",
            "رسالة عاجلة",
        ] {
            assert_eq!(detect(speech), None, "{speech}");
        }
        for speech in ["It's an emergency", "C'est une urgence", "Urgent, a pipe burst"] {
            assert_eq!(detect(speech), Some(Urgency::Keyword), "{speech}");
        }
    }

    #[test]
    fn hazard_is_a_guess_unless_the_customer_marked_it() {
        let stored = |is_marked| {
            detect_urgency("I smell gas", is_marked, &NotificationSettings::default())
                .map(MessageUrgency::from)
        };
        assert_eq!(stored(false), Some(MessageUrgency::Guessed));
        assert_eq!(stored(true), Some(MessageUrgency::Certain));
    }

    #[test]
    fn urgent_mark_applies_only_if_allowed() {
        let settings = NotificationSettings::default();
        assert_eq!(detect_urgency("Gas leak in the kitchen!", true, &settings), Some(Urgency::MarkedHazard));
        assert_eq!(detect_urgency("A pipe burst", true, &settings), Some(Urgency::MarkedWithKeyword));
        assert_eq!(detect_urgency("Hello", true, &settings), Some(Urgency::MarkedByVisitor));
        assert_eq!(detect_urgency("Hello", false, &settings), None);
        let forbidden = NotificationSettings { visitor_may_mark_urgent: false, ..settings };
        assert_eq!(detect_urgency("Hello", true, &forbidden), None);
    }
}
