use deskbell_domain::{AttemptId, ConversationId, RecipientId, Timestamp};
use diesel::prelude::*;

use crate::schema::{links, opened_chats};
use crate::types::{MaybeSqlTimestamp, SqlTimestamp, SqlUuid};

/// A link that opens one conversation for one recipient.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = links)]
pub struct Link {
    #[diesel(deserialize_as = SqlUuid)]
    pub attempt_id: AttemptId,
    #[diesel(deserialize_as = SqlUuid)]
    pub conversation_id: ConversationId,
    #[diesel(deserialize_as = SqlUuid)]
    pub recipient_id: RecipientId,
    #[diesel(deserialize_as = SqlTimestamp)]
    pub expires_at: Timestamp,
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub spent_at: Option<Timestamp>,
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub revoked_at: Option<Timestamp>,
}

/// A chat that a browser has opened by a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = opened_chats)]
pub struct OpenedChat {
    #[diesel(deserialize_as = SqlUuid)]
    pub conversation_id: ConversationId,
    #[diesel(deserialize_as = SqlUuid)]
    pub recipient_id: RecipientId,
    #[diesel(deserialize_as = SqlTimestamp)]
    pub expires_at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkUse {
    /// The link was valid and is now spent.
    Spent(Link),
    Unknown,
    Expired,
    AlreadySpent,
    Revoked,
}
