//! Auto-assigns waiting chats to users who have the admin panel open. Text notifications are unaffected.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::{Timestamp, UserId};
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::StoreResult;
use tokio::sync::Mutex;

use crate::state::AppState;

/// Gives admin panels time to reconnect, and other processes time to report their online users.
const STARTUP_DELAY: Duration = Duration::from_secs(15);
/// Lets users reload the page without losing their offered chats.
const OFFLINE_GRACE: Duration = Duration::from_secs(5);

pub(super) struct AutoAssigner {
    pub(super) state: Arc<AppState>,
    pub(super) started_at: Timestamp,
    /// When each user was last online.
    pub(super) last_seen: Mutex<HashMap<UserId, Timestamp>>,
}

pub(super) async fn assign_waiting_chats(
    AutoAssigner { state, started_at, last_seen }: &AutoAssigner,
) -> StoreResult<()> {
    let routing = state.store.settings().await?.settings.routing;
    let now = state.now();
    if !routing.auto_assignment.on || (*started_at..started_at.plus(STARTUP_DELAY)).contains(&now) {
        return Ok(());
    }
    let mut last_seen = last_seen.lock().await;
    last_seen.retain(|_, seen_at| (*seen_at..seen_at.plus(OFFLINE_GRACE)).contains(&now));
    last_seen.extend(state.live.available_users().into_iter().map(|user| (user, now)));
    for id in state.store.auto_assign(&routing, &Vec::from_iter(last_seen.keys().copied()), now).await? {
        hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    }
    Ok(())
}
