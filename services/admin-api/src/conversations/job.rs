//! Setting a chat's outcome and job details.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::job::{JobDetails, Outcome};
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::conversation::Conversation;
use deskbell_store::model::job::{DetailsEdit, SET_OUTCOME};
use serde_json::json;

use crate::audit::{self, Actor};
use crate::principal::CurrentUser;
use crate::problems::no_such_conversation;
use crate::state::AppState;

pub(crate) const EDIT_DETAILS: &str = "conversation.edit_job_details";

pub(crate) async fn set_outcome(
    state: &AppState,
    id: ConversationId,
    outcome: Option<Outcome>,
    actor: &Actor,
) -> Result<Conversation, Problem> {
    let entry =
        state.audit_entry(actor, SET_OUTCOME, audit::conversation_target(id), json!({ "outcome": outcome }));
    let chat = state.store.set_outcome(id, outcome, &entry).await?.ok_or_else(no_such_conversation)?;

    hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    Ok(chat)
}

/// Validates a request's `job_details`.
pub(crate) fn details_edit(
    state: &AppState,
    user: &CurrentUser,
    id: ConversationId,
    typed: &str,
) -> Result<DetailsEdit, Problem> {
    let details = JobDetails::parse(typed)
        .map_err(|error| Problem::invalid_field("/job_details", error.to_string()))?;

    // The entry leaves out the details, because the audit log is kept after a chat is erased.
    let entry = state.audit_entry(&user.actor(), EDIT_DETAILS, audit::conversation_target(id), json!({}));
    Ok(DetailsEdit { details, by_name: user.name.clone(), entry })
}
