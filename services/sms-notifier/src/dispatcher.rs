//! Sends due notices in two lanes. Urgent notices have their own slots, so nothing else delays them.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_runtime::{Wakeup, poll_delay};
use deskbell_store::LeasedAttempt;
use tokio::sync::{Notify, OwnedSemaphorePermit, mpsc};
use tokio_util::sync::CancellationToken;

use crate::concurrency_slots::Slots;
use crate::engine::{CompletedAttempt, Engine, StepError};

/// Maximum completed requests waiting to be recorded. Senders block when the queue is full.
const SETTLE_QUEUE_MAX: usize = 256;
const SETTLE_BATCH_MAX: usize = 64;
/// The pause after a partial batch of outcomes. During a backlog, it saves two of every three transactions.
const SETTLE_PAUSE: Duration = Duration::from_millis(10);
/// How long events wait for slots before being recorded unleased. The urgent lane then picks up urgent
/// notices.
const SLOT_WAIT_TIMEOUT: Duration = Duration::from_millis(20);
const RETRY_DELAY: Duration = Duration::from_millis(500);

#[derive(Clone, Copy, Debug)]
pub(crate) struct LaneOptions {
    /// Maximum concurrent requests.
    pub(crate) in_flight: usize,
    pub(crate) urgent_only: bool,
    /// How often to poll for due notices when nothing wakes the lane.
    pub(crate) poll: Duration,
}

/// When a lane looks for due notices again. A wake-up or a poll ends any wait early.
enum NextRound {
    /// The batch was full, so more may be due.
    Now,
    After(Duration),
    WhenWoken,
}

pub(crate) struct Lane {
    engine: Engine,
    options: LaneOptions,
    slots: Slots,
    /// [`settle`] records these.
    completed: mpsc::Sender<CompletedAttempt>,
}

/// Returns the lanes and a task that records outcomes until both lanes are dropped and nothing is in flight.
pub(crate) fn open_lanes(
    engine: &Engine,
    poll: Duration,
) -> ([Arc<Lane>; 2], impl Future<Output = ()> + Send + 'static) {
    let (completed, queue) = mpsc::channel(SETTLE_QUEUE_MAX);
    let limits = [(engine.options.in_flight, false), (engine.options.urgent_in_flight, true)];
    let lanes = limits.map(|(in_flight, urgent_only)| {
        let options = LaneOptions { in_flight, urgent_only, poll };
        Arc::new(Lane {
            engine: engine.clone(),
            options,
            slots: Slots::new(options.in_flight),
            completed: completed.clone(),
        })
    });
    (lanes, settle(engine.clone(), queue))
}

impl Lane {
    /// `wake` is for notices that this process planned from an event. `queued` is for any others, which may be for
    /// another lane or due later.
    pub(crate) async fn run(
        self: Arc<Self>,
        wake: Arc<Notify>,
        mut queued: Wakeup,
        shutdown: CancellationToken,
    ) {
        // Always lease once: it registers the sender, so notifiers without an account leave notices to it.
        let mut expects_work = true;
        while let Some(slots) = shutdown.run_until_cancelled(self.slots.lease()).await {
            // Register for the wake-up before checking, so nothing planned in between is missed.
            let woken = wake.notified();
            let pause = match self.dispatch(slots, expects_work).await {
                Ok(NextRound::Now) => {
                    expects_work = true;
                    continue;
                }
                Ok(NextRound::After(pause)) => pause,
                Ok(NextRound::WhenWoken) => Duration::MAX,
                Err(error) => {
                    tracing::error!(name: "retry", error = %error, "failed to lease due notifications; retrying");
                    RETRY_DELAY
                }
            };

            tokio::select! {
                () = woken => expects_work = true,
                () = queued.wait() => expects_work = false,
                () = tokio::time::sleep(pause) => expects_work = false,
                () = poll_delay(self.options.poll, self.engine.store().last_change()) => expects_work = false,
                () = shutdown.cancelled() => return,
            }
        }
    }

    /// Slots for newly arrived events; empty while requests are slow.
    pub(crate) async fn slots_for_events(&self) -> OwnedSemaphorePermit {
        tokio::time::timeout(SLOT_WAIT_TIMEOUT, self.slots.lease())
            .await
            .unwrap_or_else(|_elapsed| self.no_slots())
    }

    pub(crate) fn no_slots(&self) -> OwnedSemaphorePermit {
        self.slots.none()
    }

    /// Starts the requests in order, each in one of the slots.
    pub(crate) fn start(self: &Arc<Self>, leased: Vec<LeasedAttempt>, mut slots: OwnedSemaphorePermit) {
        let unused = slots.num_permits().saturating_sub(leased.len());
        drop(slots.split(unused));

        let lane = Arc::clone(self);
        tokio::spawn(async move {
            for leased in leased {
                let in_flight = lane.slots.request().await;
                tokio::spawn(Arc::clone(&lane).send(leased, in_flight, slots.split(1)));
            }
        });
    }

    async fn send(
        self: Arc<Self>,
        leased: LeasedAttempt,
        in_flight: OwnedSemaphorePermit,
        slot: Option<OwnedSemaphorePermit>,
    ) {
        match self.engine.send(&leased).await {
            Ok(attempt) => {
                // Release before recording the outcome: slots only limit requests in flight.
                drop(in_flight);
                drop(slot);
                let _stopped = self.completed.send(attempt).await;
            }
            Err(crash) => tracing::error!(error = %crash, "request aborted at a fault point"),
        }
    }

    /// Leases as many due notices as there are slots, and starts their requests.
    async fn dispatch(
        self: &Arc<Self>,
        slots: OwnedSemaphorePermit,
        expects_work: bool,
    ) -> Result<NextRound, StepError> {
        // Leasing takes a lock, so first check that something is due, unless that's likely. The urgent lane always
        // checks, because most wake-ups aren't for it.
        let urgent_only = self.options.urgent_only;
        if urgent_only || !expects_work {
            let now = self.engine.clock().now();
            let Some(due_at) = self.engine.store().next_due_at(urgent_only).await? else {
                return Ok(NextRound::WhenWoken);
            };
            if due_at > now {
                return Ok(self.wait_until(due_at));
            }
        }

        let limit = slots.num_permits();
        let batch = self.engine.lease(limit, urgent_only).await?;
        let is_full = batch.attempts.len() + batch.abandoned + batch.deferred >= limit;
        self.start(batch.attempts, slots);

        Ok(match batch.wait_until {
            Some(at) => self.wait_until(at),
            None if is_full => NextRound::Now,
            None => NextRound::WhenWoken,
        })
    }

    /// Waits at least a moment, so that a time in the past can't cause a busy loop.
    fn wait_until(&self, at: Timestamp) -> NextRound {
        NextRound::After(at.since(self.engine.clock().now()).max(Duration::from_millis(1)))
    }
}

/// Records outcomes in batches, retrying until it succeeds. If the process dies first, the leases expire and
/// the attempts are looked up at the provider.
async fn settle(engine: Engine, mut queue: mpsc::Receiver<CompletedAttempt>) {
    let mut batch = Vec::with_capacity(SETTLE_BATCH_MAX);
    while queue.recv_many(&mut batch, SETTLE_BATCH_MAX).await > 0 {
        while let Err(error) = engine.settle(&batch).await {
            tracing::error!(
                name: "retry",
                error = %error,
                requests = batch.len(),
                "failed to record request results; retrying"
            );
            tokio::time::sleep(RETRY_DELAY).await;
        }

        let is_keeping_up = batch.len() < SETTLE_BATCH_MAX && queue.len() < SETTLE_BATCH_MAX;
        if is_keeping_up {
            tokio::time::sleep(SETTLE_PAUSE).await;
        }
        batch.clear();
    }
}
