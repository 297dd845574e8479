//! Claiming, assigning, closing, reopening, and blocking a conversation, and correcting its urgency.

use deskbell_domain::ConversationId;
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::conversation::{Assignee, ChangeOutcome, ConversationChange};
use serde_json::Value;

use super::notify_teammates::{Action, notify_not_urgent, notify_teammates};
use super::{cancel_fallback_texts, follow_up};
use crate::audit::{self, Actor};
use crate::state::AppState;

/// Applies the change with its audit entry, and broadcasts it on success.
pub(crate) async fn change(
    state: &AppState,
    id: ConversationId,
    change: ConversationChange,
    by: Assignee,
    actor: &Actor,
    detail: Value,
) -> Result<ChangeOutcome, Problem> {
    if change == ConversationChange::MarkUrgent {
        state.limits.urgent_marks.check(&by.into())?;
    }

    let entry = audit::conversation_entry(&*state.clock, actor, id, change, detail);
    let changed = state.store.change_conversation(id, change, &entry).await?;
    if let ChangeOutcome::Done(_) = changed {
        broadcast(state, id, change, by).await;
    }

    Ok(changed)
}

/// Pushes a committed change to open admin panels, and updates previously notified recipients.
pub(crate) async fn broadcast(
    state: &AppState,
    id: ConversationId,
    change: ConversationChange,
    by: Assignee,
) {
    hint::publish_activity(&state.bus, id, ConversationActivity::Changed);

    match change {
        ConversationChange::Release
        | ConversationChange::Pass(_)
        | ConversationChange::Reopen
        | ConversationChange::Assign(_)
        | ConversationChange::MarkUrgent => {}
        ConversationChange::NotUrgent { .. } => {
            if let Err(error) = notify_not_urgent(state, id, Some(by)).await {
                tracing::warn!(error = %error, "failed to notify teammates that a chat isn't urgent");
            }
        }
        ConversationChange::NoReplyNeeded { .. } => {
            notify_teammates(state, id, by, Action::NoReplyNeeded).await;
        }
        ConversationChange::Claim(_)
        | ConversationChange::ClaimByLink(_)
        | ConversationChange::TakeOver(_)
        | ConversationChange::Close { .. }
        | ConversationChange::Block => notify_teammates(state, id, by, Action::Other).await,
    }

    let is_claim = matches!(
        change,
        ConversationChange::Claim(_) | ConversationChange::ClaimByLink(_) | ConversationChange::TakeOver(_)
    );
    if is_claim {
        cancel_fallback_texts::on_claim(state, id, by).await;
    }

    if matches!(change, ConversationChange::Close { .. } | ConversationChange::NoReplyNeeded { .. }) {
        follow_up::settle(state, id, by).await;
    }
}
