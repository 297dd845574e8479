//! SQLite checkpoints.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use deskbell_runtime::{Schedule, Tasks};
use tokio::task::spawn_blocking;

use crate::ExclusiveStore;

const SCHEDULE: Schedule = Schedule::every(Duration::from_secs(15)).interruptible();

pub(crate) fn start(tasks: &mut Tasks, store: &Arc<ExclusiveStore>) {
    if store.lock.is_some() {
        tasks.every("database checkpoint", SCHEDULE, store, checkpoint);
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
