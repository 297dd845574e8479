//! A lone digit can be a choice, a claim, or a reply to "What time?"

use super::{Choice, HOLD_WINDOW, NotifiedChat, ReplyAction, ReplyRouter};
use crate::conversations::sms_replies::Thread;
use crate::ids::ConversationId;

impl ReplyRouter<'_> {
    /// `None` if the digit can't be a choice and should be treated as a reply.
    pub(super) fn route_digit<'w>(&self, number: usize, text: &'w str) -> Option<ReplyAction<'w>> {
        let asked = self.choice().filter(|choice| !choice.offered.is_empty());
        let is_open = asked.is_some_and(|asked| asked.chosen.is_none());
        let urgent_chat = self.active_chat().filter(|chat| {
            chat.is_newly_urgent && number == 1 && !is_open && self.topics().all(|topic| topic == chat.id)
        });
        if let Some(chat) = urgent_chat {
            return Some(ReplyAction::Claim(chat.id));
        }
        let is_mid_conversation = self.active_chat().is_some_and(|chat| chat.is_claimed_by_sender)
            || self.chats.iter().any(|chat| {
                chat.thread == Thread::Dedicated && chat.is_claimed_by_sender && chat.replied_at.is_some()
            });
        if self.replies_to_customer(number)
            || (!is_open && (is_mid_conversation || self.sent_no_chat_recently()))
        {
            return None;
        }
        let Some(asked) = asked.filter(|asked| self.now.since(asked.at) < HOLD_WINDOW) else {
            return (number == 1 || is_open).then(|| self.claim());
        };
        let known: Vec<_> = asked.offered.iter().copied().filter(|id| self.chat(*id).is_some()).collect();
        // Once the question is settled, a number could also be a reply to a later notice.
        let fits = |id: &ConversationId| {
            if is_open { asked.offered.contains(id) } else { asked.offered.get(number - 1) == Some(id) }
        };
        let has_newer_notices = self.in_thread().any(|chat| chat.notified_at > asked.at && !fits(&chat.id));
        Some(match asked.offered.get(number - 1).filter(|chosen| known.contains(chosen)) {
            Some(chosen) if is_open && self.claims_urgent_chat(*chosen, asked) => {
                ReplyAction::Select(*chosen)
            }
            Some(chosen) if has_newer_notices && is_open => self.ask(&[*chosen], None),
            _ if has_newer_notices => self.ask(&[], None),
            // There is nothing to send or claim, so it's either a repeated choice or a reply.
            Some(chosen)
                if !is_open
                    && number != 1
                    && self.chat(*chosen).is_some_and(|chat| chat.is_claimed_by_sender) =>
            {
                self.ask(&[*chosen], Some(text))
            }
            Some(chosen) => ReplyAction::Select(*chosen),
            // A reply meant for a customer who is gone must not go to another one.
            None if known.is_empty() => ReplyAction::NoChat,
            None => self.ask(&known, (!is_open).then_some(text)),
        })
    }

    /// Whether a customer has written since the last question, and the number isn't expected as a choice or a claim.
    fn replies_to_customer(&self, number: usize) -> bool {
        let Some((asked, latest)) = self.choice().zip(self.chats.iter().max_by_key(|chat| chat.notified_at))
        else {
            return false;
        };
        let is_choosing = !self.held.is_empty()
            || (self.open_question(HOLD_WINDOW).is_some() && latest.replied_at.is_none());
        let may_claim = latest.is_newly_urgent || (number == 1 && !latest.is_claimed_by_sender);
        latest.notified_at > asked.at && !is_choosing && !may_claim
    }

    /// With no text held, nothing can be misrouted. Only a newer urgent chat makes the choice ambiguous.
    fn claims_urgent_chat(&self, chosen: ConversationId, asked: &Choice) -> bool {
        let is_newer_urgent =
            |chat: &NotifiedChat| chat.id != chosen && chat.is_newly_urgent && chat.notified_at > asked.at;
        self.held.is_empty()
            && self.chat(chosen).is_some_and(|chat| chat.is_newly_urgent)
            && !self.chats.iter().any(is_newer_urgent)
    }

    fn claim<'w>(&self) -> ReplyAction<'w> {
        match &self.candidates()[..] {
            [] if self.topics().next().is_none() => ReplyAction::NoChat,
            [one] if self.topics().all(|topic| topic == one.id) => ReplyAction::Claim(one.id),
            _ => self.ask(&[], None),
        }
    }
}
