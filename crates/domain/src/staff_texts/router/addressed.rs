//! A text that starts with a name goes to that customer, unless the name may be someone else's.

use super::{Asking, RECENT, ReplyRouter};
use crate::staff_texts::name_matching::{
    find, is_introduced_as, is_part_of, name_after_greeting, name_before_comma, name_to_save, opens_with,
    without_addressee,
};
use crate::staff_texts::parse_choice::parse_lone_digit;
use crate::staff_texts::phone_auto_replies::is_likely_unintended;
use crate::staff_texts::{Activity, ActivityKind, Decision, Note, NotifiedChat, ReplyAction, WaitKind};

impl ReplyRouter<'_> {
    pub(super) fn route_addressed<'t>(
        &self,
        name: &str,
        rest: Option<&'t str>,
        whole: &'t str,
    ) -> Decision<'t> {
        if let Some(question) = self.question().filter(|_| rest.is_none()) {
            let no_match = ReplyAction::Ask { text: None, note: Some(Note::NoMatch(name.to_owned())) };
            return self.answer(question, name).unwrap_or_else(|| self.keep(no_match));
        }
        let matches = self.addressed_as(name);
        let guesses = self.guesses(name);
        match (&matches[..], rest) {
            ([], _) if guesses.is_empty() => self.ask(&[], Some(whole), Some(Note::NoMatch(name.to_owned()))),
            ([], Some(_)) => self.ask_about_guesses(name, &guesses, whole),
            ([], None) => self.ask(&guesses, Some(whole), None),
            ([one], None) if !one.is_closed && !one.is_unannounced => self.select(one.id),
            ([one], Some(text)) if one.wait == WaitKind::Emergency && parse_lone_digit(text) == Some(0) => {
                self.ask_urgency(one)
            }
            ([one], Some(text)) if guesses.is_empty() && self.is_certain(name, one) => {
                match self.question() {
                    Some(_) if !self.is_held(text) && !self.is_being_called => {
                        self.keep(self.forward(one.id, text).action)
                    }
                    _ => self.forward(one.id, text),
                }
            }
            _ => {
                let mut offered = matches;
                for chat in guesses.into_iter().chain(self.recent_strangers().flatten()) {
                    if !offered.contains(&chat) {
                        offered.push(chat);
                    }
                }
                self.ask(&offered, rest, None)
            }
        }
    }

    fn ask_about_guesses<'t>(&self, typed: &str, guesses: &[&NotifiedChat], whole: &'t str) -> Decision<'t> {
        let names: Option<Vec<_>> = guesses.iter().map(|chat| name_to_save(typed, chat)).collect();
        let name = match names.as_deref() {
            Some([name]) => name,
            // Several customers gave this name, so it wouldn't tell them apart.
            Some(_) => return self.ask(guesses, Some(without_addressee(whole)), None),
            None => return self.ask(guesses, Some(whole), None),
        };
        let mut decision = self.ask(guesses, Some(whole), None);
        if let (ReplyAction::Ask { .. }, Asking(question)) = (&decision.action, &mut decision.state) {
            question.offer_name(guesses[0].id, name.clone());
        }
        decision
    }

    /// `None` unless the text starts with `Ada,` or `Hi Ada`. The name stays in the text. While texts are held,
    /// it may be an answer instead.
    pub(super) fn route_by_salutation<'t>(&self, text: &'t str) -> Option<Decision<'t>> {
        if !self.held.is_empty() || is_likely_unintended(text) {
            return None;
        }
        // "Hi Sam here" introduces the sender, and "Hi Ben" may greet a nameless customer that they just spoke to.
        let has_met_stranger = self
            .chats
            .iter()
            .any(|chat| chat.is_nameless() && self.last_seen(chat) > Some(self.now.minus(RECENT)));
        let greeted =
            name_after_greeting(text).filter(|name| !has_met_stranger && !is_part_of(name, self.sender_name));
        let name = greeted.as_deref().or_else(|| name_before_comma(text))?;
        let matches = self.addressed_as(name);
        let is_teammate = self.teammates.iter().any(|teammate| opens_with(text, teammate));
        // "June, probably" may answer the customer who just asked when.
        let may_be_answer = self
            .announced_chat()
            .into_iter()
            .chain(self.continued_chat())
            .any(|chat| !matches.contains(&chat));
        (!matches.is_empty() && !is_teammate && !may_be_answer)
            .then(|| self.route_addressed(name, Some(text), text))
    }

    /// The nameless customers who wrote this name.
    pub(super) fn guesses(&self, name: &str) -> Vec<&NotifiedChat> {
        find(self.chats, |chat| {
            !chat.is_closed && !name.contains(char::is_numeric) && is_introduced_as(name, chat)
        })
    }

    fn is_certain(&self, name: &str, chat: &NotifiedChat) -> bool {
        let is_known = !chat.is_unannounced || self.last_seen(chat).is_some();
        let is_number = name.contains(char::is_numeric);
        is_known
            && !chat.is_closed
            && (is_number || self.recent_strangers().all(|stranger| stranger == Some(chat)))
    }

    /// Nameless people who just called or began waiting, and so could have any name. A caller may have no chat.
    fn recent_strangers(&self) -> impl Iterator<Item = Option<&NotifiedChat>> {
        let stranger = |activity: &Activity| {
            let chat = activity.chat.and_then(|id| self.chat(id));
            let is_stranger = match activity.kind {
                ActivityKind::Call => chat.is_none_or(NotifiedChat::is_nameless),
                ActivityKind::Notification | ActivityKind::Other => {
                    chat.is_some_and(|chat| chat.is_nameless() && chat.wait != WaitKind::None)
                }
                _ => false,
            };
            is_stranger.then_some(chat)
        };
        self.history.iter().filter(|activity| self.now.since(activity.until) < RECENT).filter_map(stranger)
    }
}
