use deskbell_domain::incoming_calls::CallOutcome;
use deskbell_domain::{Timestamp, UserId};
use diesel::prelude::*;
use serde::{Deserialize, Serialize};

use super::conversation::Assignee;
use crate::schema::chat_calls;

/// A phone call between a teammate and a chat's customer. The columns are explained in their migration. The field
/// names are part of the export format.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable, Serialize, Deserialize)]
#[diesel(table_name = chat_calls)]
pub struct ChatCall {
    pub called_at: Timestamp,
    pub outcome: CallOutcome,
    /// May hold a recipient's ID.
    pub teammate_id: UserId,
    pub teammate_name: String,
    pub is_first_response: bool,
    pub started_chat: bool,
}

impl ChatCall {
    pub fn new(outcome: CallOutcome, by: Assignee, name: &str, called_at: Timestamp) -> Self {
        let teammate_id = match by {
            Assignee::User(id) => id,
            Assignee::Recipient(id) => UserId::from_uuid(id.as_uuid()),
        };
        Self {
            called_at,
            outcome,
            teammate_id,
            teammate_name: name.to_owned(),
            is_first_response: false,
            started_chat: false,
        }
    }
}
