//! What takes back a text that waits behind an alert. If this fails, the text is sent, so failures are only logged.

use deskbell_domain::ConversationId;
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::Assignee;

use crate::state::AppState;

/// Somebody has the chat on a screen that they watch, up to the message `seq`.
pub(crate) async fn after_look(state: &AppState, id: ConversationId, by: Assignee, seq: i64) {
    log(state.store.note_looked(id, by, seq, state.now()).await);
}

/// Somebody has taken or answered the chat.
pub(super) async fn after_taking(state: &AppState, id: ConversationId, by: Assignee) {
    log(state.store.note_taken(id, by, state.now()).await);
}

fn log(result: StoreResult<()>) {
    if let Err(error) = result {
        tracing::warn!(error = %error, "failed to cancel pending texts for a handled chat");
    }
}
