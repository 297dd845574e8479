//! Claiming, assigning, closing, reopening, and blocking a conversation.

use deskbell_domain::ConversationId;
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::conversation::{Assignee, Changed, ConversationChange};
use serde_json::Value;

use super::tell_others::tell_others;
use super::{follow_up, take_back_texts};
use crate::audit::{self, Actor};
use crate::problems::store_problem;
use crate::state::AppState;

/// Applies the change with its audit entry, and broadcasts it on success.
pub(crate) async fn change(
    state: &AppState,
    id: ConversationId,
    change: ConversationChange,
    (by, actor): (Assignee, &Actor),
    detail: Value,
) -> Result<Changed, Problem> {
    let entry = audit::conversation_entry(&*state.clock, actor, id, change, detail);
    let changed = state.store.change_conversation(id, change, &entry).await.map_err(store_problem)?;
    if let Changed::Done(_) = changed {
        announce(state, id, change, by).await;
    }
    Ok(changed)
}

/// Pushes a committed change to open admin panels, and updates previously notified recipients.
pub(crate) async fn announce(state: &AppState, id: ConversationId, change: ConversationChange, by: Assignee) {
    hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    match change {
        ConversationChange::Release | ConversationChange::Reopen => {}
        ConversationChange::Assign(to) => tell_others(state, id, to).await,
        _ => tell_others(state, id, by).await,
    }
    match change {
        ConversationChange::Claim(_) | ConversationChange::ClaimByLink(_) => {
            take_back_texts::after_taking(state, id, by).await;
        }
        ConversationChange::Assign(to) => take_back_texts::after_taking(state, id, to).await,
        _ => {}
    }
    if matches!(change, ConversationChange::Close { .. } | ConversationChange::EndWait { .. }) {
        follow_up::settle(state, id, by).await;
    }
}
