//! Texts users when their follow-up reminders are due. An open admin panel uses its own timer.

use deskbell_live::hint::{self, Work};
use deskbell_store::StoreResult;

use crate::state::AppState;

const BATCH: i64 = 100;

/// A failure in one chat does not block the others.
pub(super) async fn send_due(state: &AppState) -> StoreResult<()> {
    let mut result = Ok(());
    for due in state.store.follow_ups_due(state.now(), BATCH).await? {
        let is_online = state.live.is_available(due.user_id);
        result = state
            .store
            .plan_follow_up_reminder(due, is_online, &*state.clock, state.site.default_country)
            .await
            .and(result);
        hint::publish_work(&state.bus, Work::Delivery);
    }
    result
}
