//! The stored state of an SMS thread with a staff phone.

use serde::{Deserialize, Serialize};

use super::question::{PROMPTS_MAX, Question};
use crate::ids::ConversationId;
use crate::time::Timestamp;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum ThreadState {
    #[default]
    Idle,
    /// The last text went to this chat, or claimed it.
    Talking { chat: ConversationId, at: Timestamp },
    /// Up to version 1.4, questions had numbered choices and other tags. Those don't load, so we ask again.
    #[serde(rename = "choosing")]
    Asking(Question),
    /// The last texts reached no one.
    DeadEnd { at: Timestamp, prompts: u8 },
}

impl ThreadState {
    pub const fn question(&self) -> Option<&Question> {
        if let Self::Asking(question) = self { Some(question) } else { None }
    }

    pub const fn changed_at(&self) -> Option<Timestamp> {
        match self {
            Self::Idle => None,
            Self::Talking { at, .. } | Self::DeadEnd { at, .. } => Some(*at),
            Self::Asking(question) => Some(question.asked_at),
        }
    }

    /// The chat that the last text went to or claimed, and when.
    pub(super) const fn last_chat(&self) -> Option<(ConversationId, Timestamp)> {
        if let Self::Talking { chat, at } = self { Some((*chat, *at)) } else { None }
    }

    /// Whether the sender must be warned that their next text may get no response.
    pub const fn is_last_dead_end(&self) -> bool {
        matches!(self, Self::DeadEnd { prompts, .. } if *prompts > PROMPTS_MAX)
    }
}
