//! Keywords miss some emergencies, so a customer whom no one will see soon is offered a way to make their chat
//! urgent: a button in the widget, or a word to text.

use std::time::Duration;

use crate::business::business_hours::is_open;
use crate::incoming_calls::WORDLESS_EMERGENCY;
use crate::notices::policy::ACTIVE_CHAT_WINDOW;
use crate::notices::quiet_hours::is_business_quiet;
use crate::settings::NotificationSettings;
use crate::text::simplify::simplify;
use crate::time::Timestamp;

/// The minimum time between offers by text in one chat.
pub const TEXT_OFFER_COOLDOWN: Duration = Duration::from_hours(12);

/// The words that our texts ask for, and the messages that the widget's button and the emergency key send.
#[rustfmt::skip]
const ACCEPTANCES: [&str; 11] = [
    "urgent", "urgente", "dringend", "عاجل",
    "This is an emergency", "Es una emergencia", "C'est une urgence", "Das ist ein Notfall", "É uma emergência",
    "هذه حالة طارئة", WORDLESS_EMERGENCY,
];
const ACCEPTANCE_BYTES_MAX: usize = 64;

/// When to make the offer for a wait that began at `since`: immediately if the business is closed or in quiet hours,
/// and otherwise at the first reminder. A teammate who just replied is probably still there.
pub fn offer_at(
    settings: &NotificationSettings,
    since: Timestamp,
    replied_at: Option<Timestamp>,
) -> Timestamp {
    let is_away = !is_open(settings.opening_hours.as_ref(), since) || is_business_quiet(settings, since);
    let is_in_conversation = replied_at.is_some_and(|at| since.since(at) <= ACTIVE_CHAT_WINDOW);
    if is_away && !is_in_conversation { since } else { settings.first_reminder_at(since) }
}

/// Whether the message only accepts the offer, and says nothing about the problem.
pub fn is_acceptance(text: &str) -> bool {
    text.len() <= ACCEPTANCE_BYTES_MAX && ACCEPTANCES.map(simplify).contains(&simplify(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn acceptance_is_recognized_as_people_type_it() {
        for text in ["URGENT", " urgent!! ", "“Urgente”", "C’est une urgence", "عاجل"] {
            assert!(is_acceptance(text), "{text}");
        }
        for text in ["Not urgent", "URGENT, the tank split", ""] {
            assert!(!is_acceptance(text), "{text}");
        }
    }
}
