//! What somebody means who answers a text message: for which customer it is, if for any.
//!
//! It goes to a customer only if **one** can be meant: of those whom the phone was told of in the last two hours one still
//! waits, and no other was told of or written to in the last 15 minutes. Otherwise the words wait for two hours, and one text
//! asks for whom they are. A number or a name says so for the words that wait, and not for the next; `0` or "no" drops them, and a
//! lone `0` reaches nobody at any time. Further words wait with them, unless they only point at a customer ("the tiles guy").
//!
//! - Asked about are also words that name somebody else, that a machine may have written (a phone in a car answers by itself),
//!   and those for a chat that is closed or that somebody else has.
//! - `Ada: …` is for Ada, whoever else waits. In a conversation nothing is asked as long as nobody else waits.
//! - `1` with nothing to choose takes the chat, as the button on its page does.
//! - What phones send because somebody likes a text is for nobody. Two machines never talk to each other: a question is not
//!   repeated to one that answers it with words, and that there is nobody to answer is said once in two hours.

mod automatic;
mod choices;
mod label;
mod meaning;
mod names;

use crate::ids::ConversationId;
use crate::time::Timestamp;

pub use automatic::is_automatic;
pub use label::{label, quoted, same_beginning};
pub use meaning::Phone;

/// What a text message says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Said<'a> {
    /// Nothing that anybody wrote.
    Nothing,
    /// A picture, or another attachment; the words beside it mean little without it.
    Picture,
    /// A number that may be a choice, from 1 on, and no more; as it was written, it may be an answer.
    Number(usize, &'a str),
    /// Words.
    Words(&'a str),
}

/// Reads a text message without attachments.
pub fn read<'a>(body: &'a str, company: &str) -> Said<'a> {
    let words = body.trim();
    if words.is_empty() || automatic::is_nothing(words, company) {
        return Said::Nothing;
    }
    choices::alone(words).map_or(Said::Words(words), |number| Said::Number(number, words))
}

/// A chat that a phone was told of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownChat {
    /// The chat.
    pub id: ConversationId,
    /// What its customer calls themselves.
    pub name: Option<String>,
    /// When a text first told of it.
    pub known_since: Timestamp,
    /// When a text last told of it.
    pub told_at: Timestamp,
    /// When it was last answered from this phone, if it was.
    pub answered_at: Option<Timestamp>,
    /// Whether its customer waits for an answer.
    pub waits: bool,
    /// Whether it has become an emergency since this phone last answered it.
    pub is_new_emergency: bool,
    /// Whether whoever has this phone looks after it.
    pub is_own: bool,
    /// Whether it is closed, or a colleague has it and this phone has not answered it of late.
    pub is_over: bool,
    /// Where its texts stand on the phone.
    pub thread: Thread,
}

/// Where a chat's texts stand, seen from the thread in which somebody writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Thread {
    /// Here, among those about other chats.
    Shared,
    /// Here, and no others: it is meant however long ago that was.
    Own,
    /// Under another number, and some here: it may be meant beside those who have no other thread, never instead of them.
    Both,
    /// Under another number: it is meant only by name.
    Elsewhere,
}

impl KnownChat {
    /// When the phone last had to do with it.
    fn at(&self) -> Timestamp {
        self.answered_at.map_or(self.told_at, |at| at.max(self.told_at))
    }

    /// Whether a text would call its customer so, too.
    pub fn is_called(&self, name: &str) -> bool {
        self.name.as_deref().is_some_and(|own| label::is_same(own, name))
    }
}

/// For whom a phone's words are, as it was asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The customers by their numbers, from 1 on; nothing if it was told that there is nobody to answer.
    pub offered: Vec<ConversationId>,
    /// What was chosen; none while the question is open.
    pub chosen: Option<ConversationId>,
    /// When it was asked, or chosen.
    pub at: Timestamp,
}

/// What a text message means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Meaning<'a> {
    /// Nothing is to be done.
    Nothing,
    /// It is for a customer, and there is none: no chat was told of lately.
    NoChat,
    /// It has a picture, which a chat cannot show.
    Picture,
    /// Its words are for a customer.
    For {
        /// Whose chat it is.
        chat: ConversationId,
        /// What they read.
        words: &'a str,
        /// Whether its sender has named them, so that other words may still wait for others.
        is_named: bool,
        /// Whether its sender is to know who reads it, as another customer could have been meant.
        is_confirmed: bool,
    },
    /// It says for whom the words are that wait.
    Chosen(ConversationId),
    /// It says that the words that wait are for nobody.
    Refused,
    /// It takes this chat.
    Take(ConversationId),
    /// Its sender is asked who is meant.
    Ask(Question<'a>),
    /// Its words wait for the choice, as does what came before.
    Wait(&'a str),
}

/// Who is meant?
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question<'a> {
    /// What waits for the choice, beside what came before.
    pub words: Option<&'a str>,
    /// The numbers that are offered, from 1 on.
    pub shown: Vec<usize>,
    /// All customers who have a number.
    pub offered: Vec<ConversationId>,
    /// Whether something else than a number was written.
    pub wants_number_alone: bool,
}

#[cfg(test)]
mod tests;
