//! Decides when a customer's request is a new job, and so starts a new chat.
//!
//! A new chat is routed, announced, and reported afresh. The old one keeps its history and still takes replies.

use std::time::Duration;

use crate::time::Timestamp;

/// A text that arrives later than this starts a new chat.
pub const THREAD_TIMEOUT: Duration = Duration::from_secs(30 * 86_400);
/// For this long after a chat is closed, a request is probably about the same job.
const FOLLOW_UP_PERIOD: Duration = Duration::from_hours(7 * 24);

#[derive(Clone, Copy, Debug)]
pub struct LastActivity {
    pub last_message_at: Timestamp,
    /// `None` unless the chat is closed.
    pub closed_at: Option<Timestamp>,
    pub is_blocked: bool,
}

impl LastActivity {
    pub fn has_expired(self, now: Timestamp) -> bool {
        // A new chat wouldn't be blocked.
        if self.is_blocked {
            return false;
        }

        let silence = now.since(self.last_message_at);
        let was_closed_long_ago = self.closed_at.is_some_and(|at| now.since(at) >= FOLLOW_UP_PERIOD);
        silence >= THREAD_TIMEOUT || (was_closed_long_ago && silence >= FOLLOW_UP_PERIOD)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chat_expires_after_a_closed_and_silent_week_or_a_silent_month() {
        let now: Timestamp = "2027-01-01T00:00:00Z".parse().unwrap();
        let days_ago = |days: u64| now.minus(Duration::from_hours(days * 24));

        for (silent, closed, expected) in [
            (7, Some(7), true),
            (6, Some(20), false),
            (20, Some(6), false),
            (29, None, false),
            (30, None, true),
            (30, Some(1), true),
        ] {
            let chat = LastActivity {
                last_message_at: days_ago(silent),
                closed_at: closed.map(days_ago),
                is_blocked: false,
            };
            assert_eq!(chat.has_expired(now), expected, "silent for {silent} days, closed for {closed:?}");
            assert!(!LastActivity { is_blocked: true, ..chat }.has_expired(now));
        }
    }
}
