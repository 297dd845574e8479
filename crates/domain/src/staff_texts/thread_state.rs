//! The stored state of an SMS thread with a staff phone.

use serde::{Deserialize, Serialize};

use super::question::{ClaimOffer, ClosedQuestion, NameOffer, PROMPTS_MAX, Question, QuestionKind};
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

    /// The chat that the last text went to or claimed, and when.
    pub(super) fn last_chat(&self) -> Option<(ConversationId, Timestamp)> {
        match self {
            Self::Talking { chat, at } => Some((*chat, *at)),
            Self::Asking(question) => Some((question.claim_offer?.chat, question.claimed_at?)),
            Self::Idle | Self::DeadEnd { .. } => None,
        }
    }

    /// The question that ends if the thread moves on to `next`.
    pub fn closed_by(&self, next: &Self, now: Timestamp) -> Option<ClosedQuestion> {
        let question = self.question()?;
        next.question().is_none().then_some(ClosedQuestion {
            used_numbers: question.options.len(),
            was_about_urgency: question.is_about_urgency(),
            at: now,
        })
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
        /// The next number claims the chat, and the one after that means yes.
        #[serde(default)]
        used: usize,
        #[serde(default)]
        is_repeat: bool,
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
            StoredState::AskingUrgency { chat, at, used, is_repeat } => ClaimOffer::after(used, chat)
                .map_or(Self::Idle, |offer| Self::Asking(Question::about_urgency(offer, at, is_repeat))),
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
                (QuestionKind::Urgency, Some(offer)) => Self::AskingUrgency {
                    chat: offer.chat,
                    at: question.asked_at,
                    used: offer.number - 1,
                    is_repeat: question.repeated_at.is_some(),
                },
                (kind, _) => {
                    Self::Asking { question, is_dismissal: kind == QuestionKind::Dismissal, postponed: 0 }
                }
            },
        }
    }
}
