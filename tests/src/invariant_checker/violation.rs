use std::fmt;

use uuid::Uuid;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Violation {
    Lost(Uuid),
    Duplicated(Uuid),
    Altered(Uuid),
    Misplaced(Uuid),
    NeverSent(Uuid),
    Gap(Uuid),
    Unpublished(Uuid),
    Unrecorded(Uuid),
    Unannounced(Uuid),
    AnnouncedTwice(Uuid),
    PlannedTwice(Uuid),
    Unsettled(Uuid, String),
    Unexplained(Uuid, String),
    TextedTwice(Uuid, usize),
    TextedWhileSuppressed(Uuid, String),
    NeverTexted(Uuid, String),
    Unaccounted(String),
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Lost(id) => write!(f, "message {id} was acknowledged but not stored"),
            Self::Duplicated(id) => write!(f, "message {id} is stored more than once"),
            Self::Altered(id) => write!(f, "stored message {id} differs from what was sent"),
            Self::Misplaced(id) => write!(f, "message {id} is not stored at its acknowledged position"),
            Self::NeverSent(id) => write!(f, "message {id} is stored but was never sent"),
            Self::Gap(id) => write!(f, "sequence numbers in conversation {id} are not contiguous from 1"),
            Self::Unpublished(id) => write!(f, "event {id} was never published"),
            Self::Unrecorded(id) => write!(f, "event {id} was never recorded by its consumer"),
            Self::Unannounced(id) => write!(f, "conversation {id} has no initial notice"),
            Self::AnnouncedTwice(id) => write!(f, "conversation {id} was announced by more than one event"),
            Self::PlannedTwice(id) => write!(f, "event {id} has multiple notices for one phone number"),
            Self::Unsettled(id, state) => write!(f, "notice {id} never settled and is still {state}"),
            Self::Unexplained(id, state) => write!(f, "notice {id} is {state} without a reason"),
            Self::TextedTwice(id, texts) => {
                write!(f, "notice {id} was sent as {texts} texts without a resend flag")
            }
            Self::TextedWhileSuppressed(id, state) => {
                write!(f, "notice {id} is {state}, but an SMS was sent")
            }
            Self::NeverTexted(id, state) => write!(f, "notice {id} is {state}, but no SMS was sent"),
            Self::Unaccounted(sid) => write!(f, "SMS {sid} has no matching notice"),
        }
    }
}
