//! Calls to the business's number: who is rung, and how a missed call becomes a chat message.
//!
//! A call is stored as missed before anyone is rung, so it reaches the team even if no later webhook does.

mod forwarding;
mod limits;
mod prompts;
mod transcript;
mod voicemail;

use std::time::Duration;

pub use forwarding::{CALL_TIME_LIMIT, FORWARDING_TIME, RING_TIME, person_to_ring};
pub use limits::{CallLimit, IncomingCallLimits};
pub use prompts::{CallerPrompts, RECIPIENT_PROMPT, SCREENING_PROMPT};
pub use transcript::add_speech;
pub use voicemail::{EMERGENCY_DIGIT, Voicemail};

use crate::conversations::markers::MISSED_CALL_PREFIX;
use crate::conversations::message_input::MessageBody;
use crate::phone::{Country, PhoneNumber};

/// A minute of speech is well below this.
const SPEECH_CHARS_MAX: usize = 3_000;

/// Covers the ringing, the greeting, a minute of speech, and the consent question.
pub const POSTED_AFTER_START: Duration = Duration::from_secs(3 * 60);
/// Covers the consent question, or a few sentences after the emergency key.
pub const POSTED_AFTER_SPEECH: Duration = Duration::from_secs(45);
/// A call isn't posted while more words, or their final transcript, may follow.
pub const POSTED_AFTER_PARTIAL: Duration = Duration::from_secs(5);
/// The last words can arrive just after the hang-up.
pub const POSTED_AFTER_END: Duration = Duration::from_secs(1);
/// By then, Twilio has reported a call that was answered too late to connect.
pub const POSTED_AFTER_ANSWER: Duration = Duration::from_secs(30);

/// Caller IDs that spell ANONYMOUS, BLOCKED, RESTRICTED, UNAVAILABLE, and UNKNOWN on a keypad.
const HIDDEN_CALLER_IDS: [&str; 5] = ["+266696687", "+2562533", "+7378742833", "+86282452253", "+8656696"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum CallState {
    /// A teammate's phone is ringing.
    Ringing,
    Answered,
    Missed,
}

crate::stable_names!(CallState { Ringing = "ringing", Answered = "answered", Missed = "missed" });

/// How a call between a teammate and a customer went.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum CallOutcome {
    /// The teammate called and reached the customer.
    Spoke,
    NoAnswer,
    /// The customer called and the teammate picked up.
    Answered,
}

crate::stable_names!(CallOutcome { Spoke = "spoke", NoAnswer = "no_answer", Answered = "answered" });

/// `None` if the caller ID is hidden or isn't a phone number.
pub fn caller_number(caller_id: &str) -> Option<PhoneNumber> {
    let is_number = caller_id.starts_with('+') && !HIDDEN_CALLER_IDS.contains(&caller_id);
    PhoneNumber::parse(caller_id, Country::US)
        .or_else(|_| PhoneNumber::from_e164_stored(caller_id))
        .ok()
        .filter(|_| is_number)
}

/// Whether the caller ID can be called back. Carriers may refuse a forwarded call that shows any other.
pub fn is_valid_caller_id(caller_id: &str) -> bool {
    caller_number(caller_id).is_some() && PhoneNumber::parse(caller_id, Country::US).is_ok()
}

/// The chat message for a missed call. `speech` may be empty.
pub fn missed_call_message(speech: &str) -> String {
    let speech: String = speech.chars().filter(|c| *c != '\0').take(SPEECH_CHARS_MAX).collect();
    MessageBody::parse(&format!(
        "{MISSED_CALL_PREFIX} {}",
        speech.split_whitespace().collect::<Vec<_>>().join(" ")
    ))
    .map_or_else(|_| MISSED_CALL_PREFIX.to_owned(), MessageBody::into_string)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_caller_ids_are_not_numbers() {
        assert_eq!(caller_number("+14155550101").unwrap().as_e164(), "+14155550101");
        for hidden in
            ["anonymous", "", "client:ada", "sip:4155550101@example.com", "+266696687", "+86282452253"]
        {
            assert_eq!(caller_number(hidden), None, "{hidden}");
        }
    }

    #[test]
    fn any_speech_makes_a_valid_message() {
        assert_eq!(missed_call_message(" "), "(Missed call)");
        assert_eq!(missed_call_message(" It's\0 leaking "), "(Missed call) It's leaking");
        assert!(missed_call_message(&"a".repeat(9_000)).ends_with('a'));
    }
}
