//! Cancels fallback texts queued behind a push notification. A failure just means the text is sent, so it's
//! only logged.

use deskbell_domain::ConversationId;
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::Assignee;

use crate::state::AppState;

/// Call when someone has actively viewed the chat up to message `seq`.
pub(crate) async fn on_view(state: &AppState, id: ConversationId, by: Assignee, seq: i64) {
    log_failure(state.store.record_chat_viewed(id, by, seq, state.now()).await);
}

/// Call when someone has claimed or replied to the chat.
pub(crate) async fn on_claim(state: &AppState, id: ConversationId, by: Assignee) {
    log_failure(state.store.record_chat_claimed(id, by, state.now()).await);
}

fn log_failure(result: StoreResult<()>) {
    if let Err(error) = result {
        tracing::warn!(error = %error, "failed to cancel pending texts for a handled chat");
    }
}
