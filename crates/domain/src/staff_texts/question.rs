//! A question that we've texted to a staff phone. While it's open, its numbers never change their meaning.

use serde::{Deserialize, Serialize};

use super::router::RECENT;
use crate::ids::ConversationId;
use crate::time::Timestamp;

/// The most unanswered prompts in a row. It bounds the held texts, and ends a slow exchange with an auto-responder.
pub(super) const PROMPTS_MAX: u8 = 10;
/// An answer is one digit.
const NUMBERS_MAX: usize = 9;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// Stored by [`super::ThreadState`].
    #[serde(skip)]
    pub kind: QuestionKind,
    /// The chats that 1, 2, and so on select. `None` is a number that's skipped, or that belongs to an offer below.
    pub options: Vec<Option<ConversationId>>,
    #[serde(default)]
    pub name_offer: Option<NameOffer>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claim_offer: Option<ClaimOffer>,
    /// When the latest held text arrived.
    pub(super) written_at: Timestamp,
    /// When the question last changed.
    pub(super) asked_at: Timestamp,
    /// Whether the phone may still show an earlier version.
    pub(super) is_revised: bool,
    pub(super) repeated_at: Option<Timestamp>,
    /// The unanswered prompts in a row, including this one.
    pub(super) prompts: u8,
    /// When the sender took the claim offer, and was told that the held texts are unsent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) claimed_at: Option<Timestamp>,
}

/// What choosing a chat does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum QuestionKind {
    /// Sends it the held texts, or claims it if there are none.
    #[default]
    Who,
    /// Marks it as needing no reply.
    Dismissal,
    /// Marks it not urgent.
    Urgency,
}

/// Choosing this nameless customer also saves the name that the first held text starts with, and leaves it out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NameOffer {
    pub chat: ConversationId,
    pub name: String,
    /// The number that sends them the whole text and saves nothing, since "It's Moen" may be about a faucet.
    pub as_typed: usize,
}

impl NameOffer {
    pub const AS_TYPED: &str = "send without saving";
}

/// Around an emergency, one number only claims it, so that the `1` that its alert asks for never means yes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimOffer {
    pub chat: ConversationId,
    pub number: usize,
    pub yes_number: usize,
}

impl ClaimOffer {
    /// Takes two numbers after the `used` ones, if any are left. The claim's is odd, so a habitual `2` never claims.
    pub(super) fn after(used: usize, chat: ConversationId) -> Option<Self> {
        let used = used.next_multiple_of(2);
        (used + 2 <= NUMBERS_MAX).then_some(Self { chat, number: used + 1, yes_number: used + 2 })
    }
}

/// What's left of a question that's over. The phone still shows its numbers, and people send them again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClosedQuestion {
    pub(super) used_numbers: usize,
    #[serde(default)]
    pub(super) was_about_urgency: bool,
    pub(super) at: Timestamp,
}

impl Question {
    /// "Not urgent? 2 yes, 1 claim it"
    pub(super) fn about_urgency(offer: ClaimOffer, at: Timestamp, is_repeat: bool) -> Self {
        let mut options = vec![None; offer.number];
        options.push(Some(offer.chat));

        Self {
            kind: QuestionKind::Urgency,
            options,
            claim_offer: Some(offer),
            written_at: at,
            asked_at: at,
            repeated_at: is_repeat.then_some(at),
            ..Self::default()
        }
    }

    pub fn is_about_urgency(&self) -> bool {
        self.kind == QuestionKind::Urgency
    }

    /// Whether the sender knows that the held texts weren't sent. A digit can still send them.
    pub const fn is_reported(&self) -> bool {
        self.claimed_at.is_some()
    }

    pub(super) fn needs_choice(&self) -> bool {
        !self.is_about_urgency() && !self.is_reported()
    }

    /// Also true for a question dated in the future by a wrong clock.
    pub fn has_expired(&self, now: Timestamp) -> bool {
        now.since(self.asked_at) >= RECENT || self.asked_at.is_ahead_of(now)
    }

    pub fn offers(&self, chat: ConversationId) -> bool {
        self.options.contains(&Some(chat))
    }

    /// Anything later may be below the question on the phone.
    pub(super) fn shown_at(&self) -> Timestamp {
        self.claimed_at.or(self.repeated_at).unwrap_or(self.written_at)
    }

    pub(super) const fn is_full(&self) -> bool {
        self.prompts >= PROMPTS_MAX
    }

    pub fn yes_number(&self) -> usize {
        self.claim_offer.map_or(1, |offer| offer.yes_number)
    }

    pub(super) fn number_for(&self, is_yes: bool) -> usize {
        if is_yes { self.yes_number() } else { 0 }
    }

    pub(super) fn option(&self, number: usize) -> Option<ConversationId> {
        match &self.name_offer {
            Some(offer) if offer.as_typed == number => Some(offer.chat),
            _ => *self.options.get(number.checked_sub(1)?)?,
        }
    }

    pub(super) fn saves_name(&self, number: usize) -> bool {
        let Some(offer) = &self.name_offer else { return false };
        self.option(number) == Some(offer.chat) && number != offer.as_typed
    }

    /// Offers the chat twice, with and without saving the name, if two digits are left.
    pub(super) fn offer_name(&mut self, chat: ConversationId, name: String) {
        if self.options.len() + 2 <= NUMBERS_MAX {
            self.options.extend([Some(chat), None]);
            self.name_offer = Some(NameOffer { chat, name, as_typed: self.options.len() });
        }
    }

    /// Offers only `chats`. Each keeps its number or gets an unused one, while digits last.
    pub(super) fn offering(mut self, chats: &[ConversationId]) -> Self {
        for option in &mut self.options {
            option.take_if(|id| !chats.contains(id));
        }
        self.name_offer.take_if(|offer| !chats.contains(&offer.chat));
        self.claim_offer.take_if(|offer| !chats.contains(&offer.chat));

        for chat in chats {
            if self.options.len() < NUMBERS_MAX && !self.offers(*chat) {
                self.options.push(Some(*chat));
            }
        }
        self
    }
}
