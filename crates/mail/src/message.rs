use lettre::message::header::{ContentType, HeaderName, HeaderValue};
use lettre::message::{Mailbox, SinglePart};
use lettre::{Address, Message};

use crate::Account;

#[derive(Clone, Copy)]
pub struct Email<'a> {
    /// Becomes the `Message-ID`, by which most mailboxes deduplicate.
    pub id: &'a str,
    /// Emails with the same value form a thread.
    pub thread: Option<&'a str>,
    /// The sender's name, unless the account's address has one.
    pub sender_name: &'a str,
    /// A bare address.
    pub to: &'a str,
    /// Control characters in it become spaces.
    pub subject: &'a str,
    /// Lines may be of any length.
    pub body: &'a str,
}

impl Email<'_> {
    pub(crate) fn to_mime(self, account: &Account, to: &Address) -> Result<Vec<u8>, lettre::error::Error> {
        // Mail clients would decode `=?utf-8?q?...?=` (RFC 2047), which can hide links and line breaks.
        let one_line = |text: &str| text.replace(char::is_control, " ").replace("=?", "= ?");
        let header =
            |name, value: &str| HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned());
        let Mailbox { name, email } = account.from.clone();
        let id = |id| format!("<{id}@{}>", email.domain());

        let mut message = Message::builder()
            .from(Mailbox::new(name.or_else(|| Some(one_line(self.sender_name))), email.clone()))
            .to(to.clone().into())
            .subject(one_line(self.subject))
            .message_id(Some(id(self.id)))
            // Suppress out-of-office replies with the RFC 3834 header and Exchange's equivalent.
            .raw_header(header("Auto-Submitted", "auto-generated"))
            .raw_header(header("X-Auto-Response-Suppress", "All"));
        if let Some(reply_to) = &account.reply_to {
            message = message.reply_to(reply_to.clone());
        }
        if let Some(thread) = self.thread {
            message = message.references(id(thread)).in_reply_to(id(thread));
        }

        // A lone carriage return could end the email early on some servers.
        let body = self.body.replace(|c: char| c.is_control() && !matches!(c, '\n' | '\t'), "");
        Ok(message.singlepart(SinglePart::builder().header(ContentType::TEXT_PLAIN).body(body))?.formatted())
    }
}
