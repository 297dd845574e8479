//! Forwards unseen replies to customers and follows up on undelivered ones. The notifier reads these
//! deliveries from the database, so events never carry a customer's number.

use deskbell_domain::offline_replies::GRACE_MAX;
use deskbell_live::hint;
use deskbell_live::hint::{ConversationActivity, Work};
use deskbell_store::StoreResult;

use crate::state::AppState;

const BATCH: i64 = 100;

/// A failure in one chat does not block the others.
pub(super) async fn process_due(state: &AppState) -> StoreResult<()> {
    let store = &state.store;
    let clock = &*state.clock;
    let country = state.site.default_country;
    let publish_change = |id| hint::publish_activity(&state.bus, id, ConversationActivity::Changed);

    let mut result = Ok(());
    for id in store.unseen_replies_due(state.now(), BATCH).await? {
        match store.check_unseen_replies(id, clock, country, None).await {
            // The reply is still in its grace period, so the admin panel has nothing new to show.
            Ok(Some(next_check_at)) if next_check_at.since(state.now()) <= GRACE_MAX => {}
            Ok(_) => publish_change(id),
            Err(error) => result = Err(error),
        }
        hint::publish_work(&state.bus, Work::Delivery);
    }

    for text in store.undelivered_replies(BATCH).await? {
        result = store.follow_up_undelivered(&text, clock, country).await.and(result);
        hint::publish_work(&state.bus, Work::Delivery);
        if let Some(id) = text.conversation_id {
            publish_change(id);
        }
    }

    result
}
