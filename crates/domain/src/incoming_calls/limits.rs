//! Limits what callers can cost. Unanswered ringing is nearly free, so robocalls don't use up connected calls.

use std::collections::VecDeque;
use std::time::Duration;

use crate::time::Timestamp;

const SAME_CALLER_GAP: Duration = Duration::from_mins(3);
/// Beyond this many voicemails, the oldest are forgotten.
const REMEMBERED_MAX: usize = 2_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallLimit {
    Connected,
    Attempts,
    /// Applies to each caller.
    Voicemails,
}

crate::stable_names!(CallLimit { Connected = "connected_calls", Attempts = "call_attempts", Voicemails = "voicemails" });

impl CallLimit {
    pub const WINDOW: Duration = Duration::from_hours(24);

    pub const fn calls_max(self) -> usize {
        match self {
            Self::Connected => 40,
            Self::Attempts => 200,
            Self::Voicemails => 10,
        }
    }

    const fn check(self, calls: usize) -> Result<(), Self> {
        if calls < self.calls_max() { Ok(()) } else { Err(self) }
    }
}

/// The calls that this process handled within the window. A repeated request for one call counts once.
#[derive(Debug, Default)]
pub struct IncomingCallLimits {
    attempts: Calls,
    connected: Calls,
    voicemails: Calls,
}

impl IncomingCallLimits {
    /// Counts the attempt if it's allowed. Returns false for a caller who just rang. A hidden `caller` is `None`.
    pub fn try_forward(&mut self, id: &str, caller: Option<&str>, now: Timestamp) -> Result<bool, CallLimit> {
        if self
            .attempts
            .others(id, now)
            .any(|call| call.is_from(caller) && now.since(call.at) < SAME_CALLER_GAP)
        {
            return Ok(false);
        }
        CallLimit::Connected.check(self.connected.others(id, now).count())?;
        CallLimit::Attempts.check(self.attempts.others(id, now).count())?;
        self.attempts.add(id, caller, now);
        Ok(true)
    }

    pub fn record_connected(&mut self, id: &str, now: Timestamp) {
        self.connected.add(id, None, now);
    }

    pub fn try_voicemail(&mut self, id: &str, caller: Option<&str>, now: Timestamp) -> Result<(), CallLimit> {
        CallLimit::Voicemails
            .check(self.voicemails.others(id, now).filter(|call| call.is_from(caller)).count())?;
        self.voicemails.add(id, caller, now);
        Ok(())
    }
}

#[derive(Debug, Default)]
struct Calls(VecDeque<Call>);

#[derive(Debug)]
struct Call {
    id: String,
    caller: Option<String>,
    at: Timestamp,
}

impl Call {
    /// Hidden numbers all look alike, so they never match.
    fn is_from(&self, caller: Option<&str>) -> bool {
        caller.is_some() && self.caller.as_deref() == caller
    }

    fn is_recent(&self, now: Timestamp) -> bool {
        now.since(self.at) < CallLimit::WINDOW && !self.at.is_ahead_of(now)
    }
}

impl Calls {
    fn others(&self, id: &str, now: Timestamp) -> impl Iterator<Item = &Call> {
        self.0.iter().filter(move |call| call.id != id && call.is_recent(now))
    }

    fn add(&mut self, id: &str, caller: Option<&str>, now: Timestamp) {
        self.0.retain(|call| call.id != id && call.is_recent(now));
        self.0.push_front(Call { id: id.to_owned(), caller: caller.map(str::to_owned), at: now });
        self.0.truncate(REMEMBERED_MAX);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notices::recipients::tests::NOW;

    const ADA: Option<&str> = Some("+14155550199");

    #[test]
    fn caller_is_forwarded_once_in_three_minutes() {
        let mut limits = IncomingCallLimits::default();
        assert_eq!(limits.try_forward("first", ADA, NOW), Ok(true));
        assert_eq!(limits.try_forward("first", ADA, NOW), Ok(true));
        assert_eq!(limits.try_forward("second", ADA, NOW), Ok(false));
        assert_eq!(limits.try_forward("third", ADA, NOW.plus(SAME_CALLER_GAP)), Ok(true));
    }

    #[test]
    fn unanswered_calls_have_a_higher_ceiling_than_connected_ones() {
        for (limit, calls) in [(CallLimit::Attempts, 200), (CallLimit::Connected, 40)] {
            let mut limits = IncomingCallLimits::default();
            for id in (0..calls).map(|index| index.to_string()) {
                assert_eq!(limits.try_forward(&id, None, NOW), Ok(true));
                if limit == CallLimit::Connected {
                    limits.record_connected(&id, NOW);
                }
            }
            assert_eq!(limits.try_forward("over", ADA, NOW), Err(limit));
            assert_eq!(limits.try_forward("next day", ADA, NOW.plus(CallLimit::WINDOW)), Ok(true));
        }
    }

    #[test]
    fn voicemails_are_limited_for_each_known_caller() {
        let mut limits = IncomingCallLimits::default();
        let mut accepted = |caller| {
            (0..20)
                .filter(|index| limits.try_voicemail(&format!("{caller:?}{index}"), caller, NOW).is_ok())
                .count()
        };
        assert_eq!([ADA, Some("+14155550198"), None].map(&mut accepted), [10, 10, 20]);
    }
}
