//! Indexes new messages for search, slowly enough that a backlog doesn't hold up chats.

use std::time::Duration;

use deskbell_runtime::Schedule;
use deskbell_store::StoreResult;

use crate::state::AppState;

pub(super) const SCHEDULE: Schedule = Schedule::every(Duration::from_secs(10));

pub(super) async fn update(state: &AppState) -> StoreResult<()> {
    state.store.update_search_index().await.map(drop)
}
