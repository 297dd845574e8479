//! Sends auto-replies. Only this service can both post as the business and see whether a text was sent.

use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::StoreResult;

use crate::state::AppState;

const BATCH: i64 = 100;

/// A failure in one chat does not block the others.
pub(super) async fn send_due(state: &AppState) -> StoreResult<()> {
    let due = state.store.auto_replies_due(state.now(), BATCH).await?;
    if due.is_empty() {
        return Ok(());
    }
    let (rules, _) = state.store.auto_reply_rules(state.site.default_country).await?;
    if !rules.replies.is_any_on() {
        return Ok(());
    }

    let mut result = Ok(());
    for id in due {
        match state.store.send_due_auto_reply(id, &rules, &*state.clock).await {
            Ok(Some(message)) => {
                state.live.rooms.publish(&message);
                hint::publish_activity(&state.bus, id, ConversationActivity::Message { seq: message.seq });
                // Safety advice also changes the status that the widget shows.
                hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
            }
            Ok(None) => {}
            Err(error) => result = Err(error),
        }
    }
    result
}
