//! Sends due notices in two lanes. Urgent notices have their own slots, so nothing else delays them.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_runtime::{Wakeup, poll_delay};
use deskbell_store::{LeasedAttempt, LeasedBatch};
use tokio::sync::{Notify, OwnedSemaphorePermit, mpsc};
use tokio_util::sync::CancellationToken;

use crate::concurrency_slots::Slots;
use crate::engine::{CompletedAttempt, Engine};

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

pub(crate) struct Lane {
    engine: Engine,
    options: LaneOptions,
    slots: Slots,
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
            let Some(pause) = self.dispatch(slots, expects_work).await else {
                expects_work = true;
                continue;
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
        let lane = Arc::clone(self);
        drop(slots.split(slots.num_permits().saturating_sub(leased.len())));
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

    /// Starts requests for due notices. Returns the longest to wait, or `None` if more may be due now.
    async fn dispatch(self: &Arc<Self>, slots: OwnedSemaphorePermit, expects_work: bool) -> Option<Duration> {
        let lease = match self.lease(slots.num_permits(), expects_work).await {
            Ok(lease) => lease,
            Err(pause) => return Some(pause),
        };
        let is_full = lease.attempts.len() + lease.abandoned + lease.deferred >= slots.num_permits();
        self.start(lease.attempts, slots);
        match lease.wait_until {
            Some(until) => Some(self.until(until)),
            None if is_full => None,
            None => Some(Duration::MAX),
        }
    }

    /// Checks for due notices first, as that takes no lock, but skips the check when work is expected. The
    /// urgent lane always checks, because most wake-ups are not for it.
    async fn lease(&self, limit: usize, expects_work: bool) -> Result<LeasedBatch, Duration> {
        let urgent_only = self.options.urgent_only;
        if urgent_only || !expects_work {
            self.check_due(urgent_only).await?;
        }
        self.engine.lease(limit, urgent_only).await.map_err(|error| log_lease_error(&error))
    }

    /// `Err` holds the longest to wait when nothing is due.
    async fn check_due(&self, urgent_only: bool) -> Result<(), Duration> {
        let now = self.engine.clock().now();
        let next = self.engine.store().next_due_at(urgent_only).await;
        match next.map_err(|error| log_lease_error(&error))? {
            Some(at) if at <= now => Ok(()),
            Some(at) => Err(self.until(at)),
            None => Err(Duration::MAX),
        }
    }

    fn until(&self, at: Timestamp) -> Duration {
        at.since(self.engine.clock().now()).max(Duration::from_millis(1))
    }
}

fn log_lease_error(error: &dyn std::fmt::Display) -> Duration {
    tracing::error!(name: "retry", error = %error, "failed to lease due notifications; retrying");
    RETRY_DELAY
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
        if batch.len() < SETTLE_BATCH_MAX && queue.len() < SETTLE_BATCH_MAX {
            tokio::time::sleep(SETTLE_PAUSE).await;
        }
        batch.clear();
    }
}
