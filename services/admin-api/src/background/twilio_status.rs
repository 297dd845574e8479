//! Reads the Twilio numbers' settings and registration for the Health page, which must not wait for Twilio.

use std::time::Duration;

use deskbell_doctor::Status;
use deskbell_runtime::Schedule;

use crate::state::AppState;

pub(super) const SCHEDULE: Schedule = Schedule::every(Duration::from_secs(10 * 60))
    .starting_now()
    .retry_after(Duration::from_secs(60))
    .interruptible();

pub(super) async fn refresh(state: &AppState) -> anyhow::Result<()> {
    match state.site.doctor.check_numbers().await.into_iter().find(|check| check.status == Status::Failed) {
        Some(check) => anyhow::bail!("{}. {}", check.title, check.remedy.unwrap_or_default()),
        None => Ok(()),
    }
}
