//! The stored state of an SMS thread with a staff phone.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::ids::ConversationId;
use crate::time::Timestamp;

/// How long a question stays open, and how long a topic stays current.
pub(super) const RECENT: Duration = Duration::from_secs(15 * 60);
/// The most unanswered prompts in a row. It bounds the held texts, and ends a slow exchange with an auto-responder.
pub(super) const PROMPTS_MAX: u8 = 10;
/// An answer is one digit.
const NUMBERS_MAX: usize = 9;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum ThreadState {
    #[default]
    Idle,
    /// The last text went to this chat, or claimed it.
    Talking {
        chat: ConversationId,
        at: Timestamp,
    },
    Asking(Question),
    /// We asked whether this emergency is a false alarm. No text is held for that question.
    AskingUrgency {
        chat: ConversationId,
        at: Timestamp,
    },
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
            Self::Talking { at, .. } | Self::AskingUrgency { at, .. } | Self::DeadEnd { at, .. } => Some(*at),
            Self::Asking(question) => Some(question.asked_at),
        }
    }

    /// How many of the oldest held texts the open question isn't about.
    pub fn postponed(&self) -> usize {
        self.question().map_or(0, |question| question.postponed)
    }

    /// Whether the sender must be warned that their next text may get no response.
    pub const fn is_last_dead_end(&self) -> bool {
        matches!(self, Self::DeadEnd { prompts, .. } if *prompts > PROMPTS_MAX)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// The chats that 1, 2, and so on select. `None` is a number that isn't offered.
    pub options: Vec<Option<ConversationId>>,
    /// When the latest held text arrived.
    pub(super) written_at: Timestamp,
    /// When the question last changed.
    pub(super) asked_at: Timestamp,
    /// Whether the phone may still show an earlier version.
    pub(super) is_revised: bool,
    pub(super) repeated_at: Option<Timestamp>,
    /// The unanswered prompts in a row, including this one.
    pub(super) prompts: u8,
    /// How many of the oldest held texts are left for the next question.
    #[serde(default)]
    pub(super) postponed: usize,
    /// Whether it asks if a chat needs no reply.
    #[serde(default)]
    pub is_dismissal: bool,
    #[serde(default)]
    pub name_offer: Option<NameOffer>,
}

/// Choosing this nameless customer also saves the name that the first held text starts with, and leaves it out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NameOffer {
    pub chat: ConversationId,
    pub name: String,
    /// The number that sends them the whole text and saves nothing, since "Moen:" may be a faucet.
    pub as_typed: usize,
}

impl NameOffer {
    pub const AS_TYPED: &str = "send without saving";
}

impl Question {
    /// Also true for a question dated in the future by a wrong clock.
    pub fn has_expired(&self, now: Timestamp) -> bool {
        now.since(self.asked_at) >= RECENT || self.asked_at.is_ahead_of(now)
    }

    pub(super) fn option(&self, number: usize) -> Option<ConversationId> {
        match &self.name_offer {
            Some(offer) if offer.as_typed == number => Some(offer.chat),
            _ => *self.options.get(number.checked_sub(1)?)?,
        }
    }

    pub(super) fn offer_name(&mut self, chat: ConversationId, name: String) {
        if self.options.len() < NUMBERS_MAX && self.options.contains(&Some(chat)) {
            self.options.push(None);
            self.name_offer = Some(NameOffer { chat, name, as_typed: self.options.len() });
        }
    }

    pub(super) fn add_option(&mut self, chat: ConversationId) {
        if self.options.len() < NUMBERS_MAX && !self.options.contains(&Some(chat)) {
            self.options.push(Some(chat));
        }
    }

    /// Offers only `chats`. Each keeps its number or gets an unused one, while digits last.
    pub(super) fn offering(mut self, chats: &[ConversationId]) -> Self {
        for option in &mut self.options {
            option.take_if(|id| !chats.contains(id));
        }
        self.name_offer.take_if(|offer| !chats.contains(&offer.chat));
        for chat in chats {
            self.add_option(*chat);
        }
        self
    }
}
