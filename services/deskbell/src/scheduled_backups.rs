//! Nightly and off-site backups. Uses the system clock, to match file timestamps.

use std::fs::{self, File};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use deskbell_backup::{NightlyBackups, PostgresDatabase};
use deskbell_domain::{Clock as _, SystemClock, Timestamp};
use deskbell_files::Storage;
use deskbell_offsite::{OffsiteBackups, Source, SourceDatabase};
use deskbell_runtime::{Schedule, Settings, Tasks};
use deskbell_store::Store;
use deskbell_store::model::backup::NightlyStatus;
use deskbell_store::model::conversation::ConversationFilter;
use tokio::task::spawn_blocking;
use tokio_util::sync::CancellationToken;

use crate::ExclusiveStore;

const SCHEDULE: Schedule = Schedule::every(Duration::from_secs(15))
    .interruptible()
    .starting_now()
    .retry_after(Duration::from_mins(15));

struct NightlyJob {
    store: Store,
    backups: NightlyBackups,
    files: Option<PathBuf>,
}

struct OffsiteJob {
    backups: OffsiteBackups,
    source: Source,
}

/// Does nothing with PostgreSQL, whose backups need a process of their own.
pub(crate) fn start_for_sqlite(
    tasks: &mut Tasks,
    store: &ExclusiveStore,
    settings: &Settings,
) -> anyhow::Result<()> {
    let Some(file) = store.file() else { return Ok(()) };
    start(tasks, store, settings, store.backups.clone(), SourceDatabase::Sqlite(file.to_owned()))
}

/// `deskbell nightly-backups`: backs up PostgreSQL until `shutdown`.
pub async fn run_postgres_backups(settings: &Settings, shutdown: CancellationToken) -> anyhow::Result<()> {
    ensure!(!settings.database.is_sqlite(), "with SQLite, Deskbell makes nightly backups by itself");
    let folder =
        settings.backup.folder.clone().context("set DESKBELL__BACKUP__FOLDER to a folder for backups")?;
    let server = PostgresDatabase::new(&settings.database.url)?;

    let lock = fs::create_dir_all(&folder).and_then(|()| File::create(folder.join("nightly.lock")));
    let lock = lock.with_context(|| format!("couldn't write to {}", folder.display()))?;
    lock.try_lock().ok().context("another process is already making nightly backups in this folder")?;

    let store = deskbell_relay::open_store(settings, &shutdown).await?;
    let nightly = NightlyBackups::for_postgres(server.clone(), &folder, settings.backup.days.into());
    // Otherwise, another installation's dump from today would pass for this one's. Each backup tries again.
    if let Some(backups) = nightly.clone()
        && let Err(error) = spawn_blocking(move || backups.claim_folder()).await?
    {
        tracing::error!("couldn't check which installation the backups belong to: {error:#}");
    }

    let mut tasks = Tasks::new(shutdown.clone());
    start(&mut tasks, &store, settings, nightly, SourceDatabase::Postgres { server, temp_folder: folder })?;

    shutdown.cancelled().await;
    tasks.finish().await
}

/// Each is a task of its own, so that a slow bucket can't delay the local backup.
fn start(
    tasks: &mut Tasks,
    store: &Store,
    settings: &Settings,
    nightly: Option<NightlyBackups>,
    database: SourceDatabase,
) -> anyhow::Result<()> {
    if let Some(backups) = nightly {
        let job = NightlyJob { store: store.clone(), backups, files: settings.file_folder() };
        tasks.every("nightly backup", SCHEDULE, &Arc::new(job), back_up_and_record);
    }

    if let Some(bucket) = settings.backup.bucket() {
        let files = settings.file_location().map(Storage::open).transpose()?;
        let source = Source { store: store.clone(), files, database };
        let job = OffsiteJob { backups: OffsiteBackups::open(bucket)?, source };
        tasks.every("off-site backup", SCHEDULE, &Arc::new(job), upload_if_due);
    }
    Ok(())
}

async fn back_up_and_record(job: &NightlyJob) -> anyhow::Result<()> {
    let result = back_up_if_due(job).await;

    // With SQLite, Health reads the folder itself.
    if job.store.file().is_none() {
        let error = result.as_ref().err().map(|error| format!("{error:#}"));
        let status = NightlyStatus { error, ..deskbell_doctor::nightly_status(&job.backups) };
        let recorded = job.store.set_nightly_status(&status, SystemClock.now()).await;
        return result.and(recorded.map_err(Into::into));
    }
    result
}

async fn back_up_if_due(NightlyJob { store, backups, files }: &NightlyJob) -> anyhow::Result<()> {
    if is_empty(store).await? {
        return Ok(());
    }

    let now = local_time(store, SystemClock.now()).await?;
    let backups = backups.clone();
    let files = files.clone();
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
