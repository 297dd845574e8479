//! Auto-assigns waiting chats to users who have the admin panel open. Text notifications are unaffected.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::{Timestamp, UserId};
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_runtime::CancellationToken;
use deskbell_runtime::polling::poll;
use deskbell_store::StoreResult;
use tokio::sync::Mutex;

use crate::state::AppState;

/// Gives admin panels time to reconnect, and other processes time to report their online users.
const AFTER_START: Duration = Duration::from_secs(15);
/// Lets users reload the page without losing their offered chats.
const GONE_AFTER: Duration = Duration::from_secs(5);

/// When each user was last online.
type Desks = Mutex<HashMap<UserId, Timestamp>>;

pub(crate) async fn run(state: Arc<AppState>, stop: CancellationToken) {
    let (started_at, desks) = (state.now(), Desks::default());
    poll("auto-assignments", &stop, || look(&state, started_at, &desks)).await;
}

async fn look(state: &AppState, started_at: Timestamp, desks: &Desks) -> StoreResult<()> {
    let (routing, now) = (state.store.settings().await?.settings.routing, state.now());
    if !routing.share.on || (started_at..started_at.plus(AFTER_START)).contains(&now) {
        return Ok(());
    }
    let mut desks = desks.lock().await;
    desks.retain(|_, seen_at| (*seen_at..seen_at.plus(GONE_AFTER)).contains(&now));
    desks.extend(state.live.at_desks().into_iter().map(|user| (user, now)));
    for id in state.store.hand_out(&routing, &Vec::from_iter(desks.keys().copied()), now).await? {
        hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    }
    Ok(())
}
