//! The five events about a chat, which share one payload: `new_chat`, `urgent_chat`, `offline_hours`,
//! `customer_reply`, and `unassigned_chat`.

mod decode;
mod encode;
mod encode_wait;
mod enums;
mod redact;

use deskbell_domain::conversations::MessageUrgency;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::lifecycle::Assignee;
use deskbell_domain::notice_facts::excerpt::Quote;
use deskbell_domain::{ConversationId, GroupId, MessageId, Timestamp};

pub(crate) use decode::decode;
pub use encode::{MessageEvent, first_message, transferred, urgent_message};
pub use encode_wait::{DueNotice, wait_event};
pub use redact::redacted;

/// What events say about a chat.
#[derive(Clone, Copy, Debug)]
pub struct ChatDetails<'a> {
    pub id: ConversationId,
    pub name: Option<&'a str>,
    pub locale: Option<&'a str>,
    pub page_url: Option<&'a str>,
    pub group_id: Option<GroupId>,
    pub assignee: Option<Assignee>,
}

/// What events say about a customer's stored message.
#[derive(Clone, Copy, Debug)]
pub struct MessageDetails<'a> {
    pub id: MessageId,
    pub seq: i64,
    pub body: &'a str,
    pub files: &'a Attachments,
    pub urgency: Option<MessageUrgency>,
    pub created_at: Timestamp,
}

impl MessageDetails<'_> {
    pub fn quote(&self) -> Quote {
        Quote::new(Some(self.seq), &self.body_with_file_labels())
    }

    fn body_with_file_labels(&self) -> String {
        self.files.with_label(self.body)
    }
}
