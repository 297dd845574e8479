//! The JSON Lines format of the full export. Third-party tools also write it, so optional fields have
//! defaults.

use std::collections::BTreeSet;

use deskbell_domain::business::business_hours::QuietHours;
use deskbell_domain::conversations::channel::{ChatSource, MessageChannel};
use deskbell_domain::conversations::files::Attachment;
use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::conversations::message_input::normalize_email;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::team::recipient::{DisabledReason, EmailPolicy, RecipientRole};
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ConversationId, GroupId, RecipientId, TeammateId, TimeOffId, Timestamp, UserId};
use deskbell_store::model::chat_call::ChatCall;
use deskbell_store::model::export::{ChatNumber, ContactRecord};
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub(super) const FORMAT: u32 = 1;
pub(super) const OPTED_IN: &str = "opted_in";
/// The exported settings sections. The rest contain secrets or are specific to one database.
pub(super) const SECTIONS: [&str; 5] =
    ["notifications", "site", "quick_replies", "auto_answers", "after_chat"];

#[derive(Debug, Deserialize, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(super) enum Line {
    /// The header line.
    Deskbell {
        format: u32,
        exported_at: Option<Timestamp>,
    },
    User(UserLine),
    Recipient(Box<RecipientLine>),
    Settings {
        section: String,
        value: Value,
    },
    /// Follows all recipients.
    TimeOff(TimeOffLine),
    OptOut {
        /// A phone number or an email address.
        address: String,
        /// `stopped`, `wrong_number`, `not_theirs`, or [`OPTED_IN`]. Defaults to `stopped`.
        reason: Option<String>,
        at: Timestamp,
    },
    BlockedNumber {
        phone: String,
        at: Timestamp,
    },
    Chat(Box<Chat>),
    /// A delivery log entry. Ignored on import.
    Delivery(Value),
    /// The last line. The count includes this line.
    End {
        lines: u64,
    },
}

#[derive(Debug, Deserialize, Serialize)]
pub(super) struct UserLine {
    pub(super) id: UserId,
    pub(super) name: String,
    pub(super) email: String,
    pub(super) role: UserRole,
    #[serde(default)]
    pub(super) active: bool,
}

#[derive(Debug, Deserialize, Serialize)]
pub(super) struct RecipientLine {
    pub(super) id: RecipientId,
    pub(super) name: String,
    pub(super) user_id: Option<UserId>,
    pub(super) phone: String,
    pub(super) email: Option<String>,
    pub(super) email_when: EmailPolicy,
    pub(super) role: RecipientRole,
    pub(super) types: Option<BTreeSet<NoticeType>>,
    pub(super) quiet_hours: Option<QuietHours>,
    pub(super) position: i32,
    pub(super) verified_at: Option<Timestamp>,
    pub(super) disabled_reason: Option<DisabledReason>,
    pub(super) text_after_s: u16,
}

#[derive(Debug, Deserialize, Serialize)]
pub(super) struct Chat {
    pub(super) id: ConversationId,
    pub(super) status: ConversationStatus,
    pub(super) customer_name: Option<String>,
    pub(super) customer_email: Option<String>,
    pub(super) customer_phone: Option<String>,
    pub(super) customer_id: Option<String>,
    pub(super) page_url: Option<String>,
    pub(super) language: Option<String>,
    pub(super) assignee_id: Option<UserId>,
    pub(super) waiting_since: Option<Timestamp>,
    pub(super) urgent_since: Option<Timestamp>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) was_urgent: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) source: Option<ChatSource>,
    pub(super) closed_at: Option<Timestamp>,
    #[serde(default)]
    pub(super) is_blocked: bool,
    pub(super) rating: Option<Rating>,
    pub(super) rating_words: Option<String>,
    pub(super) rated_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) outcome: Option<Outcome>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) job_details: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) job_recipient_id: Option<RecipientId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) group_id: Option<GroupId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) contact: Option<ContactRecord>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) chat_numbers: Vec<ChatNumber>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) follow_ups: Vec<ChatFollowUp>,
    #[serde(default)]
    pub(super) notes: Vec<ChatNote>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) calls: Vec<ChatCall>,
    /// Must stay last: the export streams it.
    pub(super) messages: Vec<ChatMessage>,
}

#[derive(Debug, Deserialize, Serialize)]
pub(super) struct ChatMessage {
    pub(super) at: Timestamp,
    pub(super) author: Author,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) user_id: Option<UserId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) recipient_id: Option<RecipientId>,
    /// The auto-reply kind.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) automatic: Option<String>,
    /// Whether it's an API token's automatic reply.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) automated: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) by_text: bool,
    pub(super) channel: Option<MessageChannel>,
    pub(super) text: String,
    /// Metadata only.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) files: Vec<Attachment>,
}

#[derive(Debug, Deserialize, Serialize)]
pub(super) struct ChatNote {
    pub(super) at: Timestamp,
    /// With `by_link`, a recipient's ID.
    pub(super) user_id: TeammateId,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) by_link: bool,
    pub(super) text: String,
}

#[derive(Debug, Deserialize, Serialize)]
pub(super) struct ChatFollowUp {
    pub(super) user_id: UserId,
    pub(super) due_at: Timestamp,
}

#[derive(Debug, Deserialize, Serialize)]
pub(super) struct TimeOffLine {
    pub(super) id: TimeOffId,
    pub(super) recipient_id: RecipientId,
    pub(super) covered_by: Option<RecipientId>,
    pub(super) from: Timestamp,
    pub(super) until: Timestamp,
    pub(super) created_by: Option<UserId>,
}

/// Normalizes an opt-out's address. `None` for anything that is never texted or emailed, such as a short code.
pub(super) fn contact_address(text: &str) -> Option<String> {
    normalize_email(text).or_else(|| PhoneNumber::from_e164_stored(text).ok().map(|_| text.to_owned()))
}
