//! Texts recipients when their on-call shift starts, which also verifies that their number works.

use deskbell_domain::UserId;
use deskbell_domain::team::recipient::Recipient;
use deskbell_live::hint::{self, Work};
use deskbell_store::StoreResult;

use crate::state::AppState;

/// Call after each schedule change, so that back-to-back changes each send a notification.
pub(crate) async fn check_now(state: &AppState) {
    if let Err(error) = check_shift_change(state).await {
        tracing::warn!(error = %error, "failed to schedule shift notification; deferring to the next poll");
    }
}

/// `before` is the recipient list from before `author` changed the time off.
pub(crate) async fn notify_time_off_change(state: &AppState, before: &[Recipient], author: UserId) {
    check_now(state).await;
    let result =
        state.store.notify_substitutes(before, author, &*state.clock, state.site.default_country).await;
    match result {
        Ok(()) => hint::publish_work(&state.bus, Work::Delivery),
        Err(error) => {
            tracing::warn!(error = %error, "failed to notify covering recipient; deferring to shift start");
        }
    }
}

pub(super) async fn check_shift_change(state: &AppState) -> StoreResult<()> {
    if state.store.has_on_call_changed(state.now()).await? {
        state.store.notify_on_call(&*state.clock, state.site.default_country).await?;
        hint::publish_work(&state.bus, Work::Delivery);
    }
    Ok(())
}
