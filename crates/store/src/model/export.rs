use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::reports::{FunnelStep, ReportFilter};
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::prelude::*;
use serde::{Deserialize, Serialize};

use super::chat_call::ChatCall;
use super::conversation::{Conversation, FollowUp, Message};
use super::integration::ConversationExtras;
use super::job::Job;
use super::note::Note;
use crate::schema::{chat_numbers, customer_contacts};

/// A conversation with all its related data.
#[derive(Clone, Debug)]
pub struct FullConversation {
    pub conversation: Conversation,
    pub extras: ConversationExtras,
    pub job: Job,
    /// Only the first messages, if the caller set a limit.
    pub messages: Vec<Message>,
    pub notes: Vec<Note>,
    pub calls: Vec<ChatCall>,
    pub follow_ups: Vec<FollowUp>,
    pub contact: Option<ContactRecord>,
    pub chat_numbers: Vec<ChatNumber>,
    /// Not imported. Likewise `segments`.
    pub step: FunnelStep,
    /// SMS segments that may have been sent for this chat.
    pub segments: i64,
}

impl FullConversation {
    /// Whether the chat is urgent now or was earlier.
    pub const fn was_urgent(&self) -> bool {
        self.extras.was_urgent || self.conversation.urgent_since.is_some()
    }

    pub fn source(&self) -> ChatSource {
        self.extras.source.unwrap_or(ChatSource::Website)
    }
}

#[derive(Clone, Copy, Debug)]
pub enum ChatSelection<'a> {
    One(ConversationId),
    /// The next page by id, optionally filtered.
    After(Option<ConversationId>, Option<&'a ReportFilter>),
}

/// Where a chat's offline replies go, which also routes incoming texts to it, and the customer's consent.
/// The field names are part of the export format.
#[derive(Clone, Debug, Default, PartialEq, Eq, Queryable, Selectable, Insertable, Serialize, Deserialize)]
#[diesel(table_name = customer_contacts, treat_none_as_default_value = false)]
#[serde(default)]
pub struct ContactRecord {
    pub phone: Option<String>,
    pub email: Option<String>,
    pub texted_at: Option<Timestamp>,
    pub confirmed_at: Option<Timestamp>,
    pub corrections: i32,
    pub phone_since_seq: i64,
    pub consent_phone: Option<String>,
    pub consent_sentence: Option<String>,
    pub consent_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consent_by: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consent_label: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unasked_phone: Option<String>,
}

/// The phone number assigned to a chat for one recipient. The field names are part of the export format.
#[derive(Clone, Debug, Queryable, Selectable, Insertable, Serialize, Deserialize)]
#[diesel(table_name = chat_numbers)]
pub struct ChatNumber {
    pub recipient_id: RecipientId,
    pub number: String,
    pub used_at: Timestamp,
}

/// A delivered notification for the demo's history.
#[derive(Clone, Debug)]
pub struct SampleText {
    pub conversation_id: ConversationId,
    pub kind: NoticeType,
    pub facts: NoticeFacts,
    pub body: String,
    pub segments: i32,
    pub sent_at: Timestamp,
}
