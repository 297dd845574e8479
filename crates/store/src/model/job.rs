use deskbell_domain::RecipientId;
use deskbell_domain::conversations::job::{JobDetails, Outcome};
use deskbell_domain::team::recipient::Recipient;
use diesel::prelude::*;

use super::conversation::Conversation;
use super::settings_and_audit::AuditEntry;
use crate::schema::conversation_extras;

/// The audit log's action for a change of outcome.
pub const SET_OUTCOME: &str = "conversation.set_outcome";

/// What the team records about a chat's job. It's apart from the other extras, because chat-api may not read it.
#[derive(Clone, Default, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = conversation_extras)]
pub struct Job {
    #[diesel(column_name = job_details)]
    pub details: Option<String>,
    /// Who was dispatched with the details. It outlasts the chat's assignment, which closing the chat may end.
    #[diesel(column_name = job_recipient_id)]
    pub recipient_id: Option<RecipientId>,
    pub outcome: Option<Outcome>,
}

impl Job {
    /// Who is notified when the details change: whoever was dispatched, and the chat's assignee. They differ once
    /// someone else claims a reopened chat or an emergency.
    pub fn assignees<'a>(
        &self,
        chat: &Conversation,
        recipients: impl IntoIterator<Item = &'a Recipient>,
    ) -> Vec<&'a Recipient> {
        let is_dispatched = |person: &Recipient| Some(person.id) == self.recipient_id;
        recipients.into_iter().filter(|person| is_dispatched(person) || chat.is_assigned_to(person)).collect()
    }
}

#[derive(Clone, Debug)]
pub struct DetailsEdit {
    /// `None` clears them.
    pub details: Option<JobDetails>,
    pub by_name: String,
    /// Written only if the details change.
    pub entry: AuditEntry,
}

impl std::fmt::Debug for Job {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Job").field("outcome", &self.outcome).finish_non_exhaustive()
    }
}
