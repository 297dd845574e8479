//! Indexes new messages for search, slowly enough that a backlog doesn't hold up chats.

use std::time::Duration;

use deskbell_runtime::Schedule;
use deskbell_store::StoreResult;
use tokio::time::{Instant, sleep};

use crate::state::AppState;

pub(super) const SCHEDULE: Schedule = Schedule::every(Duration::from_secs(10)).interruptible();

/// The pause after each round of a backlog, as a multiple of that round's time. A round waits its turn for the
/// database, so a busy server indexes more slowly.
const PAUSE_FACTOR: u32 = 2;
const PAUSE_MAX: Duration = Duration::from_secs(10);

pub(super) async fn update(state: &AppState) -> StoreResult<()> {
    loop {
        let started = Instant::now();
        let is_current = state.store.update_search_index().await?;
        if is_current {
            return Ok(());
        }
        sleep((started.elapsed() * PAUSE_FACTOR).min(PAUSE_MAX)).await;
    }
}
