//! Builds each kind of decision whole: its action, the thread's next state, and what becomes of the held texts.

use super::options::Options;
use super::situation::Situation;
use super::{RECENT, STILL_WAITING};
use crate::ids::ConversationId;
use crate::staff_texts::ThreadState::{Asking, DeadEnd, Idle, Talking};
use crate::staff_texts::parse_choice::CLAIM;
use crate::staff_texts::question::PROMPTS_MAX;
use crate::staff_texts::{
    ClaimOffer, Decision, Doubt, NotifiedChat, Question, QuestionKind, Reason, ReplyAction, ThreadState,
};

impl<'t> Decision<'t> {
    /// Discards and reports any held texts.
    pub(super) const fn new(action: ReplyAction<'t>, state: ThreadState) -> Self {
        Self { action, state, drops_held: true }
    }

    const fn keeping_held(action: ReplyAction<'t>, state: ThreadState) -> Self {
        Self { action, state, drops_held: false }
    }

    pub(super) const fn discard() -> Self {
        Self::new(ReplyAction::Decline(Reason::Discarded), Idle)
    }
}

/// Sending and claiming
impl Situation<'_> {
    pub(super) fn forward_plain<'t>(&self, chat: &NotifiedChat, text: &'t str) -> Decision<'t> {
        let is_only_topic = !self.has_recent_topic_besides(chat) && !self.has_waiting_customer_besides(chat);
        let is_obvious = self.thread.is_dedicated
            || self.continued.is_some()
            || (self.was_just_announced(chat) && is_only_topic);

        let needs_receipt = !is_obvious || self.changes_customer(chat);
        Decision::new(ReplyAction::Forward { chat: chat.id, text, needs_receipt }, self.talking_to(chat.id))
    }

    /// An open question stays open, unless this is its held text, typed again with a name.
    pub(super) fn forward_addressed<'t>(&self, chat: &NotifiedChat, text: &'t str) -> Decision<'t> {
        let action = ReplyAction::Forward { chat: chat.id, text, needs_receipt: self.changes_customer(chat) };

        let keeps_question = self.question.is_some() && !self.thread.is_held(text);
        if keeps_question { self.keep(action) } else { Decision::new(action, self.talking_to(chat.id)) }
    }

    /// Sends the held texts to the chosen chat. If there are none, the question was which chat to claim.
    pub(super) fn select(&self, chat: ConversationId, saves_name: bool) -> Decision<'static> {
        if self.thread.held.is_empty() {
            return self.claim(chat);
        }

        let action = if saves_name { ReplyAction::SelectAndName(chat) } else { ReplyAction::Select(chat) };
        Decision::keeping_held(action, self.talking_to(chat))
    }

    pub(super) fn claim(&self, chat: ConversationId) -> Decision<'static> {
        if self.thread.chat(chat).is_some_and(|chat| chat.is_unannounced) {
            return self.dead_end(Reason::NoChat);
        }

        Decision::new(ReplyAction::Claim(chat), self.talking_to(chat))
    }

    /// Reports the held texts as unsent. If they were offered to this customer, the number for yes still sends them.
    pub(super) fn only_claim(&self, question: &Question, offer: ClaimOffer) -> Decision<'static> {
        let can_still_send =
            !self.thread.held.is_empty() && question.option(offer.yes_number) == Some(offer.chat);
        if !can_still_send {
            return self.claim(offer.chat);
        }

        let reported = Question { claimed_at: Some(self.thread.now), ..question.clone() };
        Decision::keeping_held(ReplyAction::Claim(offer.chat), Asking(reported))
    }

    const fn talking_to(&self, chat: ConversationId) -> ThreadState {
        Talking { chat, at: self.thread.now }
    }

    /// A receipt shows a mistake that no rule can detect, so a change of customer on a busy day gets one.
    fn changes_customer(&self, chat: &NotifiedChat) -> bool {
        let thread = self.thread;
        let mut others = thread.chats.iter().filter(|other| other.id != chat.id);
        let is_busy = others.any(|other| thread.now.since(other.notified_at) < STILL_WAITING);

        !self.is_topic(chat) || (is_busy && thread.last_replied_chat() != Some(chat.id))
    }
}

/// Asking
impl Situation<'_> {
    /// Holds `text` for a new question, which replaces any open one.
    pub(super) fn ask_who<'t>(&self, doubt: Doubt, text: Option<&'t str>, options: &Options) -> Decision<'t> {
        // Sending the same digit once more mustn't choose a customer for it.
        let used = if doubt == Doubt::MayBeAnswer { self.recent_numbers() } else { self.open_numbers() };

        // Whoever declines our call with a text may follow it with `1`, so that never sends the text.
        let called_about =
            if text.is_some() { self.declinable_call().and_then(|call| call.chat) } else { None };
        let first_choice = options.chats.first().and_then(|id| self.thread.chat(*id));
        let question = match first_choice {
            Some(chat) if called_about == Some(chat.id) && chat.is_emergency() => {
                self.new_question(options, used, self.claim_offer(chat, used))
            }
            _ if called_about.is_some() => self.new_question(options, used.max(CLAIM), None),
            _ => self.new_question(options, used, None),
        };

        self.refuse_to_ask()
            .unwrap_or_else(|| Decision::new(ReplyAction::Ask { text, doubt }, Asking(question)))
    }

    fn claim_offer(&self, chat: &NotifiedChat, used: usize) -> Option<ClaimOffer> {
        let offer = ClaimOffer::after(used, chat.id)?;

        // After a second call, the same number still claims the same chat.
        let earlier = self.last_question.and_then(|question| question.claim_offer);
        let number = earlier.filter(|earlier| earlier.chat == chat.id).unwrap_or(offer).number;
        Some(ClaimOffer { number, ..offer })
    }

    pub(super) fn ask_to_dismiss(&self, options: &Options) -> Decision<'static> {
        self.refuse_to_ask().unwrap_or_else(|| {
            let question = Question {
                kind: QuestionKind::Dismissal,
                ..self.new_question(options, self.open_numbers(), None)
            };
            Decision::new(
                ReplyAction::Ask { text: None, doubt: Doubt::UnconfirmedDismissal },
                Asking(question),
            )
        })
    }

    /// The phone may show numbers that mean nothing now, so this question requires a name.
    pub(super) fn ask_about_held_texts(&self) -> Decision<'static> {
        self.refuse_to_ask().unwrap_or_else(|| {
            let question = self.new_question(&Options::new(self, Vec::new()), 0, None);
            Decision::keeping_held(
                ReplyAction::Ask { text: None, doubt: Doubt::LostQuestion },
                Asking(question),
            )
        })
    }

    /// It skips the `used` numbers, unless we just asked about the same chat.
    pub(super) fn ask_urgency(&self, chat: &NotifiedChat, used: usize) -> Decision<'static> {
        // The question quotes the customer.
        if chat.is_unannounced {
            return self.dead_end(Reason::NoChat);
        }

        let asked_before = self.thread.state.question().filter(|question| question.is_about_urgency());
        let same_offer =
            asked_before.and_then(|question| question.claim_offer).filter(|offer| offer.chat == chat.id);
        let Some(offer) = same_offer.or_else(|| ClaimOffer::after(used, chat.id)) else {
            return Decision::discard();
        };

        let question = Question::about_urgency(offer, self.thread.processed_at, same_offer.is_some());
        Decision::new(ReplyAction::AskUrgency(offer), Asking(question))
    }

    pub(super) fn repeat(&self, question: Question, doubt: Doubt) -> Decision<'static> {
        let repeated = Question { repeated_at: Some(self.thread.processed_at), claimed_at: None, ..question };
        Decision::keeping_held(ReplyAction::Ask { text: None, doubt }, Asking(repeated))
    }

    /// Adds `text` to the held ones. The numbers stay the same.
    pub(super) fn join<'t>(&self, question: &Question, text: &'t str) -> Decision<'t> {
        let joined = Question {
            options: question.options.clone(),
            name_offer: question.name_offer.clone(),
            claim_offer: question.claim_offer,
            ..self.blank_question()
        };

        Decision::keeping_held(
            ReplyAction::Ask { text: Some(text), doubt: Doubt::TextIsHeld },
            Asking(joined),
        )
    }

    /// It skips the `used` numbers of the question before, because an answer to that one may be on its way.
    fn new_question(&self, options: &Options, used: usize, claim_offer: Option<ClaimOffer>) -> Question {
        let mut question = Question { claim_offer, ..self.blank_question() };

        let first_number = question.yes_number() + usize::from(options.is_for_outsider);
        question.options = vec![None; used.max(first_number - 1)];

        if let (Some(first), Some(name)) = (options.chats.first(), &options.name_to_save) {
            question.offer_name(*first, name.clone());
        }
        question.offering(&options.chats)
    }

    fn blank_question(&self) -> Question {
        let follows_question = match self.thread.state {
            Asking(question) => !question.is_about_urgency(),
            DeadEnd { .. } => true,
            Idle | Talking { .. } => false,
        };
        Question {
            written_at: self.thread.now,
            asked_at: self.thread.processed_at,
            is_revised: follows_question,
            prompts: self.unanswered_prompts() + 1,
            ..Question::default()
        }
    }
}

/// Sending nothing
impl Situation<'_> {
    pub(super) fn keep<'t>(&self, action: ReplyAction<'t>) -> Decision<'t> {
        Decision::keeping_held(action, self.thread.state.clone())
    }

    pub(super) fn ignore(&self) -> Decision<'static> {
        self.keep(ReplyAction::Ignore)
    }

    pub(super) fn dead_end(&self, reason: Reason) -> Decision<'static> {
        let state = DeadEnd { at: self.thread.now, prompts: self.unanswered_prompts() + 1 };
        Decision::new(ReplyAction::Decline(reason), state)
    }

    /// The held texts are reported, unless they were already.
    pub(super) fn expire(&self) -> Decision<'static> {
        if self.thread.state.question().is_some_and(Question::is_reported) {
            return Decision::new(ReplyAction::Ignore, Idle);
        }

        self.dead_end(Reason::Expired)
    }

    pub(super) fn decline_late_answer(&self) -> Decision<'static> {
        match self.thread.state {
            DeadEnd { .. } => Decision::new(ReplyAction::Decline(Reason::TooLate), self.thread.state.clone()),
            _ => self.dead_end(Reason::TooLate),
        }
    }

    /// `None` unless there's no one to offer, or we seem to be talking to an auto-responder.
    fn refuse_to_ask(&self) -> Option<Decision<'static>> {
        let prompts = self.unanswered_prompts();
        if prompts > PROMPTS_MAX {
            return Some(self.ignore());
        }
        if self.thread.chats.is_empty() {
            return Some(self.dead_end(Reason::NoChat));
        }
        (prompts == PROMPTS_MAX).then(|| self.dead_end(Reason::TooManyHeld))
    }

    /// Our questions and refusals in a row, with nothing else in between.
    fn unanswered_prompts(&self) -> u8 {
        let thread = self.thread;
        match thread.state {
            Asking(question) if !thread.has_news_since(question.written_at) => question.prompts,
            DeadEnd { at, prompts } if thread.now.since(*at) < RECENT && !thread.has_news_since(*at) => {
                *prompts
            }
            _ => 0,
        }
    }
}
