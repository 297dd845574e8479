//! Texts whoever's turn begins. That also shows whether their number works.

use std::sync::Arc;

use deskbell_domain::UserId;
use deskbell_domain::people::recipient::Recipient;
use deskbell_runtime::CancellationToken;
use deskbell_runtime::polling::poll;
use deskbell_store::StoreResult;

use crate::state::AppState;

pub(crate) async fn run(state: Arc<AppState>, stop: CancellationToken) {
    poll("shift notifications", &stop, || look(&state)).await;
}

/// After a change, so that two changes in a row are both told of.
pub(crate) async fn look_now(state: &AppState) {
    if let Err(error) = look(state).await {
        tracing::warn!(error = %error, "failed to schedule shift notification; deferring to the next poll");
    }
}

/// `before` is the list as it was before `author` changed an absence.
pub(crate) async fn tell_of_absence(state: &AppState, before: &[Recipient], author: UserId) {
    look_now(state).await;
    let told = state.store.tell_stand_ins(before, author, &*state.clock, state.site.default_country).await;
    if let Err(error) = told {
        tracing::warn!(error = %error, "failed to notify covering recipient; deferring to shift start");
    }
}

async fn look(state: &AppState) -> StoreResult<()> {
    if state.store.has_duty_changed(state.now()).await? {
        state.store.tell_of_duty(&*state.clock, state.site.default_country).await?;
    }
    Ok(())
}
