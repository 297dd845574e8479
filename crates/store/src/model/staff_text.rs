//! Texts from staff, and what became of them.

use deskbell_domain::conversations::files::{Attachments, MmsPart};
use deskbell_domain::phone::Country;
use deskbell_domain::staff_texts::StaffTextState;
use deskbell_domain::staff_texts::outcome::{ERASED, StaffText, StaffTextOutcome};
use deskbell_domain::{Clock, ConversationId, RecipientId, Timestamp};
use diesel::prelude::*;
use serde_json::json;

use super::conversation::{Assignee, ConversationChange, Message};
use super::event::OutboxEvent;
use super::settings_and_audit::{AuditEntry, conversation_target};
use crate::schema::staff_texts;

#[derive(Clone, Debug)]
pub struct InboundSms<'a> {
    /// The provider's id, used for deduplication.
    pub sid: &'a str,
    /// E.164.
    pub from: &'a str,
    /// `None` for the main number.
    pub to: Option<&'a str>,
    /// May be empty. Must not contain NUL, which PostgreSQL rejects.
    pub body: &'a str,
    pub media: &'a [MmsPart],
    pub received_at: Timestamp,
    /// Later than `received_at` after an outage.
    pub processed_at: Timestamp,
}

/// A recipient's SMS that is not settled yet.
#[derive(Clone, Debug, Queryable, Selectable)]
#[diesel(table_name = staff_texts)]
pub(crate) struct StaffTextRow {
    pub(crate) sid: String,
    pub(crate) recipient_id: RecipientId,
    pub(crate) body: String,
    /// Whether the SMS has an unsupported attachment. If so, `files` is empty.
    #[diesel(column_name = has_picture)]
    pub(crate) has_other_media: bool,
    #[diesel(deserialize_as = Option<String>)]
    pub(crate) files: Attachments,
    pub(crate) received_at: Timestamp,
    pub(crate) chat_number: Option<String>,
    /// Set if the row is a keypress that claims this chat during a call, rather than an SMS.
    pub(crate) conversation_id: Option<ConversationId>,
    state: StaffTextState,
}

impl StaffTextRow {
    pub(crate) fn is_held(&self) -> bool {
        self.state == StaffTextState::Held
    }

    pub(crate) fn is_erased(&self) -> bool {
        self.body == ERASED
    }

    /// The key in `sms_threads`.
    pub(crate) fn thread(&self) -> (RecipientId, &str) {
        (self.recipient_id, self.chat_number.as_deref().unwrap_or_default())
    }

    pub(crate) fn label(&self) -> String {
        self.files.with_localized_label("en", &self.body)
    }
}

#[derive(Debug)]
pub struct SettleStaffText<'a> {
    pub clock: &'a dyn Clock,
    /// Used if the company has not set a country.
    pub default_country: Country,
    /// End of the caller's lease on the event.
    pub lease_until: Timestamp,
}

#[derive(Debug)]
pub struct SettledText {
    pub text: StaffText,
    /// The replies that it added to a chat.
    pub messages: Vec<Message>,
    /// Already in the outbox.
    pub receipt: Option<OutboxEvent>,
}

impl SettledText {
    /// The change that a command made.
    pub const fn change(&self) -> Option<(ConversationId, ConversationChange)> {
        let sender = self.text.sender.id;
        match &self.text.outcome {
            StaffTextOutcome::Claimed { customer, by: None, .. } => {
                Some((customer.id, ConversationChange::ClaimByLink(sender)))
            }
            StaffTextOutcome::NoReplyNeeded(customer) => {
                Some((customer.id, ConversationChange::NoReplyNeeded { seen: customer.chat.last_seq }))
            }
            StaffTextOutcome::Blocked { customer, .. } => Some((customer.id, ConversationChange::Block)),
            StaffTextOutcome::Passed { customer, .. } => {
                Some((customer.id, ConversationChange::Pass(Assignee::Recipient(sender))))
            }
            StaffTextOutcome::MarkedNotUrgent { customer, was_urgent: true, .. } => {
                Some((customer.id, ConversationChange::NotUrgent { seen: customer.chat.last_seq }))
            }
            _ => None,
        }
    }

    pub(crate) fn audit_entry(&self, clock: &dyn Clock) -> Option<AuditEntry> {
        let (id, change) = self.change()?;
        let channel = if self.text.is_keypress { "call" } else { "SMS" };
        let actor = format!("{} (by {channel})", self.text.sender.name);

        Some(AuditEntry {
            target: conversation_target(id),
            detail: json!({}),
            ..AuditEntry::new(clock, actor, change.audit_action())
        })
    }
}
