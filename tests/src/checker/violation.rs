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
            Self::Lost(id) => write!(f, "message {id} was acknowledged and is not stored"),
            Self::Duplicated(id) => write!(f, "message {id} is stored more than once"),
            Self::Altered(id) => write!(f, "message {id} is stored with other bytes than were sent"),
            Self::Misplaced(id) => write!(f, "message {id} is not stored where its acknowledgement said"),
            Self::NeverSent(id) => write!(f, "message {id} is stored and no visitor has sent it"),
            Self::Gap(id) => write!(f, "the numbers of conversation {id} do not run from 1 without a gap"),
            Self::Unpublished(id) => write!(f, "event {id} was never published"),
            Self::Unrecorded(id) => write!(f, "event {id} was never recorded by its consumer"),
            Self::Unannounced(id) => write!(f, "conversation {id} has no notice of its beginning"),
            Self::AnnouncedTwice(id) => write!(f, "conversation {id} was announced by more than one event"),
            Self::PlannedTwice(id) => write!(f, "event {id} has more than one notice for a number"),
            Self::Unsettled(id, state) => write!(f, "notice {id} has not ended, it is {state}"),
            Self::Unexplained(id, state) => write!(f, "notice {id} is {state} without a reason"),
            Self::TextedTwice(id, texts) => {
                write!(f, "notice {id} went out as {texts} SMS and is not flagged")
            }
            Self::TextedWhileSuppressed(id, state) => {
                write!(f, "notice {id} went out as SMS although it is {state}")
            }
            Self::NeverTexted(id, state) => write!(f, "notice {id} is {state} and no SMS went out"),
            Self::Unaccounted(sid) => write!(f, "SMS {sid} went out for no notice"),
        }
    }
}
