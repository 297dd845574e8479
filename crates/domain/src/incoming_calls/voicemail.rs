//! A caller's progress through leaving a message.

use serde::Deserialize;

use crate::urgency::detect::EmergencyKey;
use crate::urgent_keywords::is_hazard;

pub const EMERGENCY_DIGIT: &str = "9";
/// People in a panic press the key several times.
const TURNS_MAX: u8 = 6;

/// Travels in each webhook's URL, so that any process can handle the next step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Voicemail {
    /// `None` if the key wasn't offered.
    pub key: Option<EmergencyKey>,
    /// How many turns to speak the caller has already had.
    pub turn: u8,
}

impl Voicemail {
    #[must_use]
    pub fn after_digits(self, digits: Option<&str>) -> Self {
        let key =
            self.key.map(|key| if digits == Some(EMERGENCY_DIGIT) { EmergencyKey::Pressed } else { key });
        Self { key, ..self }
    }

    pub fn is_emergency(self) -> bool {
        self.key == Some(EmergencyKey::Pressed)
    }

    /// Silence or a lone "Hello?" earns one more turn, and so does pressing the key instead of speaking.
    pub fn next_turn(self, digits: Option<&str>, speech: &str) -> Option<Self> {
        let next = self.after_digits(digits);
        let has_message = speech.split_whitespace().count() > 1 || is_hazard(speech);
        (!has_message && (self.turn == 0 || (digits == Some(EMERGENCY_DIGIT) && self.turn < TURNS_MAX)))
            .then_some(Self { turn: self.turn.saturating_add(1), ..next })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn turns_are_limited_whatever_the_caller_does() {
        let first = Voicemail { key: Some(EmergencyKey::Offered), turn: 0 };
        assert_eq!(first.next_turn(None, "It drips"), None);
        let second = first.next_turn(None, "Hello?").unwrap();
        assert_eq!(second.next_turn(Some("5"), ""), None);
        let third = second.next_turn(Some("9"), "").unwrap();
        assert!(third.is_emergency());
        assert_eq!(std::iter::successors(Some(third), |turn| turn.next_turn(Some("9"), "")).count(), 5);
        assert!(!Voicemail::default().after_digits(Some("9")).is_emergency());
    }
}
