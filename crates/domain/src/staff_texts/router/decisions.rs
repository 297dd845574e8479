//! Builds each kind of decision whole: its action, the thread's next state, and what becomes of the held texts.

use super::options::Options;
use super::situation::Situation;
use super::{RECENT, STILL_WAITING};
use crate::ids::ConversationId;
use crate::staff_texts::ThreadState::{Asking, DeadEnd, Idle, Talking};
use crate::staff_texts::question::PROMPTS_MAX;
use crate::staff_texts::{
    Decision, Doubt, NotifiedChat, Question, QuestionKind, Reason, ReplyAction, ThreadState,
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

        let keeps_question =
            self.question.is_some() && !self.thread.is_held(text) && !self.thread.is_being_called;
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
        self.refuse_to_ask().unwrap_or_else(|| {
            Decision::new(
                ReplyAction::Ask { text, doubt },
                Asking(self.new_question(QuestionKind::Who, options)),
            )
        })
    }

    pub(super) fn ask_to_dismiss(&self, options: &Options) -> Decision<'static> {
        self.refuse_to_ask().unwrap_or_else(|| {
            let question = self.new_question(QuestionKind::Dismissal, options);
            Decision::new(
                ReplyAction::Ask { text: None, doubt: Doubt::UnconfirmedDismissal },
                Asking(question),
            )
        })
    }

    /// The phone may show numbers that mean nothing now, so this question requires a name.
    pub(super) fn ask_about_held_texts(&self) -> Decision<'static> {
        self.refuse_to_ask().unwrap_or_else(|| {
            let question = self.new_question(QuestionKind::Who, &Options::new(self, Vec::new()));
            Decision::keeping_held(
                ReplyAction::Ask { text: None, doubt: Doubt::LostQuestion },
                Asking(question),
            )
        })
    }

    pub(super) fn ask_urgency(&self, chat: &NotifiedChat) -> Decision<'static> {
        // The question quotes the customer.
        if chat.is_unannounced {
            return self.dead_end(Reason::NoChat);
        }

        let question = Question::about_urgency(chat.id, self.thread.processed_at);
        Decision::new(ReplyAction::AskUrgency(chat.id), Asking(question))
    }

    pub(super) fn repeat(&self, question: Question, doubt: Doubt) -> Decision<'static> {
        let repeated = Question { repeated_at: Some(self.thread.processed_at), ..question };
        Decision::keeping_held(ReplyAction::Ask { text: None, doubt }, Asking(repeated))
    }

    /// Adds `text` to the held ones. The numbers stay the same.
    pub(super) fn join<'t>(&self, question: &Question, text: &'t str) -> Decision<'t> {
        let joined = Question {
            options: question.options.clone(),
            name_offer: question.name_offer.clone(),
            ..self.blank_question()
        };

        Decision::keeping_held(
            ReplyAction::Ask { text: Some(text), doubt: Doubt::TextIsHeld },
            Asking(joined),
        )
    }

    /// It skips the numbers of the question that it replaces, because an answer to that one may be on its way.
    fn new_question(&self, kind: QuestionKind, options: &Options) -> Question {
        let skipped =
            self.question.map_or(usize::from(options.is_for_outsider), |replaced| replaced.options.len());
        let mut question = Question { kind, options: vec![None; skipped], ..self.blank_question() };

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
