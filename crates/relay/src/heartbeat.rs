use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::Clock;
use deskbell_store::Store;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

/// Bounds how stale `/readyz` can be.
const INTERVAL: Duration = Duration::from_secs(8);
/// Shorter, so that the service is ready again soon after a failure.
const RETRY_INTERVAL: Duration = Duration::from_secs(1);

/// Writes the service's heartbeat to the database until `stop`.
pub async fn run_heartbeat(
    store: Store,
    clock: Arc<dyn Clock>,
    service: &'static str,
    stop: CancellationToken,
) {
    let mut was_written = true;
    loop {
        let result = store.heartbeat(service, clock.now()).await;
        match &result {
            Err(error) if was_written && error.is_transaction_pooling() => {
                tracing::error!(error = %error, "can't write to the database");
            }
            Err(error) if was_written => tracing::error!(
                error = %error,
                "database is rejecting writes, so chats can't be saved; free up disk space or check that \
                 DATABASE_URL points to a writable server"
            ),
            Ok(()) if !was_written => tracing::info!("database is accepting writes again"),
            _ => {}
        }
        was_written = result.is_ok();
        let pause = if was_written { INTERVAL } else { RETRY_INTERVAL };
        if stop.run_until_cancelled(sleep(pause)).await.is_none() {
            return;
        }
    }
}
