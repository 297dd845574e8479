//! A carrier that took a customer's words for spam will do so again, so later texts leave them out.

use crate::delivery::Delivery;
use crate::notice_facts::{Content, Customer};
use crate::notices::assignment::without_topic;
use crate::phone::{Country, PhoneNumber};
use crate::text::line::SEPARATOR;

/// Texts shorten a message differently, so it's recognized by its start.
const COMPARED_CHARS: usize = 20;

/// A chat with a recently filtered text to staff.
#[derive(Debug, Default)]
pub struct FilteredChat {
    /// What those texts quoted.
    pub previews: Vec<String>,
    /// As the customer typed it.
    pub phone: Option<String>,
}

impl FilteredChat {
    /// The name may have been the cause, so the customer's number replaces it. Only a new message is still quoted.
    pub(super) fn redact(&self, text: &mut Delivery, country: Country) {
        let number = self.phone.as_deref().and_then(|typed| PhoneNumber::parse(typed, country).ok());
        let by_number = Customer::named(number.map(|number| number.format_for(country)));

        let is_reminder = text.facts.is_overdue();
        let preview = &mut text.facts.preview;
        match &mut text.facts.content {
            Content::Chat(chat) => {
                chat.customer = by_number;
                *preview = if is_reminder { String::new() } else { self.new_messages(preview) };
            }
            Content::Assignment { customer, .. } => {
                *customer = by_number;
                *preview = without_topic(preview).to_owned();
            }
            Content::ChatUpdate(customer) => *customer = by_number,
            Content::UndeliveredReply(reply) => reply.customer = by_number,
            _ => {}
        }
    }

    fn new_messages(&self, preview: &str) -> String {
        let new: Vec<_> = preview.split(SEPARATOR).filter(|message| !self.quoted(message)).collect();
        new.join(SEPARATOR)
    }

    /// Whether a filtered text quoted this message.
    pub fn quoted(&self, message: &str) -> bool {
        let mut filtered = self.previews.iter().flat_map(|preview| preview.split(SEPARATOR));
        filtered.any(|other| other.chars().take(COMPARED_CHARS).eq(message.chars().take(COMPARED_CHARS)))
    }
}
