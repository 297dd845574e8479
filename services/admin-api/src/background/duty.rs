//! Texts recipients when their on-call shift starts, which also verifies that their number works.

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

/// Call after each schedule change, so that back-to-back changes each send a notification.
pub(crate) async fn look_now(state: &AppState) {
    if let Err(error) = look(state).await {
        tracing::warn!(error = %error, "failed to schedule shift notification; deferring to the next poll");
    }
}

/// `before` is the recipient list from before `author` changed the time off.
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
