//! Builds each kind of decision whole: its action, the thread's next state, and what becomes of the held texts.

use super::input::Address;
use super::situation::Situation;
use super::{RECENT, STILL_WAITING, options};
use crate::conversations::vcard::without_summaries;
use crate::ids::ConversationId;
use crate::staff_texts::ThreadState::{Asking, DeadEnd, Idle, Talking};
use crate::staff_texts::question::PROMPTS_MAX;
use crate::staff_texts::{
    Command, Decision, Doubt, HeldTexts, NotifiedChat, Question, Reason, ReplyAction, ThreadState,
};

impl<'t> Decision<'t> {
    /// Discards and reports any held texts.
    pub(super) const fn new(action: ReplyAction<'t>, state: ThreadState) -> Self {
        Self { action, state, held: HeldTexts::Drop, has_unsent_lines: false }
    }

    const fn keeping_held(action: ReplyAction<'t>, state: ThreadState) -> Self {
        Self { action, state, held: HeldTexts::Keep, has_unsent_lines: false }
    }
}

/// Acting
impl Situation<'_> {
    pub(super) fn forward_plain<'t>(&self, chat: &NotifiedChat, text: &'t str) -> Decision<'t> {
        let is_only_topic = !self.has_recent_topic_besides(chat) && !self.has_waiting_customer_besides(chat);
        let is_obvious = self.thread.is_dedicated
            || self.continued.is_some()
            || (self.was_just_announced(chat) && is_only_topic);

        let needs_receipt = !is_obvious || self.changes_customer(chat);
        let action = ReplyAction::Forward { chat: chat.id, text, without_name: text, needs_receipt };
        Decision::new(action, self.talking_to(chat.id))
    }

    pub(super) fn forward_addressed<'t>(
        &self,
        chat: &NotifiedChat,
        address: &Address<'_, 't>,
    ) -> Decision<'t> {
        // Example: "Dana is first, then I'll come to you", meant for Ben.
        let has_another =
            self.expected.is_some_and(|expected| expected != chat) || self.has_waiting_customer_besides(chat);
        let may_be_for_another = !address.has_colon && has_another;
        let action = ReplyAction::Forward {
            chat: chat.id,
            text: address.body,
            without_name: address.rest,
            needs_receipt: may_be_for_another || self.changes_customer(chat),
        };

        if self.is_resent_with_name(address) {
            return Decision::new(action, self.talking_to(chat.id));
        }
        self.act(action, self.talking_to(chat.id))
    }

    /// Sends the held texts to the chosen chat.
    pub(super) fn select(&self, chat: ConversationId) -> Decision<'static> {
        Decision::keeping_held(ReplyAction::Select(chat), self.talking_to(chat))
    }

    pub(super) fn run(&self, command: Command, chat: &NotifiedChat) -> Decision<'static> {
        let next = if command == Command::Claim { self.talking_to(chat.id) } else { Idle };
        let action = ReplyAction::Run(command, chat.id);

        // "Can't take this one" was the sender's first try at this command, so there's nothing left to ask.
        let is_held_for_this_chat =
            self.question.is_some_and(|question| question.options.first() == Some(&chat.id));
        if is_held_for_this_chat && matches!(command, Command::Pass | Command::Block) {
            return Decision::new(action, next);
        }
        self.act(action, next)
    }

    /// An open question never gets in the way of something else. It stays open, and is asked again.
    fn act<'t>(&self, action: ReplyAction<'t>, next: ThreadState) -> Decision<'t> {
        if self.holds_own_words() {
            Decision { held: HeldTexts::AskAgain, ..Decision::new(action, self.thread.state.clone()) }
        } else {
            Decision::new(action, next)
        }
    }

    /// Whether this text takes the place of the held ones. With several held, we asked for each to be resent.
    fn is_resent_with_name(&self, address: &Address<'_, '_>) -> bool {
        let thread = self.thread;
        let is_retyped = thread.held.iter().any(|held| address.has_same_words(held));
        thread.held.len() > 1 || thread.is_held(address.rest) || is_retyped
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
    pub(super) fn ask_about_plain_text<'t>(&self, doubt: Doubt, text: &'t str) -> Decision<'t> {
        let words = without_summaries(text);
        let joins_held = self.holds_own_words();
        let question = Question {
            gives_way: self.thread.our_call.is_some() && !joins_held,
            ..self.new_question(options::for_plain_text(self, words))
        };

        self.hold(text, question, doubt, joins_held)
    }

    /// `likeliest` are the customers that the command would be about.
    pub(super) fn ask_about_command<'t>(
        &self,
        command: Command,
        likeliest: &[&NotifiedChat],
        text: &'t str,
    ) -> Decision<'t> {
        let others = options::for_plain_text(self, "").into_iter().filter_map(|id| self.thread.chat(id));
        let question = self.new_question(options::first_ids(likeliest.iter().copied().chain(others)));

        self.hold(text, question, Doubt::MayBeCommand(command), self.holds_own_words())
    }

    pub(super) fn ask_about_address<'t>(&self, doubt: Doubt, address: &Address<'_, 't>) -> Decision<'t> {
        let text = address.text_to_hold();
        let question = self.new_question(options::for_address(self, address));

        // If it may be an ordinary message, it mustn't get an answer that was meant for the held ones.
        let replaces_held = self.is_resent_with_name(address) && doubt != Doubt::MayNotBeAddress;
        let joins_held = self.holds_own_words() && !replaces_held;
        self.hold(text, question, doubt, joins_held)
    }

    fn hold<'t>(
        &self,
        text: &'t str,
        mut question: Question,
        doubt: Doubt,
        joins_held: bool,
    ) -> Decision<'t> {
        if let Some(refusal) = self.refuse_to_ask() {
            return refusal;
        }

        question.gives_way |= matches!(doubt, Doubt::MayBeCommand(_)) && !joins_held;
        let action = ReplyAction::Ask { text: Some(text), doubt };
        let Some(earlier) = self.question.filter(|_| joins_held) else {
            return Decision::new(action, Asking(question));
        };

        if self.thread.held.len() >= PROMPTS_MAX.into() {
            return self.dead_end(Reason::TooManyHeld);
        }

        // One answer sends them all, and the first one had the most to go on.
        let both = earlier.options.iter().chain(&question.options);
        question.options = options::first_ids(both.filter_map(|id| self.thread.chat(*id)));
        Decision::keeping_held(action, Asking(question))
    }

    /// The question still expires when it would have.
    pub(super) fn repeat_question(&self, doubt: Doubt) -> Decision<'static> {
        Decision::keeping_held(ReplyAction::Ask { text: None, doubt }, self.thread.state.clone())
    }

    pub(super) fn revise_question(&self, question: Question, doubt: Doubt) -> Decision<'static> {
        Decision { state: Asking(question), ..self.repeat_question(doubt) }
    }

    /// Decides about held texts whose question has expired, or was lost in an upgrade or a restore.
    pub(super) fn without_question(&self) -> Decision<'static> {
        if matches!(self.thread.state, Asking(_) | DeadEnd { .. }) {
            return self.dead_end(Reason::Expired);
        }

        let text = self.thread.held.first().map_or("", String::as_str);
        let question = self.new_question(options::for_plain_text(self, text));
        self.refuse_to_ask().unwrap_or_else(|| self.revise_question(question, Doubt::LostQuestion))
    }

    fn new_question(&self, options: Vec<ConversationId>) -> Question {
        Question {
            options,
            gives_way: false,
            written_at: self.thread.now,
            asked_at: self.thread.processed_at,
            prompts: self.unanswered_prompts() + 1,
        }
    }
}

/// Sending nothing
impl Situation<'_> {
    pub(super) fn ignore(&self) -> Decision<'static> {
        Decision::keeping_held(ReplyAction::Ignore, self.thread.state.clone())
    }

    /// Responds, and leaves any held texts to their question or its expiry.
    pub(super) fn leave_unchanged(&self, action: ReplyAction<'static>) -> Decision<'static> {
        Decision { action, ..self.ignore() }
    }

    pub(super) fn decline_command(&self, reason: Reason) -> Decision<'static> {
        self.leave_unchanged(ReplyAction::Decline(reason))
    }

    pub(super) fn stray(&self) -> Decision<'static> {
        self.refuse_to_ask().unwrap_or_else(|| self.dead_end(Reason::Stray))
    }

    fn dead_end(&self, reason: Reason) -> Decision<'static> {
        let state = DeadEnd { at: self.thread.now, prompts: self.unanswered_prompts() + 1 };
        Decision::new(ReplyAction::Decline(reason), state)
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
    pub(super) fn unanswered_prompts(&self) -> u8 {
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
