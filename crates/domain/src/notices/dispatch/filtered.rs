//! A carrier that took a customer's words for spam will do so again, so later texts leave them out.

use crate::delivery::Delivery;
use crate::notices::assignment::without_topic;
use crate::notices::excerpt::SEPARATOR;
use crate::notices::kind::NoticeKind;
use crate::phone::{Country, PhoneNumber};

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
        let facts = &mut text.facts;
        match text.kind {
            NoticeKind::Chat(_) if facts.is_overdue() => facts.preview.clear(),
            NoticeKind::Chat(_) => {
                let new: Vec<_> =
                    facts.preview.split(SEPARATOR).filter(|message| !self.quoted(message)).collect();
                facts.preview = new.join(SEPARATOR);
            }
            NoticeKind::Assigned | NoticeKind::FollowUp => {
                facts.preview = without_topic(&facts.preview).to_owned();
            }
            NoticeKind::ChatClaimed | NoticeKind::NewLink | NoticeKind::ReplyUndelivered => {}
            _ => return,
        }

        let number = self.phone.as_deref().and_then(|typed| PhoneNumber::parse(typed, country).ok());
        facts.customer_name = number.map(|number| number.format_for(country));
        facts.opening = None;
    }

    /// Whether a filtered text quoted this message.
    pub fn quoted(&self, message: &str) -> bool {
        let mut filtered = self.previews.iter().flat_map(|preview| preview.split(SEPARATOR));
        filtered.any(|other| other.chars().take(COMPARED_CHARS).eq(message.chars().take(COMPARED_CHARS)))
    }
}
