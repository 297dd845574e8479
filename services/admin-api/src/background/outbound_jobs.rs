//! Sends webhooks and transcripts. Each webhook has its own worker, so a slow endpoint doesn't block the
//! others.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use deskbell_domain::WebhookId;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_runtime::CancellationToken;
use deskbell_store::StoreResult;
use deskbell_store::model::integration::{AttemptResult, OutboundJob};
use futures_util::future::join_all;
use tokio::sync::Mutex;
use tokio::task::JoinHandle;

use crate::integration_jobs::attempt;
use crate::state::AppState;

const CONCURRENCY: i64 = 4;
/// Twice the attempt timeout.
const LEASE: Duration = Duration::from_secs(30);

pub(super) struct WorkerPool {
    pub(super) state: Arc<AppState>,
    pub(super) workers: Mutex<HashMap<Option<WebhookId>, JoinHandle<()>>>,
    pub(super) stop: CancellationToken,
}

/// Waits for the workers at shutdown. Jobs that don't finish in time are retried when their lease expires.
pub(super) async fn drain(pool: Arc<WorkerPool>) {
    pool.stop.cancelled().await;
    join_all(pool.workers.lock().await.drain().map(|(_, worker)| worker)).await;
}

pub(super) async fn spawn_workers(WorkerPool { state, workers, stop }: &WorkerPool) -> StoreResult<()> {
    let mut workers = workers.lock().await;
    workers.retain(|_, worker| !worker.is_finished());

    for webhook in state.store.due_outbound_targets(state.now()).await? {
        let state = Arc::clone(state);
        let stop = stop.clone();
        workers.entry(webhook).or_insert_with(|| {
            tokio::spawn(async move {
                if let Err(error) = run_worker(&state, webhook, &stop).await {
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

async fn run_worker(
    state: &AppState,
    webhook: Option<WebhookId>,
    stop: &CancellationToken,
) -> StoreResult<()> {
    while !stop.is_cancelled() {
        let now = state.now();
        let leased = state.store.lease_outbound_jobs(webhook, now, now.plus(LEASE), CONCURRENCY).await?;
        if leased.is_empty() {
            break;
        }

        let results = join_all(leased.iter().map(|job| send(state, job))).await;
        results.into_iter().collect::<StoreResult<()>>()?;
    }

    Ok(())
}

async fn send(state: &AppState, job: &OutboundJob) -> StoreResult<()> {
    let started = Instant::now();
    let result = Box::pin(attempt(state, job)).await?;
    let result = AttemptResult {
        duration_ms: i32::try_from(started.elapsed().as_millis()).unwrap_or(i32::MAX),
        ..result
    };
    state.store.settle_outbound_job(job, &result, &*state.clock, state.site.default_country).await?;
    if let (None, Some(chat)) = (job.hook_id, job.conversation_id) {
        hint::publish_activity(&state.bus, chat, ConversationActivity::Changed);
    }
    Ok(())
}
