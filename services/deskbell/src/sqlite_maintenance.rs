//! SQLite checkpoints, and nightly and off-site backups. Uses the system clock, to match file timestamps.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use deskbell_backup::NightlyBackups;
use deskbell_domain::{Clock as _, SystemClock, Timestamp};
use deskbell_files::Storage;
use deskbell_offsite::{Format, OffsiteBackups, Source};
use deskbell_runtime::{Schedule, Settings, Tasks};
use deskbell_store::Store;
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

struct OffsiteJob {
    backups: OffsiteBackups,
    source: Source,
}

/// A task of its own, so that a slow bucket can't delay the local backup.
pub(crate) fn start_offsite(tasks: &mut Tasks, store: &Store, settings: &Settings) -> anyhow::Result<()> {
    let Some((bucket, database)) = settings.backup.bucket().zip(store.file()) else { return Ok(()) };
    let files = settings.file_location().map(Storage::open).transpose()?;
    let source =
        Source { store: store.clone(), files, format: Format::Sqlite, database: database.to_owned() };
    let job = Arc::new(OffsiteJob { backups: OffsiteBackups::open(bucket)?, source });
    tasks.every(
        "off-site backup",
        SCHEDULE.starting_now().retry_after(BACKUP_RETRY_DELAY),
        &job,
        upload_if_due,
    );
    Ok(())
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
    if is_empty(store).await? {
        return Ok(());
    }

    let now = local_time(store, SystemClock.now()).await?;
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

async fn upload_if_due(OffsiteJob { backups, source }: &OffsiteJob) -> anyhow::Result<()> {
    let store = &source.store;
    let now = SystemClock.now();
    let today = NightlyBackups::day_of(&local_time(store, now).await?);
    let is_done = match backups.last_upload(store).await? {
        Some(at) => NightlyBackups::day_of(&local_time(store, at).await?) == today,
        None => false,
    };
    if is_done || is_empty(store).await? {
        return Ok(());
    }

    let uploaded = backups.upload(source, now).await?;
    tracing::info!(
        missing_attachments = uploaded.missing_attachments,
        unreadable_files = uploaded.skipped.len(),
        "uploaded backup {} to {backups}",
        uploaded.id
    );
    Ok(())
}

/// An empty database is skipped, or it would be the first day's only backup.
async fn is_empty(store: &Store) -> anyhow::Result<bool> {
    Ok(store.users(1).await?.is_empty()
        && store.conversations(&ConversationFilter::default(), 1).await?.is_empty())
}

async fn local_time(store: &Store, at: Timestamp) -> anyhow::Result<jiff::ZonedDateTime> {
    let zone = store.settings().await?.settings.local_time_zone();
    Ok(jiff::Timestamp::from_microsecond(at.as_micros())?.to_zoned_datetime(zone))
}
