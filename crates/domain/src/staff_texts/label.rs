//! What staff type to mean one customer. A label is computed, and never stored.

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

use super::command::Command;
use super::name_matching::{is_start_of, is_stock_reply, last_digits, short_name};
use super::{NotifiedChat, SmsThread};
use crate::conversations::opening::is_nameless;
use crate::conversations::visitor_name::{long_visitor_digits, visitor_digits};
use crate::ids::ConversationId;
use crate::sms::sent_forms;

/// No one wants to type more.
const LABEL_CHARS_MAX: usize = 24;
/// Twilio acts on these, and may stop all texts to the phone that sent one.
#[rustfmt::skip]
const CARRIER_KEYWORDS: [&str; 13] = [
    "stop", "stopall", "unsubscribe", "end", "quit", "cancel", "revoke", "optout", "start", "yes", "unstop", "help", "info",
];

/// A customer, as we offer them to the sender.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub chat: ConversationId,
    pub label: String,
}

impl SmsThread<'_> {
    /// Leaves out chats that the thread can no longer reach.
    pub fn choices(&self, chats: &[ConversationId]) -> Vec<Choice> {
        let chats = chats.iter().filter_map(|id| self.chat(*id));
        chats.map(|chat| Choice { chat: chat.id, label: self.label(chat) }).collect()
    }

    /// The first name, the full name, or four digits, whichever first means only this customer on this phone.
    /// "Mike" doesn't, if a nameless customer wrote "It's Mike".
    fn label(&self, chat: &NotifiedChat) -> String {
        let name = chat.name.as_deref().filter(|_| !chat.is_nameless());
        let names = name.and_then(short_name).into_iter().chain(name);
        let names = names.filter(|name| is_easy_to_type(name) && !self.is_reserved(name)).map(str::to_owned);

        // A visitor's notifications show the chat's digits, even if they left a number.
        let phone_digits = chat.name.as_ref().and_then(|_| last_digits(chat));
        let mut labels = names.chain(phone_digits).chain([visitor_digits(chat.id)]);
        let is_unique = |label: &String| self.named(label) == [chat] && self.guesses(label).is_empty();
        labels.find(is_unique).unwrap_or_else(|| long_visitor_digits(chat.id))
    }

    /// Whether the words mean something else in a text to us. Customers choose their own names.
    pub(super) fn is_reserved(&self, name: &str) -> bool {
        let mut team = self.teammates.iter().map(String::as_str).chain([self.sender_name]);

        Command::parse(name).is_some()
            || is_stock_reply(name)
            || CARRIER_KEYWORDS.iter().any(|keyword| name.eq_ignore_ascii_case(keyword))
            || team.any(|teammate| is_start_of(name, teammate))
    }
}

/// What a notification tells its reader to type. If it turns out to mean two customers, we ask which.
pub fn notification_label(name: Option<&str>, chat: ConversationId) -> String {
    let is_typable = |word: &&str| word.chars().all(|c| c.is_ascii_alphanumeric() || "'-".contains(c));
    // "Jose" matches José.
    let unaccented: String = name.unwrap_or_default().nfd().filter(|c| !is_combining_mark(*c)).collect();
    let [_, transliterated] = sent_forms(&unaccented);

    let first_word = if is_nameless(name) {
        transliterated.split(' ').find(|word| word.starts_with(|c: char| c.is_ascii_digit()))
    } else {
        short_name(&transliterated).filter(|word| is_easy_to_type(word) && !is_stock_reply(word))
    };
    first_word.filter(is_typable).map_or_else(|| visitor_digits(chat), str::to_owned)
}

/// It also can't pass for a part of our question, or for another customer's digits.
fn is_easy_to_type(name: &str) -> bool {
    name.chars().count() <= LABEL_CHARS_MAX && name.chars().all(|c| c.is_alphabetic() || " '’-".contains(c))
}
