//! SQLite checkpoints and nightly backups. Uses the system clock, to match file timestamps.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use deskbell_domain::{Clock as _, SystemClock};
use deskbell_runtime::{Schedule, Tasks};
use deskbell_store::model::conversation::ConversationFilter;
use tokio::task::spawn_blocking;

use crate::ExclusiveStore;

const SCHEDULE: Schedule = Schedule::every(Duration::from_secs(15)).interruptible();
const BACKUP_RETRY_DELAY: Duration = Duration::from_secs(15 * 60);

pub(crate) fn start(tasks: &mut Tasks, store: &Arc<ExclusiveStore>) {
    if store.lock.is_some() {
        tasks.every("database checkpoint", SCHEDULE, store, checkpoint);
        tasks.every(
            "nightly backup",
            SCHEDULE.starting_now().retry_after(BACKUP_RETRY_DELAY),
            store,
            back_up_if_due,
        );
    }
}

/// Scrubs deleted chats and truncates the WAL.
pub(crate) async fn checkpoint(store: &ExclusiveStore) -> anyhow::Result<()> {
    let Some(lock) = store.lock.as_ref().map(Arc::clone) else { return Ok(()) };
    let scrubbed = store.last_scrubbed.load(Ordering::Relaxed);
    // If the database can't be read, the checkpoint reports it.
    let (scrubbed, result) =
        spawn_blocking(move || (lock.scrub(scrubbed).unwrap_or(scrubbed), lock.checkpoint())).await?;
    store.last_scrubbed.store(scrubbed, Ordering::Relaxed);
    result
}

async fn back_up_if_due(store: &ExclusiveStore) -> anyhow::Result<()> {
    let Some(backups) = store.backups.clone() else { return Ok(()) };
    // Skip an empty database, or it would be the first day's only backup.
    if store.users(1).await?.is_empty()
        && store.conversations(&ConversationFilter::default(), 1).await?.is_empty()
    {
        return Ok(());
    }
    let zone = store.settings().await?.settings.local_time_zone();
    let now = jiff::Timestamp::from_microsecond(SystemClock.now().as_micros())?.to_zoned_datetime(zone);
    let files = store.files.clone();
    let created = spawn_blocking(move || backups.create_if_due(&now, files.as_deref())).await?;
    if created.is_err() {
        deskbell_doctor::scan_for_damage(store).await;
    }
    if let Some((path, files)) = created? {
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
