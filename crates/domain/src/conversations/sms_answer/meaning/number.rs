//! A lone digit can be a choice, a claim, or a reply to "What time?"

use super::{Choice, IN_MIND, KnownChat, Meaning, Phone, Thread};
use crate::ids::ConversationId;

impl Phone<'_> {
    /// `None` if the digit can't be a choice and should be treated as a reply.
    pub(super) fn chosen_by<'w>(&self, number: usize, words: &'w str) -> Option<Meaning<'w>> {
        let asked = self.choice().filter(|choice| !choice.offered.is_empty());
        let is_open = asked.is_some_and(|asked| asked.chosen.is_none());
        let emergency = self.in_conversation().filter(|chat| {
            chat.is_new_emergency && number == 1 && !is_open && self.topics().all(|topic| topic == chat.id)
        });
        if let Some(chat) = emergency {
            return Some(Meaning::Take(chat.id));
        }
        let is_talking = self.in_conversation().is_some_and(|chat| chat.is_own)
            || self
                .known
                .iter()
                .any(|chat| chat.thread == Thread::Own && chat.is_own && chat.answered_at.is_some());
        if self.replies_to_customer(number) || (!is_open && (is_talking || self.was_told_of_nobody())) {
            return None;
        }
        let Some(asked) = asked.filter(|asked| self.now.since(asked.at) < IN_MIND) else {
            return (number == 1 || is_open).then(|| self.take());
        };
        let known: Vec<_> = asked.offered.iter().copied().filter(|id| self.chat(*id).is_some()).collect();
        // Once the question is settled, a number could also be a reply to a later notice.
        let fits = |id: &ConversationId| {
            if is_open { asked.offered.contains(id) } else { asked.offered.get(number - 1) == Some(id) }
        };
        let is_told_of_others = self.here().any(|chat| chat.told_at > asked.at && !fits(&chat.id));
        Some(match asked.offered.get(number - 1).filter(|chosen| known.contains(chosen)) {
            Some(chosen) if is_open && self.claims_emergency(*chosen, asked) => Meaning::Chosen(*chosen),
            Some(chosen) if is_told_of_others && is_open => self.ask(&[*chosen], None),
            _ if is_told_of_others => self.ask(&[], None),
            // There is nothing to send or claim, so it's either a repeated choice or a reply.
            Some(chosen) if !is_open && number != 1 && self.chat(*chosen).is_some_and(|chat| chat.is_own) => {
                self.ask(&[*chosen], Some(words))
            }
            Some(chosen) => Meaning::Chosen(*chosen),
            // A reply meant for a customer who is gone must not go to another one.
            None if known.is_empty() => Meaning::NoChat,
            None => self.ask(&known, (!is_open).then_some(words)),
        })
    }

    /// Whether a customer has written since the last question, and the number isn't expected as a choice or a claim.
    fn replies_to_customer(&self, number: usize) -> bool {
        let Some((asked, latest)) = self.choice().zip(self.known.iter().max_by_key(|chat| chat.told_at))
        else {
            return false;
        };
        let is_choosing = !self.waiting.is_empty()
            || (self.open_question(IN_MIND).is_some() && latest.answered_at.is_none());
        let may_claim = latest.is_new_emergency || (number == 1 && !latest.is_own);
        latest.told_at > asked.at && !is_choosing && !may_claim
    }

    /// With no text held, nothing can be misrouted. Only a newer urgent chat makes the choice ambiguous.
    fn claims_emergency(&self, chosen: ConversationId, asked: &Choice) -> bool {
        let is_rival =
            |chat: &KnownChat| chat.id != chosen && chat.is_new_emergency && chat.told_at > asked.at;
        self.waiting.is_empty()
            && self.chat(chosen).is_some_and(|chat| chat.is_new_emergency)
            && !self.known.iter().any(is_rival)
    }

    fn take<'w>(&self) -> Meaning<'w> {
        match &self.meant()[..] {
            [] if self.topics().next().is_none() => Meaning::NoChat,
            [one] if self.topics().all(|topic| topic == one.id) => Meaning::Take(one.id),
            _ => self.ask(&[], None),
        }
    }
}
