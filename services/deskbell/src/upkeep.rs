//! Checkpoints and nightly backups of SQLite. They go by the machine's clock, as the dates of files do.

use std::sync::Arc;
use std::time::Duration;

use deskbell_backup::NightlyBackups;
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_store::model::conversation::ConversationFilter;
use tokio::task::spawn_blocking;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use crate::OwnStore;

const INTERVAL: Duration = Duration::from_secs(15);
const AFTER_FAILED_BACKUP: Duration = Duration::from_secs(15 * 60);

pub(crate) async fn run(store: &OwnStore, stop: &CancellationToken) {
    stop.run_until_cancelled(async { tokio::join!(checkpoints(store), backups(store)) }).await;
}

async fn checkpoints(store: &OwnStore) {
    let mut scrubbed = 0;
    while let Some(lock) = store.lock.as_ref().map(Arc::clone) {
        let scrubbing = Arc::clone(&lock);
        // If the database can't be read, the checkpoint reports it.
        if let Ok(Ok(latest)) = spawn_blocking(move || scrubbing.scrub(scrubbed)).await {
            scrubbed = latest;
        }
        if let Ok(Err(error)) = spawn_blocking(move || lock.checkpoint()).await {
            tracing::warn!(
                error = format!("{error:#}"),
                "the database's log was not moved into its file, trying again"
            );
        }
        sleep(INTERVAL).await;
    }
}

async fn backups(store: &OwnStore) {
    while let Some(backups) = store.backups.clone() {
        if let Err(error) = back_up_if_due(store, backups).await {
            tracing::error!(error = format!("{error:#}"), "the nightly backup failed, trying again later");
            sleep(AFTER_FAILED_BACKUP).await;
        }
        sleep(INTERVAL).await;
    }
}

async fn back_up_if_due(store: &OwnStore, backups: NightlyBackups) -> anyhow::Result<()> {
    // A backup of nothing would stand for the whole first day.
    if store.users(1).await?.is_empty()
        && store.conversations(&ConversationFilter::default(), 1).await?.is_empty()
    {
        return Ok(());
    }
    let zone = store.settings().await?.settings.local_time_zone();
    let now = jiff::Timestamp::from_microsecond(SystemClock.now().as_micros())?.to_zoned_datetime(zone);
    let files = store.files.clone();
    if let Some((path, files)) = spawn_blocking(move || backups.make_if_due(&now, files.as_deref())).await?? {
        tracing::info!("the database was backed up to {}", path.display());
        if files.missing > 0 {
            tracing::warn!(
                missing = files.missing,
                "photos and files are gone, and not in this backup: the older ones may have them"
            );
        }
    }
    Ok(())
}
