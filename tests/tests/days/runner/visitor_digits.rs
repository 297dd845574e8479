//! A chat's digits come from its random ID, so scripts write `[Maria2]` for those of Maria2's chat.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::visitor_name::visitor_name;
use uuid::Uuid;

use super::ScriptRunner;

/// Where our texts show digits. A price or a phone number may have the same ones by chance.
const PLACES: [(&str, &str); 6] =
    [("Visitor ", ""), (" ", " \""), (" ", " ("), ("\"", ": On my way"), ("\"", " spam"), ("\"", " done")];

fn digits_of(chat: Uuid) -> String {
    visitor_name(ConversationId::from_uuid(chat)).replace("Visitor ", "")
}

impl ScriptRunner {
    pub(super) fn with_digits(&self, text: &str) -> String {
        self.chats.iter().fold(text.to_owned(), |text, (customer, chat)| {
            text.replace(&format!("[{customer}]"), &digits_of(chat.id))
        })
    }

    pub(super) fn without_digits(&self, mut transcript: String) -> String {
        // Only nameless customers and namesakes are ever shown by digits.
        let needs_digits = |customer: &str| {
            let name = customer.trim_end_matches(char::is_numeric);
            name == "Somebody" || self.chats.contains_key(&format!("{name}2"))
        };
        let customers = self.chats.iter().filter(|(customer, _)| needs_digits(customer));
        let customers = customers.map(|(customer, chat)| (customer.as_str(), chat.id));

        for (customer, chat) in customers.chain(self.strangers.iter().map(|chat| ("stranger", *chat))) {
            for (before, after) in PLACES {
                let digits = format!("{before}{}{after}", digits_of(chat));
                transcript = transcript.replace(&digits, &format!("{before}[{customer}]{after}"));
            }
        }
        transcript
    }
}
