//! A carrier that took a customer's words for spam will do so again, so later texts leave them out.

use crate::delivery::Delivery;
use crate::notice_facts::excerpt::Quote;
use crate::notice_facts::{Content, Customer};
use crate::phone::{Country, PhoneNumber};

/// Texts shorten a message differently, so it's recognized by its start.
const COMPARED_CHARS: usize = 20;

/// A chat with a recently filtered text to staff.
#[derive(Debug, Default)]
pub struct FilteredChat {
    /// What those texts quoted. The carrier judges words, so a new message with the same ones is left out too.
    pub quotes: Vec<Quote>,
    /// As the customer typed it.
    pub phone: Option<String>,
}

impl FilteredChat {
    /// The name may have been the cause, so the customer's number replaces it. Only a new message is still quoted.
    pub(super) fn redact(&self, text: &mut Delivery, country: Country) {
        let number = self.phone.as_deref().and_then(|typed| PhoneNumber::parse(typed, country).ok());
        let by_number = Customer::named(number.map(|number| number.format_for(country)));

        let is_reminder = text.facts.is_overdue();
        let mut quotes = text.facts.quotes();
        quotes.retain(|quote| !is_reminder && !self.quoted(&quote.words));
        text.facts.replace_quotes(quotes);

        match &mut text.facts.content {
            Content::Chat(chat) => chat.customer = by_number,
            Content::Assignment { customer, topic, .. } => {
                *customer = by_number;
                *topic = None;
            }
            Content::ChatUpdate(customer) => *customer = by_number,
            Content::UndeliveredReply(reply) => reply.customer = by_number,
            _ => {}
        }
    }

    /// Whether a filtered text quoted this message.
    pub fn quoted(&self, message: &str) -> bool {
        let mut filtered = self.quotes.iter().map(|quote| &quote.words);
        filtered.any(|other| other.chars().take(COMPARED_CHARS).eq(message.chars().take(COMPARED_CHARS)))
    }
}
