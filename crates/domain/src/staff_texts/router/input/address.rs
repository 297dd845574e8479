//! Reads the name or number at the start of a text.

use crate::staff_texts::introductions::own_names;
use crate::staff_texts::name_matching::{
    as_written, is_part_of, name_after_greeting, name_before_comma, opens_with, split_prefix,
};
use crate::staff_texts::phone_auto_replies::is_likely_unintended;
use crate::staff_texts::router::RECENT;
use crate::staff_texts::router::situation::Situation;
use crate::staff_texts::{NotifiedChat, SmsThread};

pub(in crate::staff_texts::router) struct Address<'a, 't> {
    pub name: &'t str,
    /// What the customer gets. `None` if the text is only an address.
    pub body: Option<&'t str>,
    /// The customers with this name or number.
    pub matches: Vec<&'a NotifiedChat>,
    /// The nameless customers who wrote this name.
    pub guesses: Vec<&'a NotifiedChat>,
    whole_text: &'t str,
}

impl<'a, 't> Address<'a, 't> {
    fn new(thread: &'a SmsThread<'_>, name: &'t str, body: Option<&'t str>, whole_text: &'t str) -> Self {
        Self { name, body, matches: thread.addressed_as(name), guesses: thread.guesses(name), whole_text }
    }

    /// `Ada: See you`, or a photo whose whole caption is `Ada`.
    pub(super) fn before_colon(thread: &'a SmsThread<'_>, text: &'t str, has_files: bool) -> Option<Self> {
        let is_caption = has_files && !thread.addressed_as(text).is_empty();
        let (name, rest) = split_prefix(text, thread.chats).or(is_caption.then_some((text, "")))?;

        let has_message = has_files || !rest.is_empty();
        Some(Self::new(thread, name, has_message.then_some(rest), text))
    }

    /// `Ada, see you` or `Hi Ada`. The name stays in the text.
    pub(super) fn in_salutation(situation: &Situation<'a>, text: &'t str) -> Option<Self> {
        let thread = situation.thread;

        // While texts are held, it may be an answer instead.
        if !thread.held.is_empty() || is_likely_unintended(text) {
            return None;
        }

        // "Hi Sam here" introduces the sender, and "Hi Ben" may greet a nameless customer that they just spoke to.
        let has_met_stranger =
            thread.chats.iter().any(|chat| chat.is_nameless() && thread.was_seen_within(chat, RECENT));
        let greeted = name_after_greeting(text)
            .filter(|name| !has_met_stranger && !is_part_of(name, thread.sender_name));
        let name = greeted.or_else(|| name_before_comma(text))?;
        let address = Self::new(thread, name, Some(text), text);

        // "June, probably" may be for the customer who just asked when.
        let mut expecting = situation.announced.into_iter().chain(situation.continued);
        let may_be_for_another = expecting.any(|chat| !address.matches.contains(&chat));
        let is_teammate = thread.teammates.iter().any(|teammate| opens_with(text, teammate));
        (!address.matches.is_empty() && !may_be_for_another && !is_teammate).then_some(address)
    }

    pub fn is_number(&self) -> bool {
        self.name.contains(char::is_numeric)
    }

    /// The start of the text is left out only if it's surely a name, unlike `Price: 80`. If we offer to save it, the
    /// answer decides.
    pub fn text_to_hold(&self) -> Option<&'t str> {
        let is_name_of_several = self.body.is_some() && self.given_names().len() > 1;
        if !self.matches.is_empty() || is_name_of_several { self.body } else { Some(self.whole_text) }
    }

    /// A name for the first guess. `None` if several customers gave it, because it wouldn't tell them apart.
    pub fn name_to_save(&self) -> Option<String> {
        if self.body.is_none() || self.given_names().len() > 1 {
            return None;
        }

        as_written(self.name, &own_names(self.guesses.first()?))
    }

    /// The name as spelled by each customer who introduced themselves with it.
    fn given_names(&self) -> Vec<String> {
        self.guesses.iter().filter_map(|chat| as_written(self.name, &own_names(chat))).collect()
    }
}
