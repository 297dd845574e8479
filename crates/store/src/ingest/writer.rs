//! The single task that writes customers' messages.

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::Timestamp;
use futures_util::FutureExt as _;
use futures_util::stream::{self, FuturesUnordered, StreamExt as _};
use tokio::sync::{mpsc, oneshot};
use tokio::task::{JoinError, JoinHandle};
use tokio::time::Instant;

use super::{Append, AppendMessage, IngestError, Outcome, StartConversation};
use crate::backend::Store;
use crate::model::event::OutboxEvent;

/// How long a batch may delay the next one. A slower batch, stuck on a row lock or a dead connection, continues
/// in a task of its own.
const SLOW_BATCH_THRESHOLD: Duration = Duration::from_millis(250);
/// Maximum concurrent slow batches. Each may hold a database connection.
const SLOW_BATCHES_MAX: usize = 8;
/// Retry interval and time limit for a conversation that another transaction has locked.
const LOCK_RETRY_INTERVAL: Duration = Duration::from_millis(50);
const LOCK_TIMEOUT: Duration = Duration::from_secs(3);
/// Concurrency for storing messages one by one after their batch failed.
const FALLBACK_CONCURRENCY: usize = 4;

#[derive(Clone, Copy, Debug)]
pub struct IngestLimits {
    /// Maximum messages per transaction.
    pub batch_max: usize,
    /// Maximum queued messages; more are rejected.
    pub queue_max: usize,
    /// How long the writer leases the events' first publication before a sweeper may take them.
    pub publish_lease: Duration,
}

impl Default for IngestLimits {
    fn default() -> Self {
        Self { batch_max: 256, queue_max: 4_096, publish_lease: Duration::from_secs(30) }
    }
}

#[derive(Clone)]
enum Command {
    Start(Box<StartConversation>),
    Append(Box<AppendMessage>),
}

struct Job {
    command: Command,
    done: oneshot::Sender<Outcome>,
}

/// The writer drains its queue and stops when the last handle is dropped.
#[derive(Clone, Debug)]
pub struct IngestWriter {
    queue: mpsc::Sender<Job>,
}

impl std::fmt::Debug for Job {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Job")
    }
}

impl IngestWriter {
    /// Committed events are sent to `committed`; if that channel is full, the outbox sweeper publishes them.
    pub fn spawn(
        store: Store,
        limits: IngestLimits,
        committed: mpsc::Sender<OutboxEvent>,
    ) -> (Self, JoinHandle<()>) {
        let (queue, jobs) = mpsc::channel(limits.queue_max);
        let task = tokio::spawn(run(store, limits, jobs, committed));
        (Self { queue }, task)
    }

    pub async fn start(&self, command: StartConversation) -> Outcome {
        self.submit(Command::Start(Box::new(command))).await
    }

    pub async fn append(&self, command: AppendMessage) -> Outcome {
        self.submit(Command::Append(Box::new(command))).await
    }

    /// Queues the command for [`run`], and waits until its batch is committed.
    async fn submit(&self, command: Command) -> Outcome {
        let (done, outcome) = oneshot::channel();
        self.queue.try_send(Job { command, done }).map_err(|_| IngestError::Overloaded)?;
        outcome.await.unwrap_or_else(|_| Err(IngestError::Unavailable("the writer has stopped".to_owned())))
    }
}

async fn run(
    store: Store,
    limits: IngestLimits,
    mut jobs: mpsc::Receiver<Job>,
    committed: mpsc::Sender<OutboxEvent>,
) {
    let mut slow = FuturesUnordered::new();
    let mut batch = Vec::new();

    while jobs.recv_many(&mut batch, limits.batch_max).await > 0 {
        metrics::histogram!("ingest_batch_messages").record(u32::try_from(batch.len()).unwrap_or(u32::MAX));

        let jobs = std::mem::take(&mut batch);
        let writer = BatchWriter { store: store.clone(), limits, committed: committed.clone() };
        let mut written = Box::pin(writer.write(jobs, Instant::now() + LOCK_TIMEOUT));
        if tokio::time::timeout(SLOW_BATCH_THRESHOLD, &mut written).await.is_err() {
            slow.push(tokio::spawn(written));
        }

        // Collect the slow batches that have finished, and wait for one if too many remain.
        while let Some(Some(result)) = slow.next().now_or_never() {
            propagate_panic(result);
        }
        if slow.len() > SLOW_BATCHES_MAX
            && let Some(result) = slow.next().await
        {
            propagate_panic(result);
        }
    }

    while let Some(result) = slow.next().await {
        propagate_panic(result);
    }
}

/// Propagates a batch's panic to the writer's supervisor.
fn propagate_panic(result: Result<(), JoinError>) {
    if let Err(Ok(panic)) = result.map_err(JoinError::try_into_panic) {
        std::panic::resume_unwind(panic);
    }
}

#[derive(Clone)]
struct BatchWriter {
    store: Store,
    limits: IngestLimits,
    committed: mpsc::Sender<OutboxEvent>,
}

impl BatchWriter {
    /// Stores a batch and responds to its callers. One message must not fail the others: appends to a locked
    /// conversation are retried until `deadline`, and a rejected batch is retried one message at a time.
    async fn write(self, jobs: Vec<Job>, deadline: Instant) {
        let count = jobs.len();
        let commands = jobs.iter().map(|job| job.command.clone()).collect();

        match self.store.commit_batch(Batch::from_commands(commands, self.limits.publish_lease)).await {
            Ok(written) => {
                let locked = send_outcomes(jobs, written.outcomes);

                // The relay publishes these: see `Worker::drain` in `crates/relay/src/lib.rs`.
                for event in written.events {
                    if self.committed.try_send(event).is_err() {
                        metrics::counter!("outbox_left_to_sweeper_total").increment(1);
                    }
                }

                if locked.is_empty() {
                    return;
                }
                if Instant::now() >= deadline {
                    return fail_all(
                        locked,
                        &IngestError::Unavailable("the conversation is locked".to_owned()),
                    );
                }

                tokio::time::sleep(LOCK_RETRY_INTERVAL).await;
                Box::pin(self.write(locked, deadline)).await;
            }
            Err(error) if count > 1 && (!error.is_transient() || error.is_lock_timeout()) => {
                tracing::warn!(
                    error = %error,
                    messages = count,
                    "batch write failed; storing messages individually"
                );
                let write_one = |job| Box::pin(self.clone().write(vec![job], deadline));
                stream::iter(jobs).for_each_concurrent(FALLBACK_CONCURRENCY, write_one).await;
            }
            Err(error) => {
                tracing::error!(error = %error, messages = count, "failed to store message batch");
                fail_all(jobs, &error.into());
            }
        }
    }
}

/// Sends the outcomes and returns the jobs that have none yet.
fn send_outcomes(jobs: Vec<Job>, outcomes: Vec<(usize, Outcome)>) -> Vec<Job> {
    let mut outcomes: HashMap<usize, Outcome> = outcomes.into_iter().collect();
    let mut remaining = Vec::new();
    for (index, job) in jobs.into_iter().enumerate() {
        match outcomes.remove(&index) {
            // The client may have disconnected; its message is stored anyway.
            Some(outcome) => drop(job.done.send(outcome)),
            None => remaining.push(job),
        }
    }
    remaining
}

fn fail_all(jobs: Vec<Job>, error: &IngestError) {
    for job in jobs {
        drop(job.done.send(Err(error.clone())));
    }
}

/// Commands split by kind, each with its index in the batch.
#[derive(Debug, Default)]
pub(crate) struct Batch {
    pub(crate) starts: Vec<(usize, StartConversation)>,
    pub(crate) appends: Vec<Append>,
    pub(crate) lease_until: Timestamp,
}

#[derive(Debug, Default)]
pub(crate) struct CommittedBatch {
    pub(crate) outcomes: Vec<(usize, Outcome)>,
    pub(crate) events: Vec<OutboxEvent>,
}

impl Batch {
    fn from_commands(commands: Vec<Command>, publish_lease: Duration) -> Self {
        let mut batch = Self::default();
        for (index, command) in commands.into_iter().enumerate() {
            let now = match &command {
                Command::Start(start) => start.now,
                Command::Append(append) => append.now,
            };
            batch.lease_until = batch.lease_until.max(now.plus(publish_lease));
            match command {
                Command::Start(start) => batch.starts.push((index, *start)),
                Command::Append(append) => batch.appends.push(Append { index, command: *append }),
            }
        }
        batch
    }
}

/// For tests and tools: one message per transaction.
impl Store {
    pub async fn start_conversation(&self, command: StartConversation) -> Outcome {
        self.ingest(Command::Start(Box::new(command))).await
    }

    pub async fn append_message(&self, command: AppendMessage) -> Outcome {
        self.ingest(Command::Append(Box::new(command))).await
    }

    async fn ingest(&self, command: Command) -> Outcome {
        let batch = Batch::from_commands(vec![command], IngestLimits::default().publish_lease);
        let outcome = self.commit_batch(batch).await?.outcomes.pop();
        outcome
            .map_or_else(|| Err(IngestError::Unavailable("not written".to_owned())), |(_, outcome)| outcome)
    }
}
