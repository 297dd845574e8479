//! Routes a staff SMS reply to a customer, or decides to ask the sender.

mod candidates;
mod lone_digit;

use std::time::Duration;

use super::{
    Choice, NotifiedChat, Question, ReplyAction, ReplyContent, ReplyContext, name_matching, parse_choice,
    phone_auto_replies,
};
use crate::conversations::vcard::without_summaries;
use crate::ids::ConversationId;
use crate::time::Timestamp;

/// How long replies are held, option numbers stay assigned, and a waiting customer remains a candidate after
/// a notice.
const HOLD_WINDOW: Duration = Duration::from_secs(2 * 3_600);
/// How long any chat remains a candidate after a notice or reply, and how long a question counts as recent.
const RECENT_WINDOW: Duration = Duration::from_secs(15 * 60);
/// A reply this soon after a question was written before the question was read, and is held with the rest.
const UNREAD_WINDOW: Duration = Duration::from_secs(10);
/// Without a more recent candidate, a conversation remains one for as long as its link is valid.
const FALLBACK_WINDOW: Duration = Duration::from_secs(48 * 3_600);
/// Maximum chats listed in a question, most recent first.
const CHOICES_MAX: usize = 6;
/// Human reading time for a text, and typing speed after that. A faster reply is assumed to be automatic.
const READING_TIME: Duration = Duration::from_secs(4);
const LETTERS_PER_SECOND: u64 = 5;

/// A staff phone's state at the moment its reply arrives.
#[derive(Clone, Copy, Debug)]
pub struct ReplyRouter<'a> {
    /// The chats linked from texts sent to this phone.
    pub chats: &'a [NotifiedChat],
    /// The sender's chats in every SMS thread, including those that can't be replied to from this one.
    pub all_chats: &'a [NotifiedChat],
    /// `None` for a text to a per-chat number.
    pub context: Option<&'a ReplyContext>,
    /// The latest question sent to this phone.
    pub choice: Option<&'a Choice>,
    /// Earlier replies that are held until a customer is chosen.
    pub held: &'a [&'a str],
    /// The other recipients' names: people forget that their reply goes to a customer.
    pub teammates: &'a [String],
    /// The names in all open chats, which the sender may know from the admin panel.
    pub customers: &'a [String],
    /// When the message came in.
    pub now: Timestamp,
}

impl ReplyRouter<'_> {
    pub fn route<'w>(&self, content: ReplyContent<'w>) -> ReplyAction<'w> {
        match content {
            ReplyContent::Empty => ReplyAction::Ignore,
            ReplyContent::Attachment => ReplyAction::Attachment,
            ReplyContent::Number(number, text) => {
                self.route_digit(number, text).unwrap_or_else(|| self.route_text(text))
            }
            ReplyContent::Text(text) if parse_choice::is_zero(text) => ReplyAction::Discard,
            ReplyContent::Text(text) => self
                .route_by_name(text)
                .or_else(|| self.route_question_response(text))
                .unwrap_or_else(|| self.route_text(text)),
        }
    }

    /// Whether to keep (or forward) a held reply. It's discarded if it predates the chosen chat, names
    /// another customer, or looks automatic while a human-written reply is also held.
    pub fn should_keep_held(&self, written_at: Timestamp, text: &str, action: &ReplyAction<'_>) -> bool {
        let age = self.now.since(written_at);
        match action {
            ReplyAction::Ignore | ReplyAction::Attachment | ReplyAction::Hold(_) => true,
            ReplyAction::Forward { is_named: true, .. } => true,
            ReplyAction::Select(id) => {
                let is_known = |chat: &NotifiedChat| chat.id == *id && chat.first_notified_at <= written_at;
                let may_be_unintended = self.may_be_unintended(text);
                age < HOLD_WINDOW
                    && self.chats.iter().any(is_known)
                    && !self.is_for_another(text, *id)
                    && !(may_be_unintended && self.held.iter().any(|other| !self.may_be_unintended(other)))
            }
            // After a notification or a reply in between, the two texts may be for different customers.
            ReplyAction::Ask(Question { text: Some(_), .. })
                if self.chats.iter().any(|chat| chat.last_activity_at() > written_at) =>
            {
                false
            }
            ReplyAction::Ask(Question { text: Some(_), wants_number_only: false, .. }) => {
                age < RECENT_WINDOW && !self.has_other_topic()
            }
            ReplyAction::Ask(_) => age < HOLD_WINDOW,
            ReplyAction::Forward { .. }
            | ReplyAction::NoChat
            | ReplyAction::Discard
            | ReplyAction::Claim(_) => false,
        }
    }

    /// Whether the text may be automatic, or a question for a teammate.
    fn may_be_unintended(&self, text: &str) -> bool {
        let text = without_summaries(text);
        phone_auto_replies::is_likely_unintended(text)
            || self.teammates.iter().any(|name| name_matching::is_question_to(text, name))
    }

    /// Handles a reply that starts with a customer's name and a colon, or is only a name.
    fn route_by_name<'w>(&self, text: &'w str) -> Option<ReplyAction<'w>> {
        if parse_choice::parse_yes_no(text).is_some() {
            return None;
        }
        let (name, rest) = text.split_once([':', '：']).unwrap_or((text, ""));
        let rest = rest.trim();
        let may_be_short = rest.is_empty() || self.is_already_held(rest);
        let candidates = self.candidates();
        let name_match = |chat: &NotifiedChat| {
            let own = chat.name.as_deref()?;
            let is_clear = name_matching::begins_with_first_name(name, own)
                || (may_be_short && candidates.contains(&chat));
            name_matching::match_name(name, own).filter(|_| is_clear)
        };
        let best = self.chats.iter().filter_map(name_match).max();
        let is_best_match = |chat: &&NotifiedChat| best.is_some() && name_match(chat) == best;
        let matched: Vec<_> = self.chats.iter().filter(is_best_match).map(|chat| chat.id).collect();
        Some(match matched[..] {
            [] => return None,
            [one] if may_be_short => ReplyAction::Select(one),
            [one] => self.forward(one, rest, true),
            _ => self.ask(&matched, (!rest.is_empty()).then_some(rest)),
        })
    }

    /// Handles replies to an open question other than a lone number or name.
    fn route_question_response<'w>(&self, text: &'w str) -> Option<ReplyAction<'w>> {
        let asked = self.open_question(HOLD_WINDOW)?;
        let is_latest_text = self.in_thread().all(|chat| chat.notified_at <= asked.at);
        match parse_choice::parse_yes_no(text).filter(|_| is_latest_text) {
            _ if parse_choice::is_discard(text) => return Some(ReplyAction::Discard),
            Some(false) => return Some(ReplyAction::Discard),
            Some(true) => {
                return Some(match (&self.candidates()[..], &asked.offered[..]) {
                    ([one], [offered]) if one.id == *offered => ReplyAction::Select(one.id),
                    _ => self.ask(&[], None),
                });
            }
            None => {}
        }
        if parse_choice::is_multiple_choices(text) && !text.contains(':') {
            return Some(ReplyAction::Ask(Question { wants_number_only: true, ..self.question(&[], None) }));
        }
        let (chosen, rest) = self.leading_choice(asked, text)?;
        Some(if self.is_already_held(rest) {
            ReplyAction::Select(chosen)
        } else if self.held.iter().any(|held| self.leading_choice(asked, held).is_some()) {
            ReplyAction::Hold(text)
        } else {
            ReplyAction::Ask(Question { wants_number_only: true, ..self.question(&[], Some(text)) })
        })
    }

    /// The chat selected by a leading number, and the remaining text.
    fn leading_choice<'w>(&self, asked: &Choice, text: &'w str) -> Option<(ConversationId, &'w str)> {
        let (number, rest) = parse_choice::split_leading_digit(text)?;
        let chosen = asked.offered.get(number - 1).filter(|id| self.chat(**id).is_some())?;
        Some((*chosen, rest))
    }

    /// Whether the text names a customer other than `chosen`, or starts with another option's number: "2:
    /// yes".
    fn is_for_another(&self, text: &str, chosen: ConversationId) -> bool {
        let text = without_summaries(text);
        // A single held reply follows the choice, unless it addresses someone else: "Anna, a tap is 80".
        let addressee =
            text.split_once(',').map(|(name, _)| name).filter(|name| name.split_whitespace().count() <= 2);
        let named = self.named_in(if self.held.len() > 1 { text } else { addressee.unwrap_or("") });
        let number = text.split_once(':').and_then(|(number, _)| parse_choice::parse_lone_digit(number));
        let numbered = number.and_then(|number| self.choice()?.offered.get(number - 1));
        (!named.is_empty() && !named.contains(&chosen)) || numbered.is_some_and(|other| *other != chosen)
    }

    /// Forwards the text if there is exactly one candidate, and otherwise asks.
    fn route_text<'w>(&self, text: &'w str) -> ReplyAction<'w> {
        let candidates = self.candidates();
        let one = match candidates[..] {
            [one] => Some(one),
            // A "not delivered" notice isn't a customer reply, so it doesn't close the question.
            _ => self
                .active_chat()
                .filter(|chat| chat.is_waiting || self.open_question(RECENT_WINDOW).is_none()),
        };
        let is_automatic = self.may_be_unintended(text)
            || one.is_some_and(|one| {
                one.replied_at.is_none() && !self.has_just_chosen(one.id) && self.is_too_fast(text)
            });
        let named: Vec<_> = self.named_in(text);
        let has_no_candidate = candidates.is_empty() && self.topics().next().is_none();
        match one {
            // "Yes" is also the keyword for opting back in to texts.
            _ if candidates.is_empty() && text.eq_ignore_ascii_case("yes") => ReplyAction::Ignore,
            _ if has_no_candidate && self.sent_no_chat_recently() => ReplyAction::Ignore,
            _ if has_no_candidate => ReplyAction::NoChat,
            Some(one)
                if self.context.is_none_or(|context| context.allows_forwarding_to(one.id))
                    && !one.is_inactive
                    && !is_automatic
                    && named.iter().all(|id| *id == one.id)
                    && !self.names_another(text, one) =>
            {
                self.forward(one.id, text, false)
            }
            _ => {
                let question = self.question(&named, Some(text));
                let asked = self
                    .open_question(if is_automatic { HOLD_WINDOW } else { RECENT_WINDOW })
                    .filter(|asked| !self.held.is_empty() && asked.offered == question.offered);
                match asked {
                    None => ReplyAction::Ask(question),
                    Some(asked) if is_automatic || self.now.since(asked.at) < UNREAD_WINDOW => {
                        ReplyAction::Hold(text)
                    }
                    // The held text was probably about the other topic, so this one replaces it.
                    Some(_) if self.has_other_topic() => ReplyAction::Ask(question),
                    Some(_) => {
                        let has_name = !named.is_empty()
                            || self.teammates.iter().any(|name| name_matching::mentions(text, name));
                        let text = (!parse_choice::describes_customer(text, has_name)).then_some(text);
                        ReplyAction::Ask(Question { text, wants_number_only: true, ..question })
                    }
                }
            }
        }
    }

    fn names_another(&self, text: &str, own: &NotifiedChat) -> bool {
        let is_addressed = |name: &String| name_matching::may_be_addressed(text, name);
        if !own.name.iter().any(is_addressed) && self.customers.iter().chain(self.teammates).any(is_addressed)
        {
            return true;
        }
        let named = ReplyRouter { chats: self.all_chats, ..*self }.named_in(text);
        let has_same_name =
            |other: &NotifiedChat| own.name.as_deref().is_some_and(|name| other.has_same_label(name));
        self.all_chats
            .iter()
            .any(|other| other.id != own.id && named.contains(&other.id) && !has_same_name(other))
    }

    fn forward<'w>(&self, chat: ConversationId, text: &'w str, is_named: bool) -> ReplyAction<'w> {
        let last_replied = self.chats.iter().max_by_key(|chat| chat.replied_at);
        let got_last_reply = last_replied.is_some_and(|last| last.id == chat && last.replied_at.is_some());
        let is_another_known = self
            .chats
            .iter()
            .any(|other| other.id != chat && self.now.since(other.notified_at) < HOLD_WINDOW);
        let is_expected = got_last_reply && self.candidates().iter().any(|candidates| candidates.id == chat);
        let is_elsewhere = !self.in_thread().any(|in_thread| in_thread.id == chat);
        ReplyAction::Forward {
            chat,
            text,
            is_named,
            needs_receipt: is_elsewhere || (is_another_known && !is_expected),
        }
    }

    fn ask<'w>(&self, first: &[ConversationId], text: Option<&'w str>) -> ReplyAction<'w> {
        ReplyAction::Ask(self.question(first, text))
    }

    /// Offers the conversations in `first`, then the other candidates.
    fn question<'w>(&self, first: &[ConversationId], text: Option<&'w str>) -> Question<'w> {
        let before = self.choice().filter(|choice| self.now.since(choice.at) < HOLD_WINDOW);
        let before = before.map(|choice| choice.offered.clone()).unwrap_or_default();
        let candidates: Vec<_> = self.candidates().iter().map(|chat| chat.id).collect();
        let mut shown: Vec<_> = self.latest_first().iter().map(|chat| chat.id).collect();
        shown.retain(|id| {
            first.contains(id) || candidates.contains(id) || self.topics().any(|topic| topic == *id)
        });
        shown.sort_by_key(|id| (!first.contains(id), before.iter().position(|known| known == id)));
        shown.truncate(CHOICES_MAX);
        let offered = parse_choice::assign_numbers(before, &shown);
        let number = |id| offered.iter().position(|offered| offered == id).map(|index| index + 1);
        let mut shown: Vec<usize> = shown.iter().filter_map(number).collect();
        // At a glance, "2 Lou, 1 Kim" reads as if Lou were number 1.
        shown.sort_unstable();
        Question { text, shown, offered, wants_number_only: false }
    }

    /// Ignores a future-dated choice (from a bad clock), which would stay valid too long.
    fn choice(&self) -> Option<&Choice> {
        self.choice.filter(|choice| !choice.at.is_ahead_of(self.now))
    }

    fn chat(&self, id: ConversationId) -> Option<&NotifiedChat> {
        self.chats.iter().find(|chat| chat.id == id)
    }

    fn is_waiting(&self, chat: &NotifiedChat) -> bool {
        chat.is_waiting && !chat.is_inactive && self.now.since(chat.notified_at) < HOLD_WINDOW
    }

    fn is_already_held(&self, text: &str) -> bool {
        let fold = crate::text::simplify::simplify;
        self.held.iter().any(|held| fold(held) == fold(text))
    }

    fn open_question(&self, age_max: Duration) -> Option<&Choice> {
        let is_open = |choice: &&Choice| choice.chosen.is_none() && !choice.offered.is_empty();
        self.choice().filter(is_open).filter(|choice| self.now.since(choice.at) < age_max)
    }

    /// Whether "no recent chat" was sent recently, with no notice since.
    fn sent_no_chat_recently(&self) -> bool {
        self.choice().is_some_and(|choice| {
            choice.offered.is_empty()
                && self.now.since(choice.at) < HOLD_WINDOW
                && self.chats.iter().all(|chat| chat.notified_at <= choice.at)
        })
    }

    /// A recent choice shows that a person is present and may already have been typing.
    fn has_just_chosen(&self, id: ConversationId) -> bool {
        self.choice()
            .is_some_and(|choice| choice.chosen == Some(id) && self.now.since(choice.at) < RECENT_WINDOW)
    }

    /// Whether the reply came too soon for a person to have read the latest text and typed it.
    fn is_too_fast(&self, text: &str) -> bool {
        let asked_at = self.open_question(HOLD_WINDOW).map(|choice| choice.at);
        let Some(text_at) = self.in_thread().map(|chat| chat.notified_at).chain(asked_at).max() else {
            return false;
        };
        let typing = self.now.since(text_at).saturating_sub(READING_TIME).as_secs();
        let letters = text.chars().filter(|c| c.is_alphanumeric()).count();
        letters as u64 > typing.saturating_mul(LETTERS_PER_SECOND)
    }
}
