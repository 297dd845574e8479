//! Deletes the contents of removed and orphaned files, and probes file storage for the Health page.

use std::sync::Arc;
use std::time::Duration;

use deskbell_doctor::Status;
use deskbell_runtime::CancellationToken;
use deskbell_runtime::exit::chain;
use tokio::time::sleep;

use crate::state::AppState;

/// The panel promises "within a minute".
const SWEEP_INTERVAL: Duration = Duration::from_secs(5);
/// Infrequent, because object storage bills per request.
const TRY_INTERVAL: Duration = Duration::from_secs(5 * 60);
const AFTER_TROUBLE: Duration = Duration::from_secs(15);

pub(crate) async fn run(state: Arc<AppState>, stop: CancellationToken) {
    stop.run_until_cancelled(async { tokio::join!(sweep(&state), try_store(&state)) }).await;
}

async fn sweep(state: &AppState) {
    loop {
        sleep(SWEEP_INTERVAL).await;
        if let Err(error) = state.files.sweep().await {
            tracing::warn!(name: "retry", error = chain(&error), "failed to delete files; retrying");
        }
    }
}

async fn try_store(state: &AppState) {
    while state.files.has_place() {
        let trouble =
            Some(state.site.doctor.files(&state.store).await).filter(|check| check.status == Status::Failed);
        let pause = trouble.as_ref().map_or(TRY_INTERVAL, |trouble| {
            tracing::warn!("{}. {}", trouble.title, trouble.remedy.as_deref().unwrap_or_default());
            AFTER_TROUBLE
        });
        state.file_trouble.send_replace(trouble);
        sleep(pause).await;
    }
}
