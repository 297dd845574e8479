//! Forwards unseen replies to customers and follows up on undelivered ones. The notifier reads these
//! deliveries from the database, so events never carry a customer's number.

use std::sync::Arc;

use deskbell_domain::reaching::GRACE_MAX;
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_runtime::CancellationToken;
use deskbell_runtime::polling::poll;
use deskbell_store::StoreResult;

use crate::state::AppState;

const BATCH: i64 = 100;

pub(crate) async fn run(state: Arc<AppState>, stop: CancellationToken) {
    poll("offline replies", &stop, || look(&state)).await;
}

/// A failure in one chat does not block the others.
async fn look(state: &AppState) -> StoreResult<()> {
    let (store, clock, country) = (&state.store, &*state.clock, state.site.default_country);
    let tell_panels = |id| hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    let mut result = Ok(());
    for id in store.unseen_answers_due(state.now(), BATCH).await? {
        match store.look_at_unseen_answers(id, clock, country, None).await {
            Ok(Some(again_at)) if again_at.since(state.now()) <= GRACE_MAX => {}
            Ok(_) => tell_panels(id),
            Err(error) => result = Err(error),
        }
    }
    for text in store.missed_customers(BATCH).await? {
        result = store.follow_up_missed(&text, clock, country).await.and(result);
        text.conversation_id.into_iter().for_each(tell_panels);
    }
    result
}
