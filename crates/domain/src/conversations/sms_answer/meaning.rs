//! Routes a staff SMS reply to a customer, or decides to ask the sender.

mod number;

use std::cmp::Reverse;
use std::time::Duration;

use super::{Choice, Context, KnownChat, Meaning, Question, Said, Thread, automatic, choices, names};
use crate::ids::ConversationId;
use crate::time::Timestamp;

/// How long replies are held, option numbers stay assigned, and a waiting customer remains a candidate after
/// a notice.
const IN_MIND: Duration = Duration::from_secs(2 * 3_600);
/// How long any chat remains a candidate after a notice or reply, and how long a question counts as recent.
const JUST_NOW: Duration = Duration::from_secs(15 * 60);
/// A reply this soon after a question was written before the question was read, and is held with the rest.
const UNREAD: Duration = Duration::from_secs(10);
/// Without a more recent candidate, a conversation remains one for as long as its link is valid.
const REMEMBERED: Duration = Duration::from_secs(48 * 3_600);
/// Maximum chats listed in a question, most recent first.
const CHOICES_MAX: usize = 6;
/// Human reading time for a text, and typing speed after that. A faster reply is assumed to be automatic.
const READING: Duration = Duration::from_secs(4);
const LETTERS_PER_SECOND: u64 = 5;

/// A staff phone's state at the moment its reply arrives.
#[derive(Clone, Copy, Debug)]
pub struct Phone<'a> {
    /// The chats linked from texts sent to this phone.
    pub known: &'a [KnownChat],
    /// The sender's chats in every SMS thread, including those that can't be replied to from this one.
    pub others: &'a [KnownChat],
    /// `None` for a text to a per-chat number.
    pub context: Option<&'a Context>,
    /// The latest question sent to this phone.
    pub choice: Option<&'a Choice>,
    /// Earlier replies that are held until a customer is chosen.
    pub waiting: &'a [&'a str],
    /// The other recipients' names: people forget that their reply goes to a customer.
    pub colleagues: &'a [String],
    /// The names in all open chats, which the sender may know from the admin panel.
    pub customers: &'a [String],
    /// When the message came in.
    pub now: Timestamp,
}

impl Phone<'_> {
    pub fn meaning<'w>(&self, said: Said<'w>) -> Meaning<'w> {
        match said {
            Said::Nothing => Meaning::Nothing,
            Said::Attachment => Meaning::Attachment,
            Said::Number(number, words) => {
                self.chosen_by(number, words).unwrap_or_else(|| self.of_words(words))
            }
            Said::Words(words) if choices::is_zero(words) => Meaning::Refused,
            Said::Words(words) => self
                .addressed(words)
                .or_else(|| self.answer_to_question(words))
                .unwrap_or_else(|| self.of_words(words)),
        }
    }

    /// Whether to keep (or forward) a held reply. It's discarded if it predates the chosen chat, names
    /// another customer, or looks automatic while a human-written reply is also held.
    pub fn keeps(&self, written_at: Timestamp, words: &str, meaning: &Meaning<'_>) -> bool {
        let age = self.now.since(written_at);
        match meaning {
            Meaning::Nothing | Meaning::Attachment | Meaning::Wait(_) => true,
            Meaning::For { is_named: true, .. } => true,
            Meaning::Chosen(id) => {
                let is_known = |chat: &KnownChat| chat.id == *id && chat.known_since <= written_at;
                let is_doubtful = self.is_doubtful(words);
                age < IN_MIND
                    && self.known.iter().any(is_known)
                    && !self.is_for_another(words, *id)
                    && !(is_doubtful && self.waiting.iter().any(|other| !self.is_doubtful(other)))
            }
            // After a notification or a reply in between, the two texts may be for different customers.
            Meaning::Ask(Question { words: Some(_), .. })
                if self.known.iter().any(|chat| chat.at() > written_at) =>
            {
                false
            }
            Meaning::Ask(Question { words: Some(_), wants_number_alone: false, .. }) => {
                age < JUST_NOW && !self.has_other_topic()
            }
            Meaning::Ask(_) => age < IN_MIND,
            Meaning::For { .. } | Meaning::NoChat | Meaning::Refused | Meaning::Take(_) => false,
        }
    }

    /// Whether the text may be automatic, or a question for a teammate.
    fn is_doubtful(&self, words: &str) -> bool {
        automatic::is_likely(words) || self.colleagues.iter().any(|name| names::is_asked(words, name))
    }

    /// Handles a reply that starts with a customer's name and a colon, or is only a name.
    fn addressed<'w>(&self, words: &'w str) -> Option<Meaning<'w>> {
        if choices::yes_or_no(words).is_some() {
            return None;
        }
        let (name, rest) = words.split_once([':', '：']).unwrap_or((words, ""));
        let rest = rest.trim();
        let may_be_short = rest.is_empty() || self.waits_already(rest);
        let meant = self.meant();
        let fit = |chat: &KnownChat| {
            let own = chat.name.as_deref()?;
            let is_clear =
                names::begins_with_first_name(name, own) || (may_be_short && meant.contains(&chat));
            names::fit(name, own).filter(|_| is_clear)
        };
        let best = self.known.iter().filter_map(fit).max();
        let is_called = |chat: &&KnownChat| best.is_some() && fit(chat) == best;
        let called: Vec<_> = self.known.iter().filter(is_called).map(|chat| chat.id).collect();
        Some(match called[..] {
            [] => return None,
            [one] if may_be_short => Meaning::Chosen(one),
            [one] => self.for_one(one, rest, true),
            _ => self.ask(&called, (!rest.is_empty()).then_some(rest)),
        })
    }

    /// Handles replies to an open question other than a lone number or name.
    fn answer_to_question<'w>(&self, words: &'w str) -> Option<Meaning<'w>> {
        let asked = self.open_question(IN_MIND)?;
        let is_latest_text = self.here().all(|chat| chat.told_at <= asked.at);
        match choices::yes_or_no(words).filter(|_| is_latest_text) {
            _ if choices::is_nobody(words) => return Some(Meaning::Refused),
            Some(false) => return Some(Meaning::Refused),
            Some(true) => {
                return Some(match (&self.meant()[..], &asked.offered[..]) {
                    ([one], [offered]) if one.id == *offered => Meaning::Chosen(one.id),
                    _ => self.ask(&[], None),
                });
            }
            None => {}
        }
        if choices::are_several(words) && !words.contains(':') {
            return Some(Meaning::Ask(Question { wants_number_alone: true, ..self.question(&[], None) }));
        }
        let (chosen, rest) = self.chosen_first(asked, words)?;
        Some(if self.waits_already(rest) {
            Meaning::Chosen(chosen)
        } else if self.waiting.iter().any(|waiting| self.chosen_first(asked, waiting).is_some()) {
            Meaning::Wait(words)
        } else {
            Meaning::Ask(Question { wants_number_alone: true, ..self.question(&[], Some(words)) })
        })
    }

    /// The chat selected by a leading number, and the remaining text.
    fn chosen_first<'w>(&self, asked: &Choice, words: &'w str) -> Option<(ConversationId, &'w str)> {
        let (number, rest) = choices::first(words)?;
        let chosen = asked.offered.get(number - 1).filter(|id| self.chat(**id).is_some())?;
        Some((*chosen, rest))
    }

    /// Whether the text names a customer other than `chosen`, or starts with another option's number: "2:
    /// yes".
    fn is_for_another(&self, words: &str, chosen: ConversationId) -> bool {
        // A single held reply follows the choice, unless it addresses someone else: "Anna, a tap is 80".
        let spoken_to =
            words.split_once(',').map(|(name, _)| name).filter(|name| name.split_whitespace().count() <= 2);
        let named = self.named_in(if self.waiting.len() > 1 { words } else { spoken_to.unwrap_or("") });
        let number = words.split_once(':').and_then(|(number, _)| choices::alone(number));
        let numbered = number.and_then(|number| self.choice()?.offered.get(number - 1));
        (!named.is_empty() && !named.contains(&chosen)) || numbered.is_some_and(|other| *other != chosen)
    }

    /// Forwards the text if there is exactly one candidate, and otherwise asks.
    fn of_words<'w>(&self, words: &'w str) -> Meaning<'w> {
        let meant = self.meant();
        let one = match meant[..] {
            [one] => Some(one),
            // A "not delivered" notice isn't a customer reply, so it doesn't close the question.
            _ => self.in_conversation().filter(|chat| chat.waits || self.open_question(JUST_NOW).is_none()),
        };
        let is_automatic = self.is_doubtful(words)
            || one.is_some_and(|one| {
                one.answered_at.is_none() && !self.has_just_chosen(one.id) && self.is_too_fast(words)
            });
        let named: Vec<_> = self.named_in(words);
        let has_no_candidate = meant.is_empty() && self.topics().next().is_none();
        match one {
            // "Yes" is also the keyword for opting back in to texts.
            _ if meant.is_empty() && words.eq_ignore_ascii_case("yes") => Meaning::Nothing,
            _ if has_no_candidate && self.was_told_of_nobody() => Meaning::Nothing,
            _ if has_no_candidate => Meaning::NoChat,
            Some(one)
                if self.context.is_none_or(|context| context.allows_forwarding_to(one.id))
                    && !one.is_over
                    && !is_automatic
                    && named.iter().all(|id| *id == one.id)
                    && !self.names_another(words, one) =>
            {
                self.for_one(one.id, words, false)
            }
            _ => {
                let question = self.question(&named, Some(words));
                let asked = self
                    .open_question(if is_automatic { IN_MIND } else { JUST_NOW })
                    .filter(|asked| !self.waiting.is_empty() && asked.offered == question.offered);
                match asked {
                    None => Meaning::Ask(question),
                    Some(asked) if is_automatic || self.now.since(asked.at) < UNREAD => Meaning::Wait(words),
                    // The held text was probably about the other topic, so this one replaces it.
                    Some(_) if self.has_other_topic() => Meaning::Ask(question),
                    Some(_) => {
                        let has_name =
                            !named.is_empty() || self.colleagues.iter().any(|name| names::is_in(words, name));
                        let words = (!choices::points_at_somebody(words, has_name)).then_some(words);
                        Meaning::Ask(Question { words, wants_number_alone: true, ..question })
                    }
                }
            }
        }
    }

    fn names_another(&self, words: &str, own: &KnownChat) -> bool {
        let is_addressed = |name: &String| names::may_be_addressed(words, name);
        if !own.name.iter().any(is_addressed)
            && self.customers.iter().chain(self.colleagues).any(is_addressed)
        {
            return true;
        }
        let named = Phone { known: self.others, ..*self }.named_in(words);
        let is_namesake = |other: &KnownChat| own.name.as_deref().is_some_and(|name| other.is_called(name));
        self.others.iter().any(|other| other.id != own.id && named.contains(&other.id) && !is_namesake(other))
    }

    fn for_one<'w>(&self, chat: ConversationId, words: &'w str, is_named: bool) -> Meaning<'w> {
        let last_answered = self.known.iter().max_by_key(|chat| chat.answered_at);
        let had_last_words = last_answered.is_some_and(|last| last.id == chat && last.answered_at.is_some());
        let is_another_known =
            self.known.iter().any(|other| other.id != chat && self.now.since(other.told_at) < IN_MIND);
        let is_expected = had_last_words && self.meant().iter().any(|meant| meant.id == chat);
        let is_elsewhere = !self.here().any(|here| here.id == chat);
        Meaning::For {
            chat,
            words,
            is_named,
            is_confirmed: is_elsewhere || (is_another_known && !is_expected),
        }
    }

    fn ask<'w>(&self, first: &[ConversationId], words: Option<&'w str>) -> Meaning<'w> {
        Meaning::Ask(self.question(first, words))
    }

    /// Offers the conversations in `first`, then the other candidates.
    fn question<'w>(&self, first: &[ConversationId], words: Option<&'w str>) -> Question<'w> {
        let before = self.choice().filter(|choice| self.now.since(choice.at) < IN_MIND);
        let before = before.map(|choice| choice.offered.clone()).unwrap_or_default();
        let meant: Vec<_> = self.meant().iter().map(|chat| chat.id).collect();
        let mut shown: Vec<_> = self.latest_first().iter().map(|chat| chat.id).collect();
        shown
            .retain(|id| first.contains(id) || meant.contains(id) || self.topics().any(|topic| topic == *id));
        shown.sort_by_key(|id| (!first.contains(id), before.iter().position(|known| known == id)));
        shown.truncate(CHOICES_MAX);
        let offered = choices::give(before, &shown);
        let number = |id| offered.iter().position(|offered| offered == id).map(|place| place + 1);
        let mut shown: Vec<usize> = shown.iter().filter_map(number).collect();
        // At a glance, "2 Lou, 1 Kim" reads as if Lou were number 1.
        shown.sort_unstable();
        Question { words, shown, offered, wants_number_alone: false }
    }

    /// An inactive chat is a candidate only if it's the most recent.
    fn meant(&self) -> Vec<&KnownChat> {
        let mut meant = self.meant_among(&[Thread::Shared, Thread::Own, Thread::Both]);
        for chat in self.meant_among(&[Thread::Shared]) {
            if !meant.contains(&chat) {
                meant.push(chat);
            }
        }
        meant
    }

    /// The sender's chats that appear in the reply context.
    fn topics(&self) -> impl Iterator<Item = ConversationId> {
        self.context
            .into_iter()
            .flat_map(|context| &context.chats)
            .copied()
            .filter(|id| self.chat(*id).is_some())
    }

    fn has_other_topic(&self) -> bool {
        self.context.is_some_and(|context| context.has_other_topic)
    }

    fn here(&self) -> impl Iterator<Item = &KnownChat> {
        self.known.iter().filter(|chat| chat.thread != Thread::Elsewhere)
    }

    fn meant_among(&self, threads: &[Thread]) -> Vec<&KnownChat> {
        let mut latest = self.latest_first();
        latest.retain(|chat| threads.contains(&chat.thread));
        let only = |is_meant: &dyn Fn(&KnownChat) -> bool| -> Vec<&KnownChat> {
            let places = latest.iter().enumerate();
            let meant = places.filter(|(place, chat)| is_meant(chat) && (*place == 0 || !chat.is_over));
            meant.map(|(_, chat)| *chat).collect()
        };
        let lately = only(&|chat| self.waits(chat) || self.now.since(chat.at()) < JUST_NOW);
        if lately.is_empty() {
            only(&|chat| chat.thread == Thread::Own || self.now.since(chat.at()) < REMEMBERED)
        } else {
            lately
        }
    }

    fn latest_first(&self) -> Vec<&KnownChat> {
        let mut latest: Vec<&KnownChat> = self.known.iter().collect();
        latest.sort_by_key(|chat| Reverse((chat.at(), chat.id)));
        latest
    }

    /// The chat in a back-and-forth: this phone replied to it last, its customer wrote back, and no one else
    /// is waiting.
    fn in_conversation(&self) -> Option<&KnownChat> {
        let latest =
            self.here().max_by_key(|chat| chat.told_at).filter(|chat| chat.thread != Thread::Both)?;
        let is_answer = latest.answered_at.is_some_and(|at| at < latest.told_at);
        let others = || self.here().filter(|chat| chat.id != latest.id);
        let had_last_words = others().all(|chat| chat.answered_at < latest.answered_at);
        (is_answer && had_last_words && !others().any(|chat| self.waits(chat))).then_some(latest)
    }

    /// Chats whose customer the text addresses, or mentions after a recent notice.
    fn named_in(&self, words: &str) -> Vec<ConversationId> {
        let is_named = |chat: &&KnownChat| {
            let is_in_mind = self.now.since(chat.told_at) < IN_MIND;
            chat.name.as_deref().is_some_and(|name| {
                (is_in_mind && names::is_in(words, name)) || names::may_be_addressed(words, name)
            })
        };
        self.known.iter().filter(is_named).map(|chat| chat.id).collect()
    }

    /// Ignores a future-dated choice (from a bad clock), which would stay valid too long.
    fn choice(&self) -> Option<&Choice> {
        self.choice.filter(|choice| !choice.at.is_ahead_of(self.now))
    }

    fn chat(&self, id: ConversationId) -> Option<&KnownChat> {
        self.known.iter().find(|chat| chat.id == id)
    }

    fn waits(&self, chat: &KnownChat) -> bool {
        chat.waits && !chat.is_over && self.now.since(chat.told_at) < IN_MIND
    }

    fn waits_already(&self, words: &str) -> bool {
        let fold = crate::text::simplify::simplify;
        self.waiting.iter().any(|waiting| fold(waiting) == fold(words))
    }

    fn open_question(&self, age_max: Duration) -> Option<&Choice> {
        let is_open = |choice: &&Choice| choice.chosen.is_none() && !choice.offered.is_empty();
        self.choice().filter(is_open).filter(|choice| self.now.since(choice.at) < age_max)
    }

    /// Whether "no recent chat" was sent recently, with no notice since.
    fn was_told_of_nobody(&self) -> bool {
        self.choice().is_some_and(|choice| {
            choice.offered.is_empty()
                && self.now.since(choice.at) < IN_MIND
                && self.known.iter().all(|chat| chat.told_at <= choice.at)
        })
    }

    /// A recent choice shows that a person is present and may already have been typing.
    fn has_just_chosen(&self, id: ConversationId) -> bool {
        self.choice().is_some_and(|choice| choice.chosen == Some(id) && self.now.since(choice.at) < JUST_NOW)
    }

    /// Whether the reply came too soon for a person to have read the latest text and typed it.
    fn is_too_fast(&self, words: &str) -> bool {
        let asked_at = self.open_question(IN_MIND).map(|choice| choice.at);
        let Some(text_at) = self.here().map(|chat| chat.told_at).chain(asked_at).max() else {
            return false;
        };
        let typing = self.now.since(text_at).saturating_sub(READING).as_secs();
        let letters = words.chars().filter(|c| c.is_alphanumeric()).count();
        letters as u64 > typing.saturating_mul(LETTERS_PER_SECOND)
    }
}
