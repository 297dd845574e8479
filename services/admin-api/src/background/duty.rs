//! Texts whoever's turn begins. That also shows whether their number works.

use std::sync::Arc;

use deskbell_runtime::CancellationToken;
use deskbell_runtime::polling::poll;
use deskbell_store::StoreResult;

use crate::state::AppState;

pub(crate) async fn run(state: Arc<AppState>, stop: CancellationToken) {
    poll("texts about turns", &stop, || look(&state)).await;
}

/// After a change, so that two changes in a row are both told of.
pub(crate) async fn look_now(state: &AppState) {
    if let Err(error) = look(state).await {
        tracing::warn!(error = %error, "the text about a turn is planned in a moment");
    }
}

async fn look(state: &AppState) -> StoreResult<()> {
    if state.store.has_duty_changed(state.now()).await? {
        state.store.tell_of_duty(&*state.clock, state.site.default_country).await?;
    }
    Ok(())
}
