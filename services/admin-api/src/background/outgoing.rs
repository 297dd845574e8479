//! Sends webhooks and transcripts. Each webhook has its own worker, so a slow endpoint doesn't block the
//! others.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use deskbell_domain::HookId;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_runtime::CancellationToken;
use deskbell_runtime::polling::poll;
use deskbell_store::StoreResult;
use deskbell_store::model::connection::{Outgoing, Tried};
use futures_util::future::join_all;
use tokio::sync::Mutex;
use tokio::task::JoinHandle;

use crate::outgoing::attempt;
use crate::state::AppState;

const AT_ONCE: i64 = 4;
/// Twice the attempt timeout.
const LEASE: Duration = Duration::from_secs(30);

type Workers = HashMap<Option<HookId>, JoinHandle<()>>;

pub(crate) async fn run(state: Arc<AppState>, stop: CancellationToken) {
    let workers = Mutex::new(Workers::new());
    poll("webhooks and transcripts", &stop, || look(&state, &workers, &stop)).await;
    // Jobs that don't finish before shutdown are retried when their lease expires.
    join_all(workers.into_inner().into_values()).await;
}

async fn look(state: &Arc<AppState>, workers: &Mutex<Workers>, stop: &CancellationToken) -> StoreResult<()> {
    let mut workers = workers.lock().await;
    workers.retain(|_, worker| !worker.is_finished());
    for hook in state.store.outgoing_due(state.now()).await? {
        let (state, stop) = (Arc::clone(state), stop.clone());
        workers.entry(hook).or_insert_with(|| {
            tokio::spawn(async move {
                if let Err(error) = work(&state, hook, &stop).await {
                    tracing::warn!(
                        name: "retry", error = %error,
                        "failed to process webhooks and transcripts; retrying"
                    );
                    stop.run_until_cancelled(tokio::time::sleep(LEASE / 6)).await;
                }
            })
        });
    }
    Ok(())
}

async fn work(state: &AppState, hook: Option<HookId>, stop: &CancellationToken) -> StoreResult<()> {
    while !stop.is_cancelled() {
        let now = state.now();
        let claimed = state.store.claim_outgoing(hook, now, now.plus(LEASE), AT_ONCE).await?;
        if claimed.is_empty() {
            break;
        }
        join_all(claimed.iter().map(|row| send(state, row)))
            .await
            .into_iter()
            .collect::<StoreResult<()>>()?;
    }
    Ok(())
}

async fn send(state: &AppState, row: &Outgoing) -> StoreResult<()> {
    let started = Instant::now();
    let tried = Box::pin(attempt(state, row)).await?;
    let tried = Tried { took_ms: i32::try_from(started.elapsed().as_millis()).unwrap_or(i32::MAX), ..tried };
    state.store.settle_outgoing(row, &tried, &*state.clock, state.site.default_country).await?;
    if let (None, Some(chat)) = (row.hook_id, row.conversation_id) {
        hint::publish_activity(&state.bus, chat, ConversationActivity::Changed);
    }
    Ok(())
}
