//! Cancels fallback texts queued behind a push notification. A failure just means the text is sent, so it's
//! only logged.

use deskbell_domain::ConversationId;
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::Assignee;

use crate::state::AppState;

/// Call when someone has actively viewed the chat up to message `seq`.
pub(crate) async fn after_look(state: &AppState, id: ConversationId, by: Assignee, seq: i64) {
    log(state.store.note_looked(id, by, seq, state.now()).await);
}

/// Call when someone has claimed or replied to the chat.
pub(super) async fn after_taking(state: &AppState, id: ConversationId, by: Assignee) {
    log(state.store.note_taken(id, by, state.now()).await);
}

fn log(result: StoreResult<()>) {
    if let Err(error) = result {
        tracing::warn!(error = %error, "failed to cancel pending texts for a handled chat");
    }
}
