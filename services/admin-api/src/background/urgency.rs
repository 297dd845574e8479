//! Follows up on changes to emergencies that the other services lack the access to finish.

use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::ConversationChange;
use serde_json::json;

use crate::audit::{self, Actor};
use crate::conversations::notify_teammates::notify_not_urgent;
use crate::state::AppState;

const BATCH: i64 = 100;

/// Tells whoever was notified that the customer called off the emergency.
pub(super) async fn send_all_clears(state: &AppState) -> StoreResult<()> {
    for id in state.store.all_clears_due(BATCH).await? {
        notify_not_urgent(state, id, None).await?;
        let actor = Actor::system("The customer");
        let entry =
            state.audit_entry(&actor, "conversation.not_urgent", audit::conversation_target(id), json!({}));
        state.store.settle_all_clear(id, &entry).await?;
        hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    }
    Ok(())
}

/// Resumes the escalation if a claimant opts out of texts.
pub(super) async fn release_abandoned_claims(state: &AppState) -> StoreResult<()> {
    for id in state.store.abandoned_claims(state.now()).await? {
        let actor = Actor::system("Deskbell");
        let entry = audit::conversation_entry(
            &*state.clock,
            &actor,
            id,
            ConversationChange::Release,
            json!({ "to": null }),
        );
        state.store.release_abandoned_claim(id, &entry).await?;
        hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    }
    Ok(())
}
