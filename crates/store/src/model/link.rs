use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{AttemptId, ConversationId, RecipientId, Timestamp};
use diesel::prelude::*;

use super::settings_and_audit::AuditEntry;
use crate::schema::{links, opened_chats};

/// A link that opens one conversation for one recipient.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = links)]
pub struct Link {
    pub attempt_id: AttemptId,
    pub conversation_id: ConversationId,
    pub recipient_id: RecipientId,
    pub expires_at: Timestamp,
    pub spent_at: Option<Timestamp>,
    pub revoked_at: Option<Timestamp>,
}

/// A chat that a browser has opened by a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = opened_chats)]
pub struct OpenedChat {
    pub conversation_id: ConversationId,
    pub recipient_id: RecipientId,
    pub expires_at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpenLinkOutcome {
    /// The link was valid and is now spent.
    Spent(Link),
    Unknown,
    Expired,
    AlreadySpent,
    Revoked,
}

pub type DescribeLinkOpened<'a> = dyn Fn(&Link, &Recipient) -> AuditEntry + Send + Sync + 'a;
