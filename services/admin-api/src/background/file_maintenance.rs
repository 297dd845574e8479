//! Deletes the contents of removed and orphaned files, and probes file storage for the Health page.

use std::sync::Arc;
use std::time::Duration;

use deskbell_doctor::Status;
use deskbell_runtime::CancellationToken;
use deskbell_runtime::exit::format_chain;
use tokio::time::sleep;

use crate::state::AppState;

/// The panel promises "within a minute".
const SWEEP_INTERVAL: Duration = Duration::from_secs(5);
/// Infrequent, because object storage bills per request.
const PROBE_INTERVAL: Duration = Duration::from_secs(5 * 60);
const PROBE_RETRY_INTERVAL: Duration = Duration::from_secs(15);

pub(crate) async fn run(state: Arc<AppState>, stop: CancellationToken) {
    stop.run_until_cancelled(async { tokio::join!(sweep(&state), probe_storage(&state)) }).await;
}

async fn sweep(state: &AppState) {
    loop {
        sleep(SWEEP_INTERVAL).await;
        if let Err(error) = state.files.sweep().await {
            tracing::warn!(name: "retry", error = format_chain(&error), "failed to delete files; retrying");
        }
    }
}

async fn probe_storage(state: &AppState) {
    while state.files.has_storage() {
        let failure = Some(state.site.doctor.check_files(&state.store).await)
            .filter(|check| check.status == Status::Failed);
        let pause = failure.as_ref().map_or(PROBE_INTERVAL, |failure| {
            tracing::warn!("{}. {}", failure.title, failure.remedy.as_deref().unwrap_or_default());
            PROBE_RETRY_INTERVAL
        });
        state.file_store_error.send_replace(failure);
        sleep(pause).await;
    }
}
