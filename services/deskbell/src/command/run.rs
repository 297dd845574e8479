use std::sync::Arc;

use deskbell::{open_exclusive_store, run_services};
use deskbell_domain::{Clock, SystemClock};
use deskbell_runtime::Settings;
use tokio_util::sync::CancellationToken;

pub(super) async fn execute(settings: &Settings, shutdown: CancellationToken) -> anyhow::Result<()> {
    settings.log_warnings();
    let clock: Arc<dyn Clock> = Arc::new(SystemClock);
    let store = open_exclusive_store(settings, &*clock, &shutdown).await?;
    run_services(settings, store, clock, shutdown).await
}
