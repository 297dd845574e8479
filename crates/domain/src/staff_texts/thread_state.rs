//! The stored state of an SMS thread with a staff phone.

use serde::{Deserialize, Serialize};

use super::question::{NameOffer, PROMPTS_MAX, Question, QuestionKind};
use crate::ids::ConversationId;
use crate::time::Timestamp;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "StoredState", into = "StoredState")]
pub enum ThreadState {
    #[default]
    Idle,
    /// The last text went to this chat, or claimed it.
    Talking {
        chat: ConversationId,
        at: Timestamp,
    },
    Asking(Question),
    /// The last texts reached no one.
    DeadEnd {
        at: Timestamp,
        prompts: u8,
    },
}

impl ThreadState {
    pub const fn question(&self) -> Option<&Question> {
        if let Self::Asking(question) = self { Some(question) } else { None }
    }

    pub fn name_offer(&self) -> Option<&NameOffer> {
        self.question()?.name_offer.as_ref()
    }

    pub const fn changed_at(&self) -> Option<Timestamp> {
        match self {
            Self::Idle => None,
            Self::Talking { at, .. } | Self::DeadEnd { at, .. } => Some(*at),
            Self::Asking(question) => Some(question.asked_at),
        }
    }

    /// Whether the sender must be warned that their next text may get no response.
    pub const fn is_last_dead_end(&self) -> bool {
        matches!(self, Self::DeadEnd { prompts, .. } if *prompts > PROMPTS_MAX)
    }
}

/// The released JSON format, which has a different shape for each kind of question.
#[derive(Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "snake_case")]
enum StoredState {
    Idle,
    Talking {
        chat: ConversationId,
        at: Timestamp,
    },
    Asking {
        #[serde(flatten)]
        question: Question,
        #[serde(default)]
        is_dismissal: bool,
        /// Up to version 1.3, how many of the held texts the question left out.
        #[serde(default, skip_serializing)]
        postponed: usize,
    },
    AskingUrgency {
        chat: ConversationId,
        at: Timestamp,
    },
    DeadEnd {
        at: Timestamp,
        prompts: u8,
    },
}

impl From<StoredState> for ThreadState {
    fn from(stored: StoredState) -> Self {
        match stored {
            StoredState::Idle => Self::Idle,
            StoredState::Talking { chat, at } => Self::Talking { chat, at },
            StoredState::DeadEnd { at, prompts } => Self::DeadEnd { at, prompts },
            // Its texts may be for different customers, so they expire instead of sharing one answer.
            StoredState::Asking { question, postponed: 1.., .. } => {
                Self::DeadEnd { at: question.asked_at, prompts: 0 }
            }
            StoredState::Asking { question, is_dismissal, .. } => {
                let kind = if is_dismissal { QuestionKind::Dismissal } else { QuestionKind::Who };
                Self::Asking(Question { kind, ..question })
            }
            StoredState::AskingUrgency { chat, at } => Self::Asking(Question::about_urgency(chat, at)),
        }
    }
}

impl From<ThreadState> for StoredState {
    fn from(state: ThreadState) -> Self {
        match state {
            ThreadState::Idle => Self::Idle,
            ThreadState::Talking { chat, at } => Self::Talking { chat, at },
            ThreadState::DeadEnd { at, prompts } => Self::DeadEnd { at, prompts },
            ThreadState::Asking(question) => match (question.kind, question.claim_offer) {
                (QuestionKind::Urgency, Some(offer)) => {
                    Self::AskingUrgency { chat: offer.chat, at: question.asked_at }
                }
                (kind, _) => {
                    Self::Asking { question, is_dismissal: kind == QuestionKind::Dismissal, postponed: 0 }
                }
            },
        }
    }
}
