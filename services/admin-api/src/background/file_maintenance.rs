//! Schedules the deletion of removed and orphaned files, and probes file storage for the Health page.

use std::time::Duration;

use deskbell_doctor::Status;
use deskbell_runtime::Schedule;

use crate::state::AppState;

/// The admin panel promises "within a minute".
pub(super) const SWEEP: Schedule = Schedule::every(Duration::from_secs(5)).interruptible();
/// Infrequent, because object storage bills per request.
pub(super) const PROBE: Schedule = Schedule::every(Duration::from_secs(5 * 60))
    .starting_now()
    .retry_after(Duration::from_secs(15))
    .interruptible();

pub(super) async fn probe_storage(state: &AppState) -> anyhow::Result<()> {
    let check = state.site.doctor.check_files(&state.store).await;
    let has_failed = check.status == Status::Failed;
    state.file_store_error.send_replace(has_failed.then(|| check.clone()));
    anyhow::ensure!(!has_failed, "{}. {}", check.title, check.remedy.unwrap_or_default());
    Ok(())
}
