use deskbell_domain::conversations::quick_reply::QuickReplies;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{AuditId, Clock, ConversationId, Timestamp, UserId};
use diesel::prelude::*;
use serde_json::Value;

use super::event::OutboxEvent;
use crate::schema::audit;
use crate::sql::SqlJson;

#[derive(Clone, Debug, PartialEq)]
pub struct VersionedSettings {
    pub settings: NotificationSettings,
    /// Counts changes, from 1; 0 while nothing has been stored yet.
    pub version: i64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionedReplies {
    pub replies: QuickReplies,
    /// Counts changes, from 1.
    pub version: i64,
}

#[derive(Clone, Debug, PartialEq, Queryable, Selectable)]
#[diesel(table_name = audit)]
pub struct AuditEntry {
    pub id: AuditId,
    pub at: Timestamp,
    pub actor_id: Option<UserId>,
    /// The actor's display name.
    pub actor: String,
    /// A stable identifier such as `settings.update`.
    pub action: String,
    pub target: String,
    /// What changed; never a secret.
    #[diesel(deserialize_as = SqlJson)]
    pub detail: Value,
}

impl AuditEntry {
    /// An entry for an actor who is not a user.
    pub fn new(clock: &dyn Clock, actor: impl Into<String>, action: impl Into<String>) -> Self {
        Self {
            id: AuditId::mint(clock),
            at: clock.now(),
            actor_id: None,
            actor: actor.into(),
            action: action.into(),
            target: String::new(),
            detail: Value::Null,
        }
    }
}

/// The `target` of an entry about a chat.
pub fn conversation_target(id: ConversationId) -> String {
    format!("conversation:{id}")
}

#[derive(Clone, Copy, Debug)]
pub struct SettingsChange<'a> {
    pub settings: &'a NotificationSettings,
    /// The version being replaced.
    pub version: i64,
    pub entry: &'a AuditEntry,
    /// Notifies the services that cache the settings.
    pub event: &'a OutboxEvent,
    pub now: Timestamp,
    /// End of the lease on the event's first publication.
    pub lease_until: Timestamp,
}
