//! The reasons to ask a question. The router has the rule and an example for each.

use std::fmt;

/// Why a question is asked or repeated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    // About a plain text
    NoOneExpected,
    /// An earlier text is still waiting for its answer.
    TextIsHeld,
    LooksAutomatic,
    CrossedOurText,
    NamesSomeoneElse,
    OtherRecentTopic,
    OtherCustomerWaiting,
    LateAndShort,
    DuringOurCall,
    /// It may be meant for us and not for a customer: "2 it's spam", or the same `2` again.
    MayBeAnswer,
    /// An upgrade or a restore left texts held without a question.
    LostQuestion,

    // About an address
    /// No chat has this name or number. Also used for an answer.
    NoMatch(TypedName),
    GuessedName,
    SharedName,
    ClosedChat,
    UnannouncedChat,
    RecentStranger,

    // About a command
    SeveralToClaim,
    /// Dismissing a chat stops its reminders, so it's always confirmed.
    UnconfirmedDismissal,

    // About an answer
    /// The name is a guess, isn't unique, or belongs to a chat that the sender may not know.
    UncertainAnswer,
    /// It may have been meant to claim an urgent chat.
    AnswerMayBeClaim,
    /// It was written before the question arrived, or may be about something that came after it.
    CrossedAnswer,
}

/// What the sender typed where we expected a name. Doubts are logged, so `Debug` hides it.
#[derive(Clone, PartialEq, Eq)]
pub struct TypedName(String);

impl TypedName {
    pub(super) fn new(typed: &str) -> Self {
        Self(typed.to_owned())
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for TypedName {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("..")
    }
}
