//! Determines whether staff can be notified, and keeps the result current for chat-api.

use std::time::Duration;

use deskbell_domain::notices::staff_reachability::{ChannelStatus, NotificationBlocker, StaffReachability};
use deskbell_live::hint;
use deskbell_runtime::Schedule;
use deskbell_store::StoreResult;
use deskbell_store::model::marker::Marker;

use crate::state::AppState;

/// The first run waits a moment for the notifier to register.
pub(super) const SCHEDULE: Schedule =
    Schedule::every(Duration::from_secs(3)).starting_after(Duration::from_millis(500));

pub(super) async fn publish(state: &AppState) -> StoreResult<()> {
    let urgent = read(state).await?.urgent;
    if state.store.can_notify().await? != urgent {
        state.store.set_can_notify(urgent, state.now()).await?;
        hint::publish_settings_changed(&state.bus);
    }
    Ok(())
}

pub(crate) async fn read(state: &AppState) -> StoreResult<StaffReachability> {
    let stored = state.store.settings().await?;
    let recipients = state.store.recipients().await?;
    Ok(channels(state).await?.reachability(&stored.settings, &recipients))
}

pub(crate) async fn channels(state: &AppState) -> StoreResult<ChannelStatus> {
    let mut channels = state.store.staff_channels(state.now()).await?;
    let is_notifier_stopped = state.site.doctor.is_notifier_stopped(&state.store, state.now()).await?;
    channels.outage =
        (is_notifier_stopped || !state.bus.health().is_ready()).then_some(NotificationBlocker::NotifierDown);
    // The last sender stays registered while its credentials are missing.
    if state.site.doctor.is_dry_run() && state.store.marker(Marker::TwilioInUse).await?.is_some() {
        channels.text_blocker = Some(NotificationBlocker::TextsNotSetUp);
    }
    if state.site.push_disabled_reason.is_some() {
        channels.push_to.clear();
    }
    Ok(channels)
}
