//! Reads the name or number at the start of a text.

use crate::phone_auto_replies::is_likely_unintended;
use crate::staff_texts::name_matching::{
    after_name, has_only_words, is_digits, is_ordinary_word, name_splits, split_prefix,
};
use crate::staff_texts::{NotifiedChat, SmsThread, is_same_text};
use crate::text::simplify::simplify;

const FULL_NAME_WORDS: usize = 2;

pub(in crate::staff_texts::router) struct Address<'a, 't> {
    pub name: &'t str,
    /// What follows the name.
    pub rest: &'t str,
    /// What the customer gets. A name before a colon is left out, and so are digits.
    pub body: &'t str,
    /// The customers with this name or number.
    pub matches: Vec<&'a NotifiedChat>,
    /// The nameless customers who wrote this name.
    pub guesses: Vec<&'a NotifiedChat>,
    /// Without one, the name may only be the text's subject: "Dana gave me the key".
    pub has_colon: bool,
    whole_text: &'t str,
}

impl<'a, 't> Address<'a, 't> {
    pub(super) fn parse(thread: &'a SmsThread<'_>, text: &'t str, has_files: bool) -> Option<Self> {
        // In "Dana the total is: $80", the colon belongs to the message. But `Dana Smith:` isn't for Dana Ruiz.
        match Self::before_colon(thread, text, has_files) {
            Some(address)
                if !address.matches.is_empty()
                    || address.name.split_whitespace().count() <= FULL_NAME_WORDS =>
            {
                Some(address)
            }
            unmatched => Self::without_colon(thread, text).or(unmatched),
        }
    }

    fn new(
        thread: &'a SmsThread<'_>,
        name: &'t str,
        rest: &'t str,
        body: &'t str,
        whole_text: &'t str,
    ) -> Self {
        Self {
            name,
            rest,
            body,
            matches: thread.addressed_as(name),
            guesses: thread.guesses(name),
            has_colon: false,
            whole_text,
        }
    }

    /// `Ada: See you`, or a photo whose whole caption is `Ada`.
    fn before_colon(thread: &'a SmsThread<'_>, text: &'t str, has_files: bool) -> Option<Self> {
        let is_caption = has_files && !thread.addressed_as(text).is_empty();
        let (name, rest) = split_prefix(text, thread.chats).or(is_caption.then_some((text, "")))?;

        let has_message = has_files || !rest.is_empty();
        has_message.then(|| Self { has_colon: true, ..Self::new(thread, name, rest, rest, text) })
    }

    /// `Ada running late`, `Hi ada, I'm late`, `4821 running late`, or `617-555-0211 running late`.
    fn without_colon(thread: &'a SmsThread<'_>, text: &'t str) -> Option<Self> {
        if is_likely_unintended(text) {
            return None;
        }

        name_splits(text).find_map(|(name, rest)| {
            let (rest, is_punctuated) = after_name(rest);
            let is_plain_name = has_only_words(name) && (is_punctuated || !is_ordinary_word(name));
            if rest.is_empty() || !is_plain_name || thread.is_reserved(name) {
                return None;
            }

            let (chats, body) = if is_digits(name) {
                (thread.addressed_as(name), rest)
            } else {
                (thread.labeled(name), text)
            };
            (!chats.is_empty()).then(|| Self::new(thread, name, rest, body, text))
        })
    }

    pub fn is_number(&self) -> bool {
        self.name.contains(char::is_numeric)
    }

    /// "Dana: On my way" has the words of "Dana on my way".
    pub fn has_same_words(&self, text: &str) -> bool {
        is_same_text(self.body, text) || simplify(self.whole_text) == simplify(text)
    }

    /// The start of the text is left out only if it's surely a name, unlike `Price: 80` or "1850 installed".
    pub fn text_to_hold(&self) -> &'t str {
        if self.has_colon && !self.matches.is_empty() { self.body } else { self.whole_text }
    }
}
