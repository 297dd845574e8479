//! The reasons to ask a question. The router has the rule and an example for each.

use std::fmt;

use super::Command;

/// Why a question is asked or repeated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    // About a plain text
    NoOneExpected,
    /// An earlier text is still waiting for its answer.
    TextIsHeld,
    MayBeForOffice,
    LooksAutomatic,
    CrossedOurText,
    NamesSomeoneElse,
    OtherRecentTopic,
    OtherCustomerWaiting,
    LateAndShort,
    DuringOurCall,
    /// The sender did something else, and a text is still held.
    StillHeld,
    /// An upgrade or a restore left texts held without a question.
    LostQuestion,

    // About any message
    MayBeCommand(Command),

    // About an address
    /// No chat has this name or number. Also used for an answer.
    NoMatch(TypedName),
    GuessedName,
    SharedName,
    ClosedChat,
    UnannouncedChat,
    MayNotBeAddress,
    RecentStranger,

    // About an answer
    /// The name is a guess, isn't unique, or belongs to a chat that the sender may not know.
    UncertainAnswer,
    /// A name says who, but not which of the held texts.
    SeveralHeld,
    /// "Yes" or a digit doesn't say who.
    NamelessAnswer,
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
