//! SQLite checkpoints and nightly backups. Uses the system clock, to match file timestamps.

use std::sync::Arc;
use std::time::Duration;

use deskbell_backup::NightlyBackups;
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_store::model::conversation::ConversationFilter;
use tokio::task::spawn_blocking;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use crate::OwnedStore;

const INTERVAL: Duration = Duration::from_secs(15);
const BACKUP_RETRY_DELAY: Duration = Duration::from_secs(15 * 60);

/// `scrubbed` comes from the first [`checkpoint`].
pub(crate) async fn run(store: &OwnedStore, mut scrubbed: i64, stop: &CancellationToken) {
    let checkpoints = async {
        while store.lock.is_some() {
            sleep(INTERVAL).await;
            scrubbed = checkpoint(store, scrubbed).await;
        }
    };
    stop.run_until_cancelled(async { tokio::join!(checkpoints, run_backups(store)) }).await;
}

/// Scrubs deleted chats and truncates the WAL. Takes and returns the latest deletion that was scrubbed.
pub(crate) async fn checkpoint(store: &OwnedStore, scrubbed: i64) -> i64 {
    let Some(lock) = store.lock.as_ref().map(Arc::clone) else { return scrubbed };
    let work = move || {
        // If the database can't be read, the checkpoint reports it.
        let latest = lock.scrub(scrubbed).unwrap_or(scrubbed);
        if let Err(error) = lock.checkpoint() {
            tracing::warn!(
                name: "retry", error = format!("{error:#}"),
                "failed to checkpoint the database; retrying"
            );
        }
        latest
    };
    spawn_blocking(work).await.unwrap_or(scrubbed)
}

async fn run_backups(store: &OwnedStore) {
    while let Some(backups) = store.backups.clone() {
        if let Err(error) = back_up_if_due(store, backups).await {
            tracing::error!(
                name: "retry", error = format!("{error:#}"),
                "nightly backup failed; retrying later"
            );
            sleep(BACKUP_RETRY_DELAY).await;
        }
        sleep(INTERVAL).await;
    }
}

async fn back_up_if_due(store: &OwnedStore, backups: NightlyBackups) -> anyhow::Result<()> {
    // Skip an empty database, or it would be the first day's only backup.
    if store.users(1).await?.is_empty()
        && store.conversations(&ConversationFilter::default(), 1).await?.is_empty()
    {
        return Ok(());
    }
    let zone = store.settings().await?.settings.local_time_zone();
    let now = jiff::Timestamp::from_microsecond(SystemClock.now().as_micros())?.to_zoned_datetime(zone);
    let files = store.files.clone();
    if let Some((path, files)) =
        spawn_blocking(move || backups.create_if_due(&now, files.as_deref())).await??
    {
        tracing::info!("backed up the database to {}", path.display());
        if files.missing > 0 {
            tracing::warn!(
                missing = files.missing,
                "some attachments are missing and weren't backed up; older backups may have them"
            );
        }
    }
    Ok(())
}
