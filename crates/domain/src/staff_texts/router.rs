//! The state machine: a thread's state and a staff text give an action and the next state.

mod addressed;
mod not_urgent;
mod open_question;
mod plain_text;
mod topics;

use std::time::Duration;

use super::ThreadState::{Asking, AskingUrgency, DeadEnd, Idle, Talking};
use super::name_matching::{self, split_prefix};
use super::parse_choice::{parse_lone_digit, parse_yes_no};
use super::thread_state::{PROMPTS_MAX, RECENT};
use super::{
    Activity, ActivityKind, Decision, Note, NotifiedChat, Question, Reason, ReplyAction, ThreadState,
    WaitKind,
};
use crate::ids::ConversationId;
use crate::time::Timestamp;

/// A text this soon after another continues it.
const CONTINUATION: Duration = Duration::from_secs(2 * 60);
/// A text that arrives this soon after ours was written without reading ours.
const CROSSING: Duration = Duration::from_secs(5);
const OPTIONS_MAX: usize = 3;

/// An SMS thread at the moment a staff text arrives in it.
#[derive(Clone, Copy, Debug)]
pub struct ReplyRouter<'a> {
    pub state: &'a ThreadState,
    /// The texts that wait for an answer, oldest first.
    pub held: &'a [&'a str],
    /// The chats that can be reached from this thread.
    pub chats: &'a [NotifiedChat],
    pub history: &'a [Activity],
    /// Whether the thread is a per-chat number's.
    pub is_dedicated: bool,
    /// Whether the text may have been sent to decline our call: "Can I call you later?"
    pub is_being_called: bool,
    pub sender_name: &'a str,
    pub teammates: &'a [String],
    /// The names of customers that the sender may know, but can't reach from this thread.
    pub other_customers: &'a [String],
    /// When the text arrived.
    pub now: Timestamp,
    /// Later than `now` after an outage.
    pub processed_at: Timestamp,
}

impl ReplyRouter<'_> {
    pub fn route<'t>(&self, text: &'t str, has_files: bool) -> Decision<'t> {
        if !has_files && self.is_repeat(text) {
            return self.keep(ReplyAction::Ignore);
        }
        let caption = (has_files && !self.addressed_as(text).is_empty()).then_some((text, ""));
        if let Some((name, rest)) = split_prefix(text, self.chats).or(caption) {
            return self.route_addressed(name, (has_files || !rest.is_empty()).then_some(rest), text);
        }
        let command = match self.question() {
            _ if has_files || name_matching::is_greeting(text) => None,
            Some(question) => self.answer(question, text),
            None => self.answer_urgency(text).or_else(|| self.command(text)),
        };
        command
            .or_else(|| self.route_by_salutation(text))
            .or_else(|| self.join(text))
            .unwrap_or_else(|| self.route_plain(text))
    }

    /// What happens to held texts when no text arrives.
    pub fn tick(&self) -> Decision<'static> {
        match self.state {
            Asking(_) if self.question().is_some() => self.keep(ReplyAction::Ignore),
            Asking(_) => self.dead_end(Reason::Expired),
            _ if self.chats.is_empty() => self.dead_end(Reason::NoChat),
            // They were postponed, or an earlier release asked with numbers that mean nothing now.
            _ => Decision { drops_held: false, ..self.ask(&[], None, None) },
        }
    }

    /// With no open question, `1` claims a chat, `0` dismisses one, and a late answer sends nothing.
    fn command(&self, text: &str) -> Option<Decision<'static>> {
        let digit = parse_lone_digit(text).or_else(|| self.worded_command(text));
        let ended_at = match self.state {
            Asking(question) => Some(question.asked_at.plus(RECENT)),
            DeadEnd { at, .. } => Some(*at),
            _ if digit.is_some() && !self.held.is_empty() => return Some(self.tick()),
            Idle | Talking { .. } | AskingUrgency { .. } => None,
        };
        let is_answer = digit.is_some() || parse_yes_no(text).is_some() || !self.named(text).is_empty();
        let is_choice = digit > Some(1) || (digit == Some(1) && self.claim().is_none());
        let is_late = |at| !self.has_news_since(at) || (is_choice && self.now.since(at) < RECENT);
        match digit {
            _ if is_answer && !self.chats.is_empty() && ended_at.is_some_and(is_late) => {
                let state =
                    if let DeadEnd { .. } = self.state { self.state.clone() } else { self.tick().state };
                Some(decide(ReplyAction::Decline(Reason::TooLate), state))
            }
            Some(0) => Some(self.ask_to_dismiss()),
            Some(1) => self.claim(),
            _ => None,
        }
    }

    /// Offers the waiting chats in the last notification. An emergency must first be marked not urgent.
    fn ask_to_dismiss(&self) -> Decision<'static> {
        let shown = || self.history.iter().filter(|activity| activity.kind != ActivityKind::Receipt);
        let latest_at = shown().map(|activity| activity.at).max();
        let is_latest = |chat: &&NotifiedChat| {
            shown().any(|activity| activity.chat == Some(chat.id) && Some(activity.at) == latest_at)
        };
        let waiting: Vec<_> =
            self.chats.iter().filter(|chat| chat.wait != WaitKind::None).filter(is_latest).collect();
        if waiting.is_empty() {
            return decide(ReplyAction::Decline(Reason::Discarded), Idle);
        } else if let Some(emergency) = waiting.iter().find(|chat| chat.wait == WaitKind::Emergency) {
            return self.ask_urgency(emergency);
        }
        let mut decision = self.ask(&waiting, None, None);
        if let Asking(question) = &mut decision.state {
            question.is_dismissal = true;
        }
        decision
    }

    /// `None` if the sender has nothing to claim, so `1` may answer "How many?"
    fn claim(&self) -> Option<Decision<'static>> {
        let mut likeliest = self.likeliest("");
        likeliest.sort_by_key(|chat| !chat.needs_claim());
        let chat = likeliest.first()?;
        let is_talking = chat.replied_at.is_some() && (chat.is_unanswered || self.is_dedicated);
        if is_talking && chat.is_claimed_by_sender && chat.wait != WaitKind::Emergency {
            return None;
        }
        let latest = self.latest(|activity| activity.kind != ActivityKind::Receipt);
        let is_only_emergency = chat.wait == WaitKind::Emergency
            && !self.has_other_emergency(chat)
            && latest.is_some_and(|latest| latest.chat == Some(chat.id));
        let is_ambiguous = !is_only_emergency && self.topics().flatten().any(|topic| topic != chat.id);
        Some(if is_ambiguous { self.ask(&likeliest, None, None) } else { self.select(chat.id) })
    }

    fn select(&self, chat: ConversationId) -> Decision<'static> {
        let state = Talking { chat, at: self.now };
        if self.held.is_empty() || self.question().is_none() {
            if self.chat(chat).is_some_and(|chat| chat.is_unannounced) {
                return self.dead_end(Reason::NoChat);
            }
            return decide(ReplyAction::Claim(chat), state);
        }
        Decision { action: ReplyAction::Select(chat), state, drops_held: false }
    }

    fn forward<'t>(&self, chat: ConversationId, text: &'t str) -> Decision<'t> {
        if self.is_being_called && parse_lone_digit(text) != Some(1) {
            return self.ask(self.chat(chat).as_slice(), Some(text), None);
        }
        let action = ReplyAction::Forward { chat, text, needs_receipt: self.needs_receipt(chat) };
        decide(action, Talking { chat, at: self.now })
    }

    /// Opens a question that offers `chats`. With none, it requires a name, and offers only nameless customers.
    fn ask<'t>(&self, chats: &[&NotifiedChat], text: Option<&'t str>, note: Option<Note>) -> Decision<'t> {
        if self.prompts() > PROMPTS_MAX {
            return self.keep(ReplyAction::Ignore);
        } else if self.chats.is_empty() {
            return self.dead_end(Reason::NoChat);
        } else if self.prompts() == PROMPTS_MAX {
            return self.dead_end(Reason::TooManyHeld);
        }
        let nameless: Vec<_> = self.likeliest("").into_iter().filter(|chat| chat.is_nameless()).collect();
        let used = self.question().map_or(usize::from(chats.is_empty()), |replaced| replaced.options.len());
        let question =
            self.restarted(vec![None; used]).offering(&ids(if chats.is_empty() { &nameless } else { chats }));
        decide(ReplyAction::Ask { text, note }, Asking(question))
    }

    fn restarted(&self, options: Vec<Option<ConversationId>>) -> Question {
        let written_at = self.now;
        let asked_at = self.processed_at;
        let is_revised = matches!(self.state, Asking(_) | DeadEnd { .. });
        Question {
            options,
            written_at,
            asked_at,
            is_revised,
            repeated_at: None,
            prompts: self.prompts() + 1,
            postponed: 0,
            is_dismissal: false,
            name_offer: None,
        }
    }

    fn dead_end(&self, reason: Reason) -> Decision<'static> {
        decide(ReplyAction::Decline(reason), DeadEnd { at: self.now, prompts: self.prompts() + 1 })
    }

    fn prompts(&self) -> u8 {
        match self.state {
            Asking(question) if !self.has_news_since(question.written_at) => question.prompts,
            DeadEnd { at, prompts } if self.continues(*at) && !self.has_news_since(*at) => *prompts,
            _ => 0,
        }
    }

    fn keep<'t>(&self, action: ReplyAction<'t>) -> Decision<'t> {
        Decision { action, state: self.state.clone(), drops_held: false }
    }

    fn question(&self) -> Option<&Question> {
        let Asking(question) = self.state else { return None };
        (!question.has_expired(self.now.max(question.asked_at).min(self.processed_at))).then_some(question)
    }

    fn continues(&self, at: Timestamp) -> bool {
        (at..=at.plus(CONTINUATION)).contains(&self.now)
    }

    fn addressed_as(&self, name: &str) -> Vec<&NotifiedChat> {
        name_matching::find(self.chats, |chat| name_matching::is_addressed_as(name, chat))
    }

    fn named(&self, name: &str) -> Vec<&NotifiedChat> {
        name_matching::find(self.chats, |chat| name_matching::is_named(name, chat))
    }
}

const fn decide(action: ReplyAction<'_>, state: ThreadState) -> Decision<'_> {
    Decision { action, state, drops_held: true }
}

fn ids(chats: &[&NotifiedChat]) -> Vec<ConversationId> {
    chats.iter().take(OPTIONS_MAX).map(|chat| chat.id).collect()
}
