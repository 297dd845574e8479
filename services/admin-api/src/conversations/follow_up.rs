//! Clears a user's follow-up reminder when they reply to or close the conversation.

use deskbell_domain::ConversationId;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::conversation::Assignee;

use crate::state::AppState;

/// The triggering action is already committed, so a failure is only logged.
pub(super) async fn settle(state: &AppState, id: ConversationId, by: Assignee) {
    match state.store.settle_follow_up(id, by, state.now()).await {
        Ok(0) => {}
        Ok(_) => hint::publish_activity(&state.bus, id, ConversationActivity::Changed),
        Err(error) => tracing::warn!(error = %error, "failed to clear completed follow-up"),
    }
}
