//! The outbox relay: publishes every committed event, and republishes it until a consumer has recorded it.
//!
//! Events are queued for the relay right after their commit, without polling. After a crash, a broker outage
//! or a full queue they remain in the outbox, where any process's sweeper finds them. Consumers deduplicate,
//! so publishing twice is harmless.

mod heartbeat;
mod missing_queue;
mod open_backends;
mod publish;
mod shared_clock;
mod sweep;

pub use heartbeat::start_heartbeat;
pub use missing_queue::watch_queue;
pub use open_backends::{open_bus, open_servers, open_store, open_store_unchecked};
pub use publish::publish_batch;
pub use shared_clock::SharedClock;
pub use sweep::Sweeper;

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use deskbell_bus::{Bus, Event, PublishError};
use deskbell_domain::Clock;
use deskbell_runtime::{Settings, poll_delay};
use deskbell_store::Store;
use deskbell_store::model::event::OutboxEvent;
use futures_util::FutureExt as _;
use futures_util::future::BoxFuture;
use tokio::sync::{Semaphore, mpsc};
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// Events beyond this are left to the sweeper.
const QUEUE_CAPACITY: usize = 4_096;
/// Batches in flight: the next is sent while the previous one is marked as published.
const BATCHES_MAX: usize = 4;

#[derive(Clone, Copy, Debug)]
pub struct RelaySettings {
    pub batch_max: usize,
    pub sweep_interval: Duration,
    /// How long a published event may stay unrecorded before it is published again; doubles each time.
    pub republish_after: Duration,
    /// How long a sweeper's lease on an event lasts.
    pub lease: Duration,
    /// How long recorded events are kept.
    pub retention: Duration,
}

impl From<&Settings> for RelaySettings {
    fn from(settings: &Settings) -> Self {
        Self {
            batch_max: settings.outbox.relay_in_flight,
            sweep_interval: settings.outbox.sweep_interval(),
            republish_after: settings.outbox.republish_after(),
            lease: settings.outbox.lease(),
            retention: Duration::from_secs(u64::from(settings.retention.events_days) * 86_400),
        }
    }
}

#[derive(Debug)]
pub struct Relay {
    /// Committed events go in here, and `Worker::drain` publishes them. When it is full, leave them to the sweeper.
    pub events: mpsc::Sender<OutboxEvent>,
    /// Ends once `shutdown` is canceled and the queue is drained, or all senders are dropped.
    pub task: JoinHandle<()>,
}

impl Relay {
    pub fn spawn(
        store: Store,
        bus: Bus,
        clock: Arc<dyn Clock>,
        settings: RelaySettings,
        shutdown: CancellationToken,
    ) -> Self {
        let (events, queue) = mpsc::channel(QUEUE_CAPACITY);
        let relay = Worker { store, bus, clock, settings };
        let task = tokio::spawn(async move {
            tokio::join!(relay.drain(queue, shutdown.clone()), relay.sweep_until(shutdown));
        });
        Self { events, task }
    }
}

#[derive(Clone)]
struct Worker {
    store: Store,
    bus: Bus,
    clock: Arc<dyn Clock>,
    settings: RelaySettings,
}

impl Worker {
    async fn drain(&self, mut queue: mpsc::Receiver<OutboxEvent>, shutdown: CancellationToken) {
        let batches = TaskTracker::new();
        let slots = Arc::new(Semaphore::new(BATCHES_MAX));

        loop {
            let mut batch = Vec::new();
            let received = tokio::select! {
                received = queue.recv_many(&mut batch, self.settings.batch_max) => received,
                () = shutdown.cancelled(), if !queue.is_closed() => {
                    queue.close();
                    continue;
                }
            };
            if received == 0 {
                break;
            }

            let slot = Arc::clone(&slots).acquire_owned().await.expect("the semaphore is never closed");
            let worker = self.clone();
            batches.spawn(async move {
                worker.forward(batch).await;
                drop(slot);
            });
        }

        batches.close();
        batches.wait().await;
    }

    async fn forward(&self, batch: Vec<OutboxEvent>) {
        publish_batch(&self.store, &*self.clock, batch, self.publisher()).await;
    }

    fn publisher(
        &self,
    ) -> impl Fn(Event) -> BoxFuture<'static, Result<(), PublishError>> + Send + Sync + use<> {
        let bus = self.bus.clone();
        move |event| {
            let bus = bus.clone();
            async move { bus.publish(&event).await }.boxed()
        }
    }

    async fn sweep_until(&self, shutdown: CancellationToken) {
        let mut sweeper = Sweeper::new(self.settings);
        let delay = || poll_delay(self.settings.sweep_interval, self.store.last_change());
        while shutdown.run_until_cancelled(delay()).await.is_some() {
            if !self.bus.health().is_ready() {
                continue;
            }
            if let Err(error) = sweeper.sweep(&self.store, &*self.clock, self.publisher()).await {
                tracing::warn!(name: "retry", error = %error, "failed to sweep the outbox; retrying");
            }
        }
    }
}

fn to_bus_event(event: OutboxEvent) -> Event {
    Event { id: event.id.as_uuid(), name: event.name, body: Bytes::from(event.payload) }
}
