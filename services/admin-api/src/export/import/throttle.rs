//! Writes in short transactions with pauses in between, so a running server can still get SQLite's single
//! write lock.

use std::time::{Duration, Instant};

use deskbell_domain::Timestamp;
use deskbell_runtime::disk_space::DiskSpace;
use deskbell_store::model::export::FullConversation;
use deskbell_store::{Store, StoreResult};

pub(super) const MESSAGE_BATCH_SIZE: usize = 100;
/// A writer that waits for SQLite's lock checks it at least every 100 ms, and more often at first.
const PAUSE_MAX: Duration = Duration::from_millis(250);
const ATTEMPTS_MAX: u32 = 10;

/// Runs an idempotent write, then pauses for twice as long as it took.
pub(super) async fn throttled<T>(write: impl AsyncFn() -> StoreResult<T>) -> StoreResult<T> {
    let mut attempts = 1;
    loop {
        let started = Instant::now();
        let result = write().await;
        tokio::time::sleep(PAUSE_MAX.min(started.elapsed() * 2)).await;
        match result {
            Err(error) if error.is_transient() && attempts < ATTEMPTS_MAX => attempts += 1,
            result => return result,
        }
    }
}

/// Returns how many chats were new. A long chat takes several transactions; if those are interrupted, the next import completes it.
pub(super) async fn write_chats(
    store: &Store,
    mut chats: Vec<FullConversation>,
    now: Timestamp,
) -> anyhow::Result<usize> {
    if let Some(database) = store.file() {
        let text = chats.iter().flat_map(|chat| &chat.messages).map(|message| message.body.len() as u64);
        DiskSpace::at(database)?.require(text.sum())?;
    }

    let split =
        |chat: &mut FullConversation| chat.messages.split_off(MESSAGE_BATCH_SIZE.min(chat.messages.len()));
    let remaining: Vec<_> = chats.iter_mut().map(split).collect();

    let new = throttled(async || store.import_chats(&chats, now).await).await?;
    for messages in remaining.iter().flat_map(|messages| messages.chunks(MESSAGE_BATCH_SIZE)) {
        throttled(async || store.import_messages(messages).await).await?;
    }

    Ok(new)
}
